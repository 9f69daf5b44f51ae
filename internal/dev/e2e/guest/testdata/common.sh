# What the jobs need. A job leaves the files of the images in seen/, and seen/done if no command failed.
set -Eeuo pipefail
trap 'echo "$BASH_SOURCE:$LINENO: failed: $BASH_COMMAND"' ERR
PATH=$PATH:/usr/sbin
seen=$PWD/seen
official=ghcr.io/microsoft/imagecustomizer:1.6.0

step() { echo "== $1 (${SECONDS}s)"; }

# refused TEXT COMMAND... runs a command that must fail with a message.
refused() {
	"${@:2}" 2>/tmp/said && false
	cat /tmp/said
	grep -qF "$1" /tmp/said
}

# import ENGINE... gives the container to an engine.
import() {
	"$@" import --change 'ENTRYPOINT ["/entrypoint.sh"]' --change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' \
		/container.tar $official
}

# Puts Image Customizer into the container.
complete_container() { sudo tar -C container --owner=0 --group=0 -rf /container.tar ./usr/bin/imagecustomizer; }

start_docker() {
	sudo dockerd --iptables=false --bridge=none &>/tmp/dockerd.log &
	until docker info &>/dev/null; do kill -0 $! && sleep 1; done
}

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
