# shellcheck shell=sh
# Arguments: SECONDS. Waits until cloud-init has finished, and exits with 124 if it has not.
. ./common.sh
# cloud-init writes result.json at its end. Without its folder it is not part of this boot.
{ has cloud-init && [ -d /run/cloud-init ] && [ ! -e /run/cloud-init/result.json ]; } || exit 0
# Its generator makes the folder even if the units are disabled or masked, and then --wait never
# ends. systemd has a job for the last unit from the start of the boot until that unit is done.
if [ -d /run/systemd/system ] && queued=$(systemctl list-jobs --full --no-legend); then
  case $queued in *cloud-final.service*) ;; *) exit 0 ;; esac
fi
exec timeout "$1" cloud-init status --wait
