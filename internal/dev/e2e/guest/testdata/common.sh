# What both jobs need. A job leaves the files of the images in seen/, and seen/done if no command failed.
set -Eeuo pipefail
trap 'echo "$BASH_SOURCE:$LINENO: failed: $BASH_COMMAND"' ERR
PATH=$PATH:/usr/sbin
seen=$PWD/seen

# stand_in FILE makes a disk with one partition, at 1 MiB, that Image Customizer takes for Ubuntu. It cannot boot.
stand_in() (
	cd "$(mktemp -d)"
	mkdir -p bin boot/grub dev etc/default lib/modules/0 opt proc run sys tmp usr/share var
	touch etc/{default/grub,group,passwd,resolv.conf} lib/modules/0/modules.dep
	install /bin/busybox bin
	ln -s busybox bin/sh
	printf '%s\n' '#!/bin/sh' 'printf "grub-efi\t0\tamd64\n"' >bin/dpkg-query # cosi lists packages and the boot loader
	chmod 755 . bin/dpkg-query
	printf '%s\n' ID=ubuntu VERSION_ID=24.04 >etc/os-release
	id=$(</proc/sys/kernel/random/uuid)
	echo "UUID=$id / ext4 rw 0 0" >etc/fstab
	printf '%s\n' 'menuentry tiny {' "linux /boot/vmlinuz-0 root=UUID=$id" '}' >boot/grub/grub.cfg
	truncate -s 18M "$1"
	sfdisk --quiet --label gpt "$1" <<<'start=1MiB, size=16MiB'
	mkfs.ext4 -q -b 4096 -d . -U "$id" -E offset=$((1 << 20)) "$1" 16M
)

# unpack IMAGE DIR copies the files out of an image, which must have the format that its name says.
unpack() {
	local offset=0
	if [[ $1 == *.cosi ]]; then
		tar -xOf "$1" --wildcards 'images/*_1.raw.zst' | zstd -d >/tmp/raw
	else
		qemu-img convert -f "${1##*.}" "$1" /tmp/raw
		offset=$((1 << 20))
	fi
	mkdir -p "$2"
	sudo debugfs -R "rdump / $2" "/tmp/raw?offset=$offset"
}
