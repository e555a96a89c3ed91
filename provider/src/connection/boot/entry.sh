# shellcheck shell=sh
# Arguments: FUNCTION NAME. Asks or changes the machine's init and cron. NAME is the entry's name.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
has() { command -v "$1" > /dev/null 2>&1; }

# Prints which program starts this machine's services, if this user may configure it. The program
# must be running, because Debian has update-rc.d and /etc/init.d everywhere. /run/openrc exists
# once OpenRC has booted. /etc/inittab tells a System V init to run a level's scripts
# (`l2:2:wait:/etc/init.d/rc 2`). The crond of BusyBox does not read /etc/cron.d.
find_init() {
  if [ -w /etc/init.d ]; then
    if [ -d /run/openrc ] && has rc-update; then echo openrc; exit; fi
    if [ -r /etc/inittab ] && grep -Eq '^[^#]*:wait:[^:]*/rc[[:space:]]+[0-9]' /etc/inittab; then
      echo sysv
      exit
    fi
  fi
  for comm in /proc/[0-9]*/comm; do
    read -r program < "$comm" 2> /dev/null || continue
    case $program in cron | crond) ;; *) continue ;; esac
    case $(readlink "${comm%/comm}/exe" 2> /dev/null) in
      */busybox) ;;
      *) if [ "$(id -u)" = 0 ] && [ -w /etc/cron.d ]; then echo cron.d; exit; fi ;;
    esac
    has crontab || continue
    case $(crontab -l 2>&1) in *"not allowed"*) ;; *) echo crontab; exit ;; esac
  done
  echo none
}

# Also marks the service as started, so that OpenRC stops it when the machine shuts down.
add_to_openrc() {
  [ -e "/etc/runlevels/default/$1" ] || rc-update --quiet add "$1" default || exit 1
  rc-service --quiet "$1" start > /dev/null 2>&1 || :
}

remove_from_openrc() {
  has rc-update || { rm -f /etc/runlevels/*/"$1"; exit; }
  rc-update --quiet --all del "$1"
  rc-service --quiet "$1" zap > /dev/null 2>&1 || :
  rm -f /etc/runlevels/*/"$1"
}

linked() {
  for link in /etc/rc[2345].d/S??"$1" /etc/rc.d/rc[2345].d/S??"$1"; do [ -L "$link" ] && return 0; done
  return 1
}

# Makes the links itself if the distribution has no program for them: last to start, first to stop.
add_to_sysv() {
  linked "$1" && exit
  if has update-rc.d; then update-rc.d "$1" defaults > /dev/null
  elif has insserv; then insserv "$1"
  elif has chkconfig; then chkconfig --add "$1"
  else
    folder=/etc
    [ -d /etc/rc2.d ] || folder=/etc/rc.d
    for level in 2 3 4 5; do ln -sf "../init.d/$1" "$folder/rc$level.d/S99$1" || exit 1; done
    for level in 0 1 6; do ln -sf "../init.d/$1" "$folder/rc$level.d/K01$1" || exit 1; done
  fi
  linked "$1" || { echo "no link to $1 was made in /etc/rc2.d or /etc/rc.d/rc2.d" >&2; exit 1; }
}

# Removes all links, whoever made them. The programs run too, because they keep lists of their own.
remove_from_sysv() {
  has chkconfig && ! has update-rc.d && chkconfig --del "$1"
  rm -f "/etc/init.d/$1" /etc/rc?.d/[SK]??"$1" /etc/rc.d/rc?.d/[SK]??"$1"
  if has update-rc.d; then update-rc.d "$1" remove > /dev/null 2>&1; elif has insserv; then insserv -r "$1" 2> /dev/null; fi
  :
}

# Prints the user's crontab, or nothing if the user has none or may not have one. Any other refusal
# is an error, because a crontab that could not be read must not be replaced.
read_crontab() {
  export LC_ALL=C
  said=$(crontab -l 2>&1 > /dev/null) && { crontab -l; exit; }
  case $said in
    *[Nn]"o crontab"* | *[Nn]"o such file"* | *"not allowed"*) ;;
    *) echo "$said" >&2; exit 1 ;;
  esac
}

"$@"
