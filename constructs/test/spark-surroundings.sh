# shellcheck shell=bash
# Stands in for Spark's common.sh in the test of worker-health.sh: one executor runs, and the test sets the time.
export folder=$SCRATCH
page() { echo "[{\"id\":\"w\",\"host\":\"$HOST\",\"port\":$PORT_RPC,\"coresused\":$CORES_USED,\"state\":\"ALIVE\"}]"; }
pgrep() { echo 1; }
date() { echo "$NOW_S"; }
