"""Prints each topology's state, workers and last errors."""

import sys

import nimbus
from state import observe

try:
    leader = nimbus.leader()
    supervisors = leader.call("getClusterInfo")[1]
    used, slots = (sum(one[field] for one in supervisors) for field in (4, 3))
    print(f"the nimbus {leader.host} leads; {len(supervisors)} supervisors, {used} of {slots} slots used")
    for topology in leader.topologies():
        print(*observe(leader, topology).lines(), sep="\n")
except OSError as error:
    sys.exit(str(error))
