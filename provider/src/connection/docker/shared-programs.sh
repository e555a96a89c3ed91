# shellcheck shell=sh
# Arguments: ROOT FUNCTION ARGS... The lock lies on the shared volume, so one container at a time
# changes the programs, whichever provider asks. nodes/NODE/LINK records the target of a node's
# link, because a node's own volume is invisible to the others.
cd "$1" && exec 9>> lock && flock 9 || exit 1
shift

# hold NODE LINK PROGRAM
hold() { mkdir -p "nodes/$1" && ln -sfn "$3" "nodes/$1/${2##*/}"; }

# release NODE LINK. Prints the nodes that hold programs, and drops records of an earlier NODE.
release() {
  rm -f "$2" && mkdir -p nodes || exit 1
  for held in "nodes/$1"/*; do [ -L "${2%/*}/${held##*/}" ] || rm -f "$held"; done
  ls nodes
}

# sweep GONE_NODE...
sweep() {
  for node; do rm -rf "nodes/$node"; done
  used=$(for held in nodes/*/*; do readlink "$held"; done)
  for program in sha256/*; do
    case $used in *"/$program/"*) ;; *) rm -rf "$program" ;; esac
  done
}

"$@"
