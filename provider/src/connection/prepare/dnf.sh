# shellcheck shell=sh
# A repository that the machine already has for Docker, such as a mirror, is used instead.
add_docker_repository() {
  ! dnf -q -y list docker-ce >/dev/null 2>&1 || return 0
  file=/etc/yum.repos.d/docker-ce.repo
  [ ! -s "$file" ] || return 0
  printf '%s\n' '[docker-ce-stable]' 'name=Docker CE Stable' "baseurl=$1/$2/\$basearch/stable" \
    gpgcheck=1 "gpgkey=$1/gpg" >"$file"
  # A repository that does not answer would fail every later use of dnf.
  dnf -y list docker-ce || {
    rm "$file"
    return 1
  }
}

install_by_dnf() {
  case " $* " in
  *" docker-ce "*) add_docker_repository "$DOCKER_REPOSITORY" "$RELEASE" ;;
  esac
  # 'dnf install' upgrades a package that is installed.
  for package; do
    shift
    rpm -q --quiet "$package" || set -- "$@" "$package"
  done
  [ $# -gt 0 ] || return 0
  if docker_runs; then set -- '--exclude=docker*,containerd*,moby*' "$@"; fi
  when_unlocked dnf -y install --setopt=install_weak_deps=False "$@"
}
