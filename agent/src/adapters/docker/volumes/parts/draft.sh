# shellcheck shell=sh disable=SC2154 # `walk` sets `last`.
# Arguments: VERB PIN NODE ROOT NAME... Docker copies an image's files into a draft within an empty
# folder. One rename declares the draft complete, and whoever finds it then moves its files up. So a
# kill leaves nothing that passes for data, and of two nodes on a shared storage one wins.
#   begin    prints `empty` and makes PIN lead to a new draft, unless the folder has data
#   finish   the draft is complete
#   drop     it is not
. ./walk.sh
verb=$1 place=$2 draft=.covey-image.by.$3 complete=.covey-image.complete
shift 3
walk "$@"
[ "$last" = . ] || exit 0
exec 4<.
folder=/proc/self/fd/4/

# The rename keeps another node from completing a draft that is half removed. Docker may still write
# there, and then the next start removes the rest.
drop() {
  for one; do
    if exists "$one"; then mv -T "$one" ".covey-image.old.$(cat /proc/sys/kernel/random/uuid)" || ! exists "$one"; fi
  done
  rm -rf .covey-image.old.* 2>/dev/null || true
}

move_up() (
  enter "$complete"
  enter files
  # Docker has not touched it, because the image lacks the path.
  if is_new; then exit 0; fi
  chown "$(stat -c %u:%g .)" "$folder"
  chmod "$(stat -c %a .)" "$folder"
  for one in ./* ./.[!.]* ./..?*; do
    if exists "$one"; then mv -n "$one" "$folder" || exists "$folder$one"; fi
  done
)

if [ "$verb" = finish ]; then
  sync -f .
  mv -T "$draft" "$complete" || exists "$complete" || ! exists "$draft"
fi
if exists "$complete"; then
  move_up
  drop .covey-image.by.* "$complete"
fi
drop "$draft"
[ "$verb" = begin ] || exit 0
data=$(find . -mindepth 1 -maxdepth 1 ! -name '.covey-image.*' -print -quit)
[ -z "$data" ] || exit 0
(umask 777 && mkdir "$draft")
enter "$draft"
(umask 777 && mkdir files)
enter files
pin "$place"
echo empty
