# shellcheck shell=sh
# needrestart would restart every service that uses an updated library, Docker too.
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 NEEDRESTART_MODE=l

# Docker's packages restart it when they are configured.
refuse_to_touch_docker() {
  docker_runs || return 0
  touched=$(apt-get --simulate "$@" 2>/dev/null | grep -E '^(Inst|Conf) (docker|containerd|moby)') || return 0
  echo "apt would also change the running Docker, which may restart it: $touched"
  echo "When Docker may restart, run: dpkg --configure -a && apt-get $*"
  return 1
}

install_by_apt() {
  # One broken source fails the update, although the others may have the packages.
  when_unlocked apt-get -q update || true
  # Older releases lack wireguard-go. The check after the installation names the way out.
  for package; do
    shift
    if [ "$package" != wireguard-go ] || apt-cache show "$package" >/dev/null 2>&1; then
      set -- "$@" "$package"
    fi
  done
  case " $* " in
  *" docker.io "*)
    # Debian 13 has the command line in a package of its own; before, docker.io contains it.
    if ! has docker && apt-cache depends docker.io | grep -q 'Recommends: docker-cli$'; then
      set -- "$@" docker-cli
    fi
    # Where the kernel has AppArmor, Docker starts no container without its parser.
    if grep -qs Y /sys/module/apparmor/parameters/enabled; then set -- "$@" apparmor; fi
    ;;
  *) refuse_to_touch_docker install --fix-broken --no-install-recommends --no-upgrade "$@" ;;
  esac
  # These two finish an installation that a power cut has interrupted.
  when_unlocked dpkg --configure -a --force-confold || true
  broken=$(dpkg-query -W -f '${db:Status-Abbrev}${Package}\n' | sed -n 's/^i.R//p')
  # shellcheck disable=SC2086 # a list of names
  [ -z "$broken" ] || apt_install --fix-broken --reinstall $broken
  apt_install --fix-broken --no-upgrade "$@"
}

apt_install() {
  when_unlocked apt-get -q install --yes --no-install-recommends --no-remove \
    -o Dpkg::Options::=--force-confold -o Acquire::Retries=3 "$@"
}
