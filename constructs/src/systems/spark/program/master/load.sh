#!/bin/bash
# Reports how many workers the applications need, and which workers have no executor.
# shellcheck source-path=SCRIPTDIR source=../common.sh
. /program/common.sh

leader=$SPARK_LEADER:$SPARK_WEB_PORT
if ! workers=$(page "$leader/json/workers") || ! apps=$(page "$leader/json/activeapps"); then
  echo "no master of Spark leads"
  exit 1
fi
# shellcheck disable=SC2001 # Bash's own replacement is slow for a long list.
entries() { sed 's/{"id":"/\n/g' <<<"$1"; }

# The driver counts its tasks in thousandths of a worker (ApplicationWatch.java). A driver that does
# not answer gets one worker.
wanted_by() {
  local metrics
  metrics=$(page "$leader/proxy/$1/metrics/json/" --timeout=2)
  if [[ $metrics =~ covey\.wantedMilliWorkers\":\{\"value\":([0-9]+) ]]; then echo "${BASH_REMATCH[1]}"; else echo 1000; fi
}
milli=0
for one in $(for id in $(entries "$apps" | grep -o '^app-[0-9-]*'); do wanted_by "$id" & done); do
  milli=$((milli + one))
done

alive=$(entries "$workers" | grep '"state":"ALIVE"')
busy=$(grep -c '"coresused":[1-9]' <<<"$alive")
needed=$(((milli + 999) / 1000))
# A report has at most 512 bytes.
idle=$(grep '"coresused":0,' <<<"$alive" | sed 's/.*"host":\("[^"]*"\).*/\1/' | head -n 20 | paste -s -d ,)
echo "{\"load\":$((needed > busy ? needed : busy)),\"idle\":[$idle]}"
