# The image that brings a broken gateway back, from a USB stick or over the network.
name: recovery

matrix:
  media: [usb, network]

# The architecture comes with the base, so there is no arch axis.
base:
  ref: azl3-amd64

outputs:
  - format: iso

params:
  label: RECOVERY

config:
  iso:
    initramfsType: full-os
    kernelCommandLine:
      extraCommandLine:
        - rescue.label=${label}
  os:
    hostname: gateway-recovery
    selinux:
      mode: disabled
    packages: # these fit into the core image; a base as small as minimal-os would need `storage`
      install:
        - device-mapper
        - e2fsprogs
        - gdisk
        - squashfs-tools
    users:
      - $include: ../common/operator.yaml
    additionalFiles:
      - $include: ../common/hardening.yaml
  scripts:
    postCustomization:
      - path: scripts/install-rescue.sh
