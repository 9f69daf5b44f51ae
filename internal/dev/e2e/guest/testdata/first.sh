# What a new user does: `tailor init` and `tailor build`, with Docker. Only the base, the format and the source of the
# packages are changed. A second image on top of that one adds a key, or a script that fails.
. ./common.sh
exec > >(cat) 2>&1 # without a terminal, tailor prints no status line
complete_container
start_docker
import docker
mkdir ws "$seen"
cd ws

step template
tailor init hub
sed -i 's|^  azureLinux: .*|  path: ../../base.qcow2|' hub/image.yaml
sed -i 's/format: cosi/format: qcow2/' tailor.yaml
echo 'rpmSources: [../../rpms]' >>hub/image.yaml
tailor build

step children
mv ../child .
tailor build --keep-going 2>&1 | tee "$seen/failure" && false
[[ -z $(find . ! -user "$EUID") ]]
mv artifacts/*.qcow2 "$seen"
step end
touch "$seen/done"
