# shellcheck shell=sh
# Runs in restic's image on the user's machine. Standard input has a line "NAME BASE64" for each
# secret, $1 is the script that restores into /data, and standard output gets /data as a tar.
set -eu
while read -r name value; do
  printf %s "$value" | base64 -d >"/run/secrets/$name"
done
mkdir -p /data
sh -c "$1" >&2
tar -C /data -cf - .
