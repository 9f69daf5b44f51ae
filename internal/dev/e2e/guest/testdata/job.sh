# What the user does in the guest. It leaves the files of the images in seen/, and seen/done if no command failed.
set -Eeuo pipefail
trap 'echo "job.sh:$LINENO: failed: $BASH_COMMAND"' ERR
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

# round NAME [COMMAND] runs a command, by default make, and unpacks the images that it wrote.
round() {
	echo "== $1 (${SECONDS}s)"
	mkdir -p "$seen/$1"
	touch /tmp/before
	${2:-make -j2}
	for image in artifacts/*; do
		[[ ! $image -nt /tmp/before ]] || unpack "$image" "$seen/$1/${image##*/}"
	done
}

# terminate sends SIGTERM to a build once its script runs, and fails unless that ends the build within five minutes.
terminate() {
	tailor build --set version=1.2.3 -- --log-level debug &
	until grep -qs asleep1 artifacts/.logs/core_amd64_raw.log; do kill -0 $! && sleep 1 || return; done
	local start=$SECONDS
	kill -TERM $!
	wait $!
	(($? == 130 && SECONDS - start < 300))
}

((EUID != 0))
[[ $(ls /sys/class/net) == lo ]]
cd workspace
stand_in "$PWD/tiny.raw"

round first
round unchanged
echo two >program.src
round generated
echo goodbye >core/scripts/greeting
round neighbour
rm -rf artifacts

cd ../versioned
cp ../workspace/tiny.raw .
sed '/^app\/dist/,$d; s/tailor render/& --set version=1.2.3/; s/tailor commands/& --set version=1.2.3/' \
	../workspace/Makefile >Makefile
export TAILOR_IC_CMD='sudo imagecustomizer'
round built 'tailor build -j2 --set version=1.2.3'
round built-again 'tailor build -j2 --set version=1.2.3'
round made-afterwards

cp tiny.raw fetched.raw
mv fetched.raw tiny.raw
round fetched-again 'tailor build --set version=1.2.3'

# A script fails in the real Image Customizer, and is then stopped there by SIGTERM to tailor alone.
sha256sum artifacts/* >/tmp/good
cp core/image.yaml /tmp/image.yaml
echo '  scripts: { postCustomization: [{ content: "exit 1" }] }' >>core/image.yaml
tailor build --set version=1.2.3 && false
[[ ! -e artifacts/core-1.2.3.raw ]]
sed -i 's/exit 1/echo asleep$((1)); \/bin\/busybox sleep 600/' core/image.yaml
script -qec "bash -c '$(declare -f terminate); terminate'" /dev/null </dev/null
grep -qs imagecustomizer /proc/[0-9]*/comm && false
sudo losetup --detach-all # Image Customizer leaves its loop device after a signal
cp /tmp/image.yaml core/image.yaml
tailor build --set version=1.2.3 | tee "$seen/undone"
sha256sum --check /tmp/good
sudo rm -rf artifacts # the stopped build has left a scratch image
cd ../workspace

echo "== beside (${SECONDS}s)"
sed '1,/^config:/d' core/image.yaml >core/config.yaml
sudo imagecustomizer customize --build-dir /tmp/build --config-file core/config.yaml --image-file tiny.raw \
	--output-image-format vhdx --output-image-file /tmp/beside.vhdx
unpack /tmp/beside.vhdx "$seen/beside"
touch "$seen/done"
