# What a user who has installed Image Customizer does in the guest.
. ./common.sh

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
