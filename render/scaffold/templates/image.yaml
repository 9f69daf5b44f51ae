# One image. `tailor render` writes its config, `tailor explain` says where every value comes from.
name: NAME

# The image to start from, which Image Customizer downloads. To use a file instead, write
# `base: { path: FILE }`, with a path from this directory, and remove `input-image-oci` below.
base:
  azureLinux: { variant: minimal-os, version: "3.0" }

# Values for ${...}. You can also use `name`, `arch`, `slug` and the axes under `matrix:`.
params:
  product: NAME

# Below `config:` are the keys of Image Customizer. Your editor completes them, and `tailor validate` checks them.
config:
  previewFeatures: [input-image-oci] # for a base from a registry
  os:
    hostname: ${name}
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
          This is ${product}, ${arch}.

# Image Customizer refuses two users with one name, but does not say where. This check does.
checks:
  unique:
    - os.users[*].name
