# shellcheck shell=sh
# Argument: download or install. Upgrades within the machine's release, removes no package, and keeps
# each configuration file that somebody has edited.
set -eu
# needrestart need not restart anything, because a reboot follows.
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 APT_LISTCHANGES_FRONTEND=none
echo "$(date -u +%Y-%m-%dT%H:%M:%SZ) $1"

# A new kernel is a new package.
upgrade_by_apt() {
  apt-get -q upgrade --yes --with-new-pkgs -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3 -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}

if command -v apt-get >/dev/null; then
  if [ "$1" = download ]; then
    # By default apt succeeds without a source that does not answer, and its fixes would be missing.
    apt-get -q update -o APT::Update::Error-Mode=any
    upgrade_by_apt --download-only
  else
    # It finishes an interrupted installation. If it fails, apt waits for the lock or names the cause.
    dpkg --configure -a --force-confdef --force-confold || true
    upgrade_by_apt
  fi
elif command -v dnf >/dev/null; then
  if [ "$1" = download ]; then
    dnf -y upgrade --refresh --downloadonly --setopt='*.skip_if_unavailable=False'
  else
    dnf -y upgrade
  fi
else
  echo "the machine has neither apt-get nor dnf: upgrade it yourself, and leave out --update"
  exit 1
fi
sync
