#!/bin/bash
# Takes the arguments of `hadoop jar`, or "streaming" and those of `mapred streaming`. An application
# outlives its client, so this program finds its applications by their tags, and ties them to the run.
# shellcheck source-path=SCRIPTDIR source=api.sh
. /program/api.sh

active_within_seconds=300
logs_within_seconds=60
# If this container is lost, YARN ends its applications after this time.
lease_seconds=600

# YARN takes tags of up to 100 characters, in lower case.
run_tag=$(printf %s "$COVEY_JOB/$COVEY_RUN" | tr '[:upper:]' '[:lower:]' | tail -c 100)
own_tag=client-$(</proc/sys/kernel/random/uuid)
export YARN_TAGS=$run_tag,$own_tag

say() { echo "covey: $*" >&2; }

# Applies the jq filter $2 to the applications with the tag $1, the oldest first.
applications() {
  local since=$SECONDS
  until ask_cluster apps --get --data-urlencode "applicationTags=$1" --data deSelects=resourceRequests |
    jq --raw-output ".apps.app // [] | sort_by(.startedTime) | $2" 2>/dev/null; do
    if ((SECONDS - since > active_within_seconds)); then
      say "no ResourceManager has been active for $active_within_seconds s; 'covey why ${YARN_ACTIVE%--*}' says what they lack"
      return 1
    fi
    sleep 2
  done
}

unfinished='.[] | select(.finalStatus == "UNDEFINED")'

kill_applications() {
  local ids id killed=()
  while :; do
    ids=$(applications "$1" "$unfinished | .id") || return
    [[ -n $ids ]] || break
    for id in $ids; do
      [[ ${killed[*]} == *"${id#application}"* ]] || { say "killing $id, $2" && killed+=("$YARN_STAGING/job${id#application}"); }
      ask_cluster "apps/$id/state" --request PUT --data '{"state":"KILLED"}' >/dev/null
    done
    sleep 1
  done
  # A killed application master leaves the job's jar and settings behind.
  ((${#killed[@]} == 0)) || hdfs dfs -rm -r -f -skipTrash "${killed[@]}" >/dev/null || true
}

# MapReduce refuses an output folder that exists. Until a job succeeds, that holds only _temporary.
clear_earlier_attempts() {
  local count
  count=$(applications "$run_tag" length) || return
  ((count > 0)) || return 0
  kill_applications "$run_tag" "which an earlier attempt of this run has left" || return
  [[ -n $YARN_OUTPUT ]] || return 0
  hdfs dfs -rm -r -f -skipTrash "$YARN_OUTPUT/_temporary" && hdfs dfs -rmdir "$YARN_OUTPUT" 2>/dev/null
  return 0
}

# The lease counts from the ResourceManager's clock, which may differ from this node's.
renew_leases() {
  local id expiry
  applications "$own_tag" "$unfinished | select(.timeouts.timeout[0].remainingTimeInSeconds < $lease_seconds - 60)
    | .id + \" \" + ((.startedTime + .elapsedTime) / 1000 + $lease_seconds | floor | todate)" |
    while read -r id expiry; do
      ask_cluster "apps/$id/timeout" --request PUT \
        --data "{\"timeout\":{\"type\":\"LIFETIME\",\"expiryTime\":\"${expiry%Z}.000+0000\"}}" >/dev/null
    done
}

watch_applications() {
  local waiting said=
  while sleep 10; do
    renew_leases
    waiting=$(applications "$own_tag" '.[] | select(.state == "ACCEPTED" and .elapsedTime > 30000)
      | "\(.id) waits for its application master: \(if .diagnostics == "" then "no NodeManager has room" else .diagnostics end)"')
    [[ -z $waiting || $waiting == "$said" ]] || say "$waiting"
    said=$waiting
  done
}

# Prints the container of the task that failed the application $1 with the diagnostics $2, or else $3.
failed_container() {
  if [[ $2 =~ task_[0-9]+_[0-9]+_[mr]_[0-9]+ ]]; then
    ask_history "mapreduce/jobs/job${1#application}/tasks/${BASH_REMATCH[0]}/attempts" |
      jq --exit-status --raw-output '.taskAttempts.taskAttempt | map(select(.state == "FAILED")) | max_by(.finishTime).assignedContainerId'
  else
    echo "$3"
  fi
}

# Prints up to $3 bytes from the end of the log $2 of the container $1. The server reads it from HDFS.
container_log() { ask_history "containerlogs/$1/$2?size=-$3" --location --max-time 30 --header 'Accept: text/plain'; }

# NodeManagers copy the logs to HDFS some seconds after the application's end.
show_failure() {
  local id cause master container log file since=$SECONDS
  read -r id master < <(applications "$own_tag" 'last | .id + " " + (.amContainerLogs // "/" | split("/")[-2])')
  cause=$(applications "$own_tag" 'last | .diagnostics')
  say "$id did not succeed: $cause"
  [[ -n $master ]] || return
  until container=$(failed_container "$id" "$cause" "$master") &&
    [[ $(container_log "$container" stderr 1) == *LogLength* ]]; do
    ((SECONDS - since < logs_within_seconds)) || break
    sleep 2
  done
  for file in syslog stdout stderr; do
    log=$(container_log "$container" "$file" 4000 | sed -n '/^LogContents:/,/^End of LogType/{//!p}')
    [[ -z $log ]] || { say "the end of $file of $container:" && echo "$log" >&2; }
  done
  say "'yarn logs -applicationId $id' shows all logs"
}

# shellcheck disable=SC2329 # The trap below calls it.
stop() {
  trap '' TERM
  # The client ends first, or it could submit its next application.
  [[ -z $client ]] || { kill "$client" && wait "$client"; } 2>/dev/null
  kill_applications "$own_tag" "because the run is stopped"
  exit 143
}

client=
trap stop TERM
getent hosts "$YARN_ACTIVE" >/dev/null || say "waiting for an active ResourceManager ($YARN_ACTIVE)"
clear_earlier_attempts || exit 1
case $1 in
  streaming) command=(mapred "$@") ;;
  hdfs://*)
    hdfs dfs -get "$1" /tmp/application.jar || exit 1
    command=(hadoop jar /tmp/application.jar "${@:2}")
    ;;
  *) command=(hadoop jar "$@") ;;
esac
HADOOP_LOGLEVEL=INFO "${command[@]}" &
client=$!
watch_applications &
watcher=$!
trap 'kill "$watcher"' EXIT
wait "$client"
code=$?

if ((code == 0)); then
  # A program may submit its application without waiting for it.
  while [[ -n $(applications "$own_tag" "$unfinished | .id") ]]; do sleep 2; done
fi
# A program may go on after a failed application, so the last one decides.
result=$(applications "$own_tag" 'last | .finalStatus // "NONE"') || exit 1
kill_applications "$own_tag" "because its client has failed"
if [[ $result =~ FAILED|KILLED ]]; then
  show_failure
  ((code != 0)) || code=1
fi
exit "$code"
