# shellcheck shell=sh
# gone PATH: whether the file does not exist. Below a directory that may not be searched this is
# unknown, so the script fails with a refusal.
gone() {
  if [ -e "$1" ] || [ -L "$1" ]; then return 1; fi
  above=${1%/*}
  while [ -n "$above" ] && [ ! -e "$above" ]; do above=${above%/*}; done
  if [ -d "${above:-/}" ] && [ ! -x "${above:-/}" ]; then
    echo "${above:-/}: Permission denied" >&2
    exit 1
  fi
}
