# shellcheck shell=sh
# Runs in a host of the lab. Replaces the programs that switch it off with the script in $1.
set -e
test -e /etc/ssh/lab_sshd_config
for name in reboot poweroff halt shutdown; do
  rm -f /sbin/$name /usr/sbin/$name
  printf %s "$1" >/usr/sbin/$name
  chmod 755 /usr/sbin/$name
  # No folder of root's PATH may keep the machine's own program.
  for folder in /usr/local/sbin /usr/local/bin /usr/bin /sbin /bin; do
    [ ! -e $folder/$name ] || cmp $folder/$name /usr/sbin/$name
  done
done
