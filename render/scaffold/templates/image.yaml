# One image. `tailor render` writes its config, `tailor explain` says where every value comes from.
name: NAME

# The image to start from, which Image Customizer downloads. To use a file instead, write
# `base: { path: FILE }`, with a path from this directory, and remove `input-image-oci` below.
base:
  azureLinux: { variant: minimal-os, version: "3.0" }

# Values for ${...}. You can also use `name`, `arch`, `slug` and the axes under `matrix:`.
params:
  product: NAME
  rootSize: 4G

# Below `config:` are the keys of Image Customizer. Your editor completes them, and `tailor validate` checks them.
config:
  previewFeatures: [input-image-oci] # for a base from a registry
  storage: # the disk of the base has no room for packages
    $include: layouts/disk.yaml
  os:
    bootloader:
      resetType: hard-reset # new partitions need this
    hostname: ${name}
    packages:
      install:
        - openssh-server
      remove:
        - dracut-hostonly # it limits the initramfs to the drivers of the machine that builds
    services:
      enable:
        - sshd
        - systemd-networkd
    users:
      - name: operator
        # To log in, put your public key beside this file, and add:
        # sshPublicKeyPaths: [operator.pub]
    additionalFiles:
      - destination: /etc/motd
        content: |
          This is ${product}, ${arch}.
      - destination: /etc/systemd/network/80-dhcp.network
        permissions: "644"
        content: |
          [Match]
          Name=en* eth*
          [Network]
          DHCP=yes

# Image Customizer takes a second user with the same name for an update of the first. This check reports it.
checks:
  unique:
    - os.users[*].name
