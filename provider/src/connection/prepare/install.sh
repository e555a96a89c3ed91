# shellcheck shell=sh
# Arguments: PACKAGE... Installs them by INSTALLER, with those of an interrupted run. Then it starts
# Docker if START_DOCKER is yes. It never starts nftables.service, whose file flushes Docker's rules.
set -eu
umask 022
. ./common.sh
. ./apt.sh
. ./dnf.sh

# apt's own DPkg::Lock::Timeout covers neither 'apt-get update' nor dpkg, and dnf 5 does not wait.
when_unlocked() {
  until_s=$(($(date +%s) + 600))
  until said=$("$@" 2>&1); do
    printf '%s\n' "$said"
    case $said in
    *"Could not get lock"* | *"locked by another process"* | *"transaction lock"*) ;;
    *) return 1 ;;
    esac
    [ "$(date +%s)" -lt "$until_s" ] || return 1
    sleep 3
  done
  printf '%s\n' "$said"
}

# shellcheck disable=SC2046 # a list of names
set -- $(printf '%s\n' "$@" $(cat "$pending" 2>/dev/null) | sort -u)
if [ $# -gt 0 ]; then
  echo "$*" >"$pending"
  sync "$pending"
  # Only a run that is killed leaves the file. After a failure the user may install another Docker.
  trap 'sync; rm -f "$pending"' EXIT
  "install_by_$INSTALLER" "$@"
fi

[ "$START_DOCKER" = yes ] || exit 0
# A Docker with other settings may start without the modules, so only its failure is an error.
advice=
[ -z "$MODULES" ] || when_unlocked dnf -y install "$MODULES" || advice=$WITHOUT_MODULES
if [ -d /run/systemd/system ]; then
  systemctl enable --now docker || {
    journalctl --unit docker --lines 30 --output cat | grep -i 'failed to\|unable to' | tail -n 3
    [ -z "$advice" ] || echo "$advice"
    exit 1
  }
elif ! docker_runs; then
  service docker start
fi
