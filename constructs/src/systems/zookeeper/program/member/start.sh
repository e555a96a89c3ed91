#!/bin/bash
# Starts a member. It runs as root, like the image's entrypoint, in which it ends.
# shellcheck source-path=SCRIPTDIR source=member.sh
. /program/member.sh

config=/data/conf/zoo.cfg

# Every member must say so itself: a member that does not answer may have the data.
are_all_empty() {
  [ "$(getent ahostsv4 "$ENSEMBLE--empty.service.consul" | grep -c STREAM)" -ge "$MEMBERS" ]
}

# Only with the file "initialize" does a server without data take part in an election.
found() {
  echo "covey: no member has data, so this one founds the ensemble"
  list=$config.dynamic
  echo "$voter" >"$list"
  touch /data/initialize
}

# Stores a list of servers with the version $1. A server starts only if its list names it, so a
# newcomer adds itself without a vote. Its list then counts as just older than the real one, which
# replaces it in the first election, but as newer than any list that a removed member still has.
store_list() {
  local version=$1 lines=$2
  if ! grep -q "^server\.$id=" <<<"$lines"; then
    lines+=$'\n'${voter/:participant;/:observer;}
    version=$(printf %x $((0x$version - 1)))
  fi
  list=$config.dynamic.$version
  echo "$lines" >"$list"
}

choose_list() {
  if ! is_empty; then
    list=$(sed -n 's/^dynamicConfigFile=//p' "$config")
    grep -q "^server\.$id=" "$list" || store_list "${list##*.}" "$(cat "$list")"
    return
  fi
  echo "covey: this member has no data, and waits for a member that serves"
  local present
  until present=$(servers); do
    if [ "$COVEY_MEMBER" = 0 ] && are_all_empty; then found; return; fi
    sleep 1
  done
  rm -f /data/initialize
  store_list "$(version_in "$present")" "$(lines_in "$present")"
}

# This file names the present list, so a power cut must leave the old file or the new one.
write_config() {
  cat >"$config.new" <<END
$SETTINGS
admin.serverAddress=$HOST
admin.serverPort=$PORT_WEB
dynamicConfigFile=$list
END
  sync "$list" "$config.new" && mv "$config.new" "$config"
}

# The server binds its ports by its name, which should not depend on Consul. Docker makes /etc/hosts
# read-only together with the root, and then the name must lead to this node in DNS first.
learn_own_name() {
  echo "$HOST $name" 2>/dev/null >>/etc/hosts && return
  echo "covey: /etc/hosts is read-only, so this member waits until $name leads to $HOST"
  until [ "$(getent ahostsv4 "$name" | cut -d ' ' -f 1 | sort -u)" = "$HOST" ]; do sleep 0.5; done
}

learn_own_name
# A name leads to another node once its member is replaced, so Java must not remember it.
printf 'networkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n' >/tmp/java.security

# Java unpacks native libraries, such as Snappy's for snapshots, and cannot load them from a tmpfs.
rm -rf /data/tmp
mkdir -p /data/conf /data/tmp
choose_list
write_config || exit
/program/supervise bash /program/become-voter.sh "$(sed -n "s/^server\.$id=.*://p" "$list")"
/program/supervise --always gosu zookeeper perl /program/exporter.pl

# The entrypoint writes a zoo.cfg into ZOO_CONF_DIR unless it finds one there.
export ZOO_CONF_DIR=/data/conf ZOO_MY_ID=$id ZK_SERVER_HEAP=$((MEMORY_MIB / 2))
export SERVER_JVMFLAGS="$SERVER_JVMFLAGS -Djava.security.properties=/tmp/java.security -Djava.io.tmpdir=/data/tmp"
exec /docker-entrypoint.sh zkServer.sh start-foreground "$config"
