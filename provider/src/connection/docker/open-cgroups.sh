# shellcheck shell=sh
# open_cgroups prepares a container without privileges for an engine of its own. The container's
# cgroups are mounted read-only; a bind remount makes them writable, so that the engine can set
# limits for its tasks. It reports failures by `say`, which the surrounding script defines.
open_cgroups() {
  for mounted in /sys/fs/cgroup /sys/fs/cgroup/*; do
    mountpoint -q "$mounted" || continue
    mount -o remount,bind,rw "$mounted" || say "$mounted stays read-only: tasks cannot be started"
  done
  [ ! -f /sys/fs/cgroup/cgroup.controllers ] || hand_on_controllers
}

# A cgroup v2 group passes its controllers on only while no process is in it, so the processes move
# to a group of their own, as in moby's hack/dind. A concurrent `docker exec`, such as the check
# whether the node is ready, starts in the emptied group, so the move repeats until it succeeds.
# Afterwards the runtime starts such programs where the first process is.
hand_on_controllers() {
  mkdir -p /sys/fs/cgroup/machine
  tries_left=100
  until move_aside && why=$(enable_controllers 2>&1); do
    tries_left=$((tries_left - 1))
    [ "$tries_left" -gt 0 ] || { say "tasks cannot have limits: $why"; return; }
    sleep 0.1
  done
}

move_aside() {
  while read -r pid; do
    echo "$pid" > /sys/fs/cgroup/machine/cgroup.procs
  done < /sys/fs/cgroup/cgroup.procs 2>/dev/null
  return 0
}

enable_controllers() {
  sed 's/^/+/; s/ / +/g' /sys/fs/cgroup/cgroup.controllers > /sys/fs/cgroup/cgroup.subtree_control
}
