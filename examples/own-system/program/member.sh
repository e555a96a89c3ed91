#!/bin/sh
set -eu
REDISCLI_AUTH=$(cat /run/secrets/members) && export REDISCLI_AUTH

cli() { timeout 3 redis-cli -e "$@"; }
info() { cli "$@" info replication | tr -d '\r'; }
ask() { peer=$COVEY_SERVICE--$1.service.consul && shift && cli -h "$peer" -p 26379 sentinel "$@"; }
ask_all() { for n in 0 1 2; do ask $n "$@" main || echo "Sentinel $n does not answer"; done; }
# The primary is the address that two of the three Sentinels name.
primary() { ask_all get-master-addr-by-name | grep -vx 6379 | sort | uniq -d; }

# A replica waits for its primary, because Sentinel cannot tell how old a restarted one's data is.
# A member without data leads only if no Sentinel has ever seen a replica.
may_start() {
  case $1 in
    "") false ;;
    "$HOST") [ -d /data/appendonlydir ] || [ -z "$(ask_all replicas)" ] ;;
    *) [ -e /tmp/force ] || info -h "$1" | grep -qx role:master ;;
  esac
}

start() {
  umask 077
  # Sentinel keeps what it has learnt. A new one watches member 0 until the others correct it.
  until known=$(grep -sE '^sentinel (monitor|known-|[a-z]+-epoch)' /data/sentinel.conf); do
    getent hosts "$COVEY_SERVICE--0.service.consul" |
      sed 's/ .*/ 6379 2/; s/^/sentinel monitor main /; q' >/data/sentinel.conf && sleep 1
  done
  # With a fixed id, a replaced Sentinel takes its predecessor's vote and adds none.
  printf '%s\n' "$known" "requirepass $REDISCLI_AUTH" "sentinel auth-pass main $REDISCLI_AUTH" \
    "sentinel myid $(printf %040d "$COVEY_MEMBER")" "sentinel announce-ip $HOST" \
    "sentinel down-after-milliseconds main 5000" "sentinel failover-timeout main 10000" >/data/new
  mv /data/new /data/sentinel.conf
  /program/supervise --always redis-server /data/sentinel.conf --sentinel
  until leader=$(primary) && may_start "$leader"; do echo "waiting for a primary" && sleep 1; done
  printf '%s\n' "requirepass $REDISCLI_AUTH" "masterauth $REDISCLI_AUTH" >/tmp/redis.conf \
    "user app on #$(sha256sum </run/secrets/password | cut -c -64) ~* &* +@all -@admin"
  [ "$leader" = "$HOST" ] || echo "replicaof $leader 6379" >>/tmp/redis.conf
  exec redis-server /tmp/redis.conf --dir /data --appendonly yes --appendfsync always \
    --min-replicas-to-write 1 --repl-diskless-sync-delay 0 --replica-announce-ip "$HOST"
}

leads() { info | grep -q state=online; }
# Sentinel can promote only a replica that it knows.
is_known() { ask "$COVEY_MEMBER" replicas main | grep -qxF "$HOST"; }
is_ready() { leads || { info | grep -qx master_link_status:up && is_known; }; }
# Sentinel never redirects a replica that it does not know, so that one must start again.
follows() { now=$(primary) && ! info | grep ^master_host: | grep -qvx "master_host:${now:-.*}"; }

may_stop() {
  voters=$(ask_all ckquorum | grep -c '^OK 3' || true)
  copies=$(info -h "$(primary)" | grep -c state=online || true)
  echo "$voters of 3 Sentinels see each other, and $copies of 2 replicas are online"
  [ "$voters" = 3 ] && [ "$copies" = 2 ]
}

# Sentinel's failover does not stop writes, so the primary holds them back until a replica leads.
hand_over() {
  info | grep -qx role:master || return 0
  trap 'cli client unpause' EXIT
  # WAIT needs a write of its own, and the transaction makes that one the last.
  printf '%s\n' multi 'publish covey stop' 'client pause 30000 write' exec 'wait 2 2500' |
    cli | tail -n 1 | grep -qx 2 || { echo "a replica lags behind" && false; }
  ask "$COVEY_MEMBER" failover main
  for _ in $(seq 60); do
    next=$(primary) && [ "${next:-$HOST}" != "$HOST" ] && cli replicaof "$next" 6379 && return
    sleep 0.2
  done
  echo "Sentinel has promoted no replica" && false
}

"$1"
