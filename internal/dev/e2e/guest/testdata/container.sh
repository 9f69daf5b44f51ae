# What a user who has only Docker or Podman does in the guest. The container stands in for the official one.
. ./common.sh
exec > >(cat) 2>&1 # without a terminal, tailor prints no status line
image=../artifacts/hub_amd64_raw.raw

# cancel ARGUMENT... sends SIGTERM to a build once its script runs, and fails unless that ends it within a minute.
cancel() {
	rm -f ../artifacts/.logs/hub_amd64_raw.log
	tailor build hub --set wait=600 "$@" -- --log-level debug &
	until grep -qs asleep1 ../artifacts/.logs/hub_amd64_raw.log; do kill -0 $! && sleep 1; done
	local start=$SECONDS status=0
	kill -TERM $!
	wait $! || status=$?
	echo "the build has ended after $((SECONDS - start)) s"
	((status == 130 && SECONDS - start < 60))
	pgrep imagecustomizer && false
	losetup --list
	sudo losetup --detach-all # Image Customizer leaves its loop device after a signal
}

((EUID != 0))
command -v imagecustomizer && false
complete_container
stand_in "$PWD/contained/base.raw"
cp contained/base.raw /tmp/elsewhere.raw
ln -s /tmp/elsewhere.raw contained/ws/copy/linked.raw
cd contained/ws/hub

step 'no engine'
refused 'the Docker engine is not running' tailor build
start_docker
sudo chmod 600 /var/run/docker.sock
refused 'you may not use `docker`' tailor build
sudo chmod 660 /var/run/docker.sock
import docker

step docker
https_proxy=proxy.invalid tailor build --checksums ../artifacts/SHA256SUMS
unpack $image "$seen/docker/hub"
[[ -z $(find .. ! -user "$EUID") ]]
grep -q 'asleep1 via proxy.invalid' ../artifacts/.logs/hub_amd64_raw.debug.log
[[ $(stat -c %a ../artifacts/.logs/hub_amd64_raw.debug.log) == 600 ]]
(cd ../artifacts && sha256sum --check SHA256SUMS)
[[ $(tailor build 2>&1 | tail -n 1) == '2 images: 2 current' ]]

step cancel
cancel
[[ -z $(docker ps --all --quiet && docker volume ls --quiet) ]]
tailor build hub | grep ^restored

step 'files of root'
sudo mkdir -p ../artifacts/.build/copy_amd64_qcow2/imageroot/dev
sudo mount --bind /mnt/contained ../artifacts/.build/copy_amd64_qcow2/imageroot/dev
refused 'something is mounted' tailor clean copy
sudo umount ../artifacts/.build/copy_amd64_qcow2/imageroot/dev
tailor clean copy
[[ -z $(ls ../artifacts/.build) ]]
rm -r ../artifacts

step podman
sudo mount --mkdir -t tmpfs none /dev/shm
printf '%s\n' '[containers]' 'netns = "host"' '[engine]' 'cgroup_manager = "cgroupfs"' 'events_logger = "none"' |
	sudo tee /etc/containers/containers.conf >/dev/null # the guest has no network and no systemd
refused 'runs without root' tailor build hub --engine podman
import sudo podman
mkdir ../../elsewhere
tailor -C ../../elsewhere build --manifest ../ws hub --set greeting=goodbye --ic 'sudo podman'
unpack $image "$seen/podman/hub"
cancel --ic 'sudo podman'
[[ -z $(sudo podman ps --all --quiet && sudo podman volume ls --quiet) ]]
[[ -z $(find .. ! -user "$EUID") ]]
step end
touch "$seen/done"
