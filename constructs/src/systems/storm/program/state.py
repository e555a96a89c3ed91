"""Describes how a topology is doing, for people, for readiness and for the standing problems."""

import time
from collections import namedtuple

from nimbus import LAST_ERROR_ONLY

# A worker that crashes at its start is launched again and again, but never gets this old.
STEADY_SECONDS = 10
# Storm keeps a component's last error for ever, so only a recent one is a problem.
ERRORS_COUNT_SECONDS = 300

Worker = namedtuple("Worker", "address uptime components")
Error = namedtuple("Error", "component at address text")


class State(namedtuple("State", "topology wanted workers errors acked failed")):
    @property
    def running(self):
        return sum(worker.uptime >= STEADY_SECONDS for worker in self.workers)

    @property
    def is_whole(self):
        return self.running >= self.wanted

    def troubles(self, now):
        """The texts hold no times, so that a problem stays the same from one check to the next."""
        found = []
        if self.topology.status != "ACTIVE":
            found.append(f"is {self.topology.status}")
        if not self.is_whole:
            slots = f", and has slots for {len(self.workers)}" if len(self.workers) < self.wanted else ""
            found.append(f"runs {self.running} of {self.wanted} workers{slots}")
        recent = (one for one in self.errors if now - one.at < ERRORS_COUNT_SECONDS)
        found += [f"reports an error in '{one.component}': {one.text}" for one in recent]
        return [f"the topology '{self.topology.name}' {text}" for text in found]

    def lines(self):
        name, status, uptime = self.topology.name, self.topology.status, self.topology.uptime
        yield f"{name}: {status}, {self.running} of {self.wanted} workers, submitted {uptime} s ago as {self.topology.id}"
        for one in self.workers:
            yield f"  worker {one.address}, up {one.uptime} s: {', '.join(one.components)}"
        for one in self.errors:
            at = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(one.at))
            yield f"  last error of {one.component}, {at} on {one.address}: {one.text}"


def observe(nimbus, topology):
    info = nimbus.call("getTopologyInfoWithOpts", topology.id, LAST_ERROR_ONLY)
    return state_of(topology, int(nimbus.settings_of(topology)["topology.workers"]), info)


def state_of(topology, asked_workers, info):
    executors = info[4]
    by_address = {}
    for one in executors:
        by_address.setdefault(f"{one[3]}:{one[4]}", []).append(one)
    workers = [
        Worker(address, min(one[5] for one in some), sorted({one[2] for one in some}))
        for address, some in sorted(by_address.items())
    ]
    errors = [
        Error(component, one[2], f"{one.get(3)}:{one.get(4)}", gist(one[1]))
        for component, some in sorted(info[6], key=lambda pair: pair[0])
        for one in some
    ]
    spouts = [one[7][3][2] for one in executors if 2 in one.get(7, {}).get(3, {})]
    acked, failed = (sum(total(spout[field]) for spout in spouts) for field in (1, 2))
    # Storm starts no worker that would have no executor.
    return State(topology, min(asked_workers, len(executors) or asked_workers), workers, errors, acked, failed)


def total(windows):
    return sum(count for _, count in dict(windows).get(":all-time", []))


def gist(trace):
    """Returns the innermost cause of a stack trace."""
    lines = trace.strip().splitlines() or [""]
    causes = [line.removeprefix("Caused by: ") for line in lines if line.startswith("Caused by: ")]
    text = (causes or lines[:1])[-1]
    return text if len(text) <= 300 else f"{text[:300]}... (cut)"
