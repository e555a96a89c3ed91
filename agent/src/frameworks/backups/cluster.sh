# shellcheck shell=sh
# Runs between the volumes' common.sh and backup.sh. The node has mounted the store and the images below /data.
(umask 077 && cat /run/secrets/join-key >/data/join-key)
export COVEY_FORCE_COMMAND="covey backup --force" COVEY_LIST_COMMAND="covey logs covey-backup"

# The store is still worth saving, but the run must fail, and must not prune the backups that have the image.
if [ -e /data/images/incomplete ]; then
  export KEEP=1000000
  trap '[ "$?" != 0 ] || fail 78 "The backup lacks an image that no available node has."' EXIT
fi
