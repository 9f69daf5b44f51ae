# Included by ../image.yaml. It has the keys of `storage`.
bootType: efi
disks:
  - partitionTableType: gpt
    partitions:
      - id: esp
        type: esp
        size: 64M
      - id: root
        size: ${rootSize}
filesystems:
  - { deviceId: esp, type: fat32, mountPoint: { path: /boot/efi, options: umask=0077 } }
  - { deviceId: root, type: ext4, mountPoint: / }
