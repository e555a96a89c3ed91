# shellcheck shell=sh
# Functions for a volume that tasks change meanwhile. Each takes hold of a file first, and checks
# afterwards what it holds, because a task can put a symbolic link there after any earlier check.
set -eu

refuse() {
  printf "'%s' %s\n" "$1" "$2" >&2
  exit 1
}
refuse_link() { refuse "$1" "is a symbolic link that leads to nothing in the volume, or was just replaced: name a real folder or file"; }
exists() { [ -L "$1" ] || [ -e "$1" ]; }

enter() {
  [ ! -L "./$1" ] || refuse_link "$1"
  [ -d "./$1" ] || refuse "$1" "is no folder: correct the subpath"
  expected=$(readlink /proc/self/cwd)/$1
  cd -P "./$1"
  [ "$(readlink /proc/self/cwd)" = "$expected" ] || refuse_link "$1"
}

# A new folder has no permissions until it has its owner, so the next attempt completes it.
is_new() { [ "$(stat -c %u .)" = 0 ] && [ $((0$(stat -c %a .) & 0777)) = 0 ] && [ -z "$(ls -A)" ]; }

# resolve NAME...: sets `path` to the same place without the links that stay within this folder, such
# as certbot's. A task can change them meanwhile, so the result needs all checks of `walk`.
resolve() {
  top=$(readlink /proc/self/cwd) path=
  for name; do
    path=$path/$name
    if [ -L ".$path" ] && [ -e ".$path" ] && real=$(readlink -f ".$path"); then
      case $real/ in "$top"/*) path=${real#"$top"} ;; esac
    fi
  done
}

# walk ROOT NAME...: enters the folders, and sets `last` to `.` or to the name of a file there. Missing
# folders are made like ROOT. With `frozen` nothing is made, and `last` is empty instead.
walk() {
  cd -P "$1"
  owner=$(stat -c %u:%g .) mode=$(stat -c %a .) last=.
  shift
  resolve "$@"
  set -f && IFS=/
  # shellcheck disable=SC2086 # Splits the path into its names.
  set -- .$path
  set +f && unset IFS
  while shift && [ $# -gt 0 ]; do
    if ! exists "./$1"; then
      if [ -n "${frozen:-}" ]; then last='' && return; fi
      (umask 777 && mkdir "./$1") || exists "./$1"
    fi
    [ ! -L "./$1" ] || refuse_link "$1"
    if [ $# = 1 ] && [ ! -d "./$1" ]; then last=$1 && return; fi
    enter "$1"
    if [ -z "${frozen:-}" ] && is_new; then
      chown "$owner" .
      chmod "$mode" .
    fi
  done
}

# pin PIN: mounts `last` where no task can replace it. Docker gets the link, which exists only while
# the checked file is mounted.
pin() {
  (umask 077 && mkdir -p "${1%/*}")
  case $last in
    . | '') mkdir -m 755 "$1.mount" ;;
    # If an earlier pin is still mounted there, a plain `>` would empty the volume's file.
    *) (set -C && : >"$1.mount") ;;
  esac
  if [ -n "$last" ]; then
    mount --bind "./$last" "$1.mount"
    [ "$(stat -c %d:%i "./$last")" = "$(stat -c %d:%i "$1.mount")" ] || refuse_link "$last"
  fi
  ln -s "$1.mount" "$1"
}
