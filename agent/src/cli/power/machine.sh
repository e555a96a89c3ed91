# shellcheck shell=sh
# Runs as root on a node's machine. Arguments: look, forget, reboot or poweroff, the cluster's name,
# and the word "upgraded" if the run upgrades packages.
#
# The mark holds the boot that `covey reboot` has ended, until that command has finished all its
# machines. So any laptop can see which machines are done. After 12 hours the run counts as given up.
set -eu
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
mark=/var/lib/covey-reboot.$2
# A system container shares its host's kernel, but its first process starts anew.
boot="$(cat /proc/sys/kernel/random/boot_id) $(sed 's/.*) //' /proc/1/stat | cut -d ' ' -f 20)"

fail() {
  echo "$1" >&2
  exit 1
}

case $1 in
  look)
    [ "$(id -u)" = 0 ] || fail "the user is not root"
    for program in reboot poweroff; do
      command -v "$program" >/dev/null || fail "the program '$program' is not installed"
    done
    [ -z "$(find "$mark" -mmin +720 2>/dev/null)" ] || rm -f "$mark"
    if grep -qs ".${3:-}" "$mark" && [ "$(head -n 1 "$mark")" != "$boot" ]; then echo rebooted; else echo due; fi
    ;;
  forget) rm -f "$mark" ;;
  reboot)
    printf '%s\n' "$boot" "it was ${3:-only rebooted}" >"$mark"
    sync "$mark" || sync
    exec reboot </dev/null
    ;;
  poweroff) exec poweroff </dev/null ;;
  *) fail "usage: machine.sh look|forget|reboot|poweroff CLUSTER [upgraded]" ;;
esac
