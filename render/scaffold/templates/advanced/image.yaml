# What all variants have in common. Each difference is in a fragment, a file whose path says when it applies.
name: NAME

# The axes: there is one config for each combination. Slugs have the values in this order, and fragments of a later
# axis are merged after those of an earlier one.
matrix:
  edition: [home, pro, lab]
  arch: [amd64, arm64]

# The image to start from, which Image Customizer downloads. To use a file instead, write
# `base: { path: "base-${arch}.vhdx" }`, with a path from this directory, and remove `input-image-oci` below.
base:
  azureLinux: { variant: minimal-os, version: "3.0" }

# Values for ${...}. Fragments may change them, as by-edition/pro.yaml does.
params:
  product: NAME
  rootSize: 4G

# Lists are appended, so a fragment's `disks:` would add a second disk. With these policies it changes the first one:
# a partition with a new id is added, and one with a known id is merged.
merge:
  - { at: storage.disks, list: index }
  - { at: "storage.disks[*].partitions", list: "key:id" }

# Below `config:` are the keys of Image Customizer. Your editor completes them, and `tailor validate` checks them.
config:
  previewFeatures: [input-image-oci] # for a base from a registry
  # The content of the file goes here. Its path starts at this directory.
  storage: # the disk of the base has no room for packages
    $include: layouts/disk.yaml
  os:
    bootloader:
      resetType: hard-reset # new partitions need this
    hostname: ${name}
    # Lists are appended: a fragment adds packages.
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
          This is ${product}, ${edition} edition, ${arch}.
      - destination: /etc/systemd/network/80-dhcp.network
        permissions: "644"
        content: |
          [Match]
          Name=en* eth*
          [Network]
          DHCP=yes

# Image Customizer refuses two partitions with one id, and takes a second user with the same name for an update of the
# first. These checks report both, with their lines.
checks:
  unique:
    - storage.disks[*].partitions[*].id
    - os.users[*].name
