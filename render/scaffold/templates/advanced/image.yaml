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
  storage:
    $include: layouts/disk.yaml
  os:
    bootloader:
      resetType: hard-reset
    hostname: ${name}
    # Lists are appended: a fragment adds packages.
    packages:
      install:
        - openssh-server
    services:
      enable:
        - sshd
    users:
      - name: operator
    additionalFiles:
      - destination: /etc/motd
        content: |
          This is ${product}, ${edition} edition, ${arch}.

# Image Customizer refuses two partitions or users with one name, but does not say where. These checks do.
checks:
  unique:
    - storage.disks[*].partitions[*].id
    - os.users[*].name
