# shellcheck shell=sh disable=SC2034 # `walk` reads `frozen`.
# Arguments: PIN FROZEN ROOT NAME... Makes PIN lead to that folder or file of the volume.
. ./walk.sh
place=$1 frozen=$2
shift 2
walk "$@"
pin "$place"
