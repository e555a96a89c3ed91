# shellcheck shell=sh
# Arguments: DIRECTORY COMMAND ARGS... Starts the command in its own session, without this
# connection's environment. Its input and output are /dev/null, or the connection would wait for it.
cd "$1" || exit 1
shift
command -v "$1" > /dev/null || { echo "$1: not found" >&2; exit 1; }
detach='nohup'
command -v setsid > /dev/null && detach='setsid'
env -i PATH="$PATH" HOME="${HOME:-/}" LANG="${LANG:-C.UTF-8}" USER="${USER:-}" "$detach" "$@" < /dev/null > /dev/null 2>&1 &
