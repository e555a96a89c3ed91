# shellcheck shell=sh
# Arguments: FUNCTION ARGS... PATH gains the administrator's directories, which not every user has.
PATH=$PATH:/usr/sbin:/sbin

# label PATTERN PROGRAM... systemd may start files labelled bin_t, but not var_lib_t, the label of
# everything below /var/lib (selinux-policy: kernel/files.fc, system/init.te). All hard links of a
# file share its label, so a program that is linked here from elsewhere is copied first. The rule
# keeps the label through a `restorecon`; without semanage the label lasts until then.
label() {
  [ "$(getenforce 2> /dev/null)" = Enforcing ] || exit 0
  pattern=$1
  shift
  for program; do
    case $(stat -c %C "$program") in *:bin_t:* | *:bin_t) continue ;; esac
    if [ "$(stat -c %h "$program")" -gt 1 ]; then
      cp "$program" "$program.own" && chmod 755 "$program.own" && mv -f "$program.own" "$program" || exit 1
    fi
    chcon -t bin_t "$program" || exit 1
  done
  command -v semanage > /dev/null || exit 0
  case $(matchpathcon -n "$1" 2> /dev/null) in *:bin_t:* | *:bin_t) exit 0 ;; esac
  semanage fcontext -a -t bin_t "$pattern" > /dev/null 2>&1 || exit 0
}

# forget PATTERN
forget() { semanage fcontext -d "$1" > /dev/null 2>&1; }

"$@"
