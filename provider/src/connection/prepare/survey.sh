# shellcheck shell=sh
# Arguments: DOCKER_SOCKET PROGRAM... Prints facts about the machine as NAME=VALUE, and changes nothing.
. ./common.sh
socket=$1
shift

# shellcheck disable=SC1091
[ ! -r /etc/os-release ] || . /etc/os-release
echo "system=${ID:-}"
echo "version=${VERSION_ID:-}"
echo "user=$(id -u)"
# Containers share the boot of their machine, but not its network.
boot=$(cat /proc/sys/kernel/random/boot_id) && network=$(readlink /proc/self/ns/net) &&
  echo "identity=$boot $network"
# Either package manager can be installed on the other family, where it manages nothing.
case " ${ID:-} ${ID_LIKE:-} " in
*" debian "* | *" ubuntu "*) has apt-get && echo installer=apt ;;
*" fedora "* | *" rhel "* | *" centos "*)
  has dnf && echo installer=dnf
  # RHEL 10 keeps the modules for Docker's packet rules in a package that cloud images lack.
  has modinfo && ! modinfo xt_addrtype >/dev/null 2>&1 && echo "modules=kernel-modules-extra-$(uname -r)"
  ;;
esac
for program; do
  case $program in
  lib*.so.*) ldconfig -p | grep -qF "$program " ;;
  *) has "$program" ;;
  esac || echo "missing=$program"
done
[ ! -e "$pending" ] || echo interrupted=yes

if has dockerd; then
  echo docker=installed
elif [ -e /snap/bin/docker ]; then
  echo docker=snap
elif docker_runs; then
  echo docker=installed
elif has docker && docker --version 2>/dev/null | grep -qi podman; then
  echo docker=podman
fi
if [ "$(getenforce 2>/dev/null)" = Enforcing ]; then
  timeout 20 docker -H "unix://$socket" info --format '{{.SecurityOptions}}' 2>/dev/null |
    grep -q name=selinux && echo selinux=yes
fi

has ufw && grep -qsi '^ENABLED=.\{0,1\}yes' /etc/ufw/ufw.conf && echo firewall=ufw
grep -qsx firewalld /proc/[0-9]*/comm && echo firewall=firewalld
exit 0
