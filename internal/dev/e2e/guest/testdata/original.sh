# What the pipeline of a workspace for the original tailor does in the guest.
. ./common.sh

cd original
stand_in "$PWD/tiny.raw"
export TAILOR_IC_CMD='sudo imagecustomizer'
line=(tailor build kiosk --manifest images/tailor.yaml --cell kiosk_amd64_raw --output-dir dist --clones 1
	--arch amd64 --build-dir-base /tmp/scratch)
"${line[@]}"
mkdir -p "$seen/first"
unpack dist/kiosk_amd64_raw.raw "$seen/first/kiosk"
cmp "$seen/first/kiosk/opt/load.zst" dist/cargo_amd64_qcow2.qcow2.zst
zstd -d dist/cargo_amd64_qcow2.qcow2.zst -o /tmp/cargo.qcow2
[[ $(head -c 3 /tmp/cargo.qcow2) == QFI ]]
"${line[@]}" >"$seen/second"
touch "$seen/done"
