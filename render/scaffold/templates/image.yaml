# One image. `tailor render` writes its config, `tailor explain` says where every value comes from.
name: NAME

# Values for ${...}. You can also use `name`, `arch`, `slug` and the axes under `matrix:`.
params:
  product: NAME

# Below `config:` are the keys of Image Customizer. Your editor completes them, and `tailor validate` checks them.
config:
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
