"""Starts a supervisor. Its first port is its own, and each further one is the slot of a worker."""

import os

import java

own_port, *slots = map(int, os.environ["PORTS"].split(","))
java.configure(
    {
        "storm.local.hostname": os.environ["HOST"],
        "storm.local.dir": "/tmp/storm",
        "supervisor.thrift.port": own_port,
        "supervisor.slots.ports": slots,
        "worker.childopts": [f"-Xmx{os.environ['WORKER_HEAP_MIB']}m", "-XX:+ExitOnOutOfMemoryError", *java.OPTIONS],
    }
)
java.become(java.daemon_command("supervisor", "org.apache.storm.daemon.supervisor.Supervisor"))
