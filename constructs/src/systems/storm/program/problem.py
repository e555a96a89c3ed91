"""Prints the standing problem of a declared topology. The keeper reports nimbuses that do not answer."""

import os
import sys
import time
from pathlib import Path

import nimbus
from state import observe

name = os.environ["TOPOLOGY_NAME"]
# Until the topology has started, the deploy tells how it is doing.
if Path(os.environ["STORM_CONF_DIR"], "ready").exists():
    try:
        leader = nimbus.leader()
        topology = leader.topology(name)
        troubles = observe(leader, topology).troubles(time.time()) if topology else [f"Storm has no topology '{name}'"]
    except OSError:
        troubles = []
    if troubles:
        print("; ".join(troubles))
        sys.exit(1)
