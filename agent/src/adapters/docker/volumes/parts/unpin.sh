# shellcheck shell=sh
# Arguments: PIN... Never removes a tree, because a pin that is still mounted shows a volume's data.
set -eu
for pin; do
  rm -f "$pin"
  # Without the option, umount looks at the path and hangs with its storage. BusyBox lacks it.
  umount --no-canonicalize -l "$pin.mount" 2>/dev/null || umount -l "$pin.mount" 2>/dev/null || true
  rmdir "$pin.mount" 2>/dev/null || rm -f "$pin.mount"
done
