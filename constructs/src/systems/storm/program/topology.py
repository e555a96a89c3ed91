"""Keeps one declared topology submitted: topology.py ARGUMENT... Its own end does nothing to the topology."""

import hashlib
import json
import os
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import java
import nimbus
from gate import Foreign, Gate, check_replaceable
from nimbus import say
from state import observe

NAME, JAR, MAIN_CLASS = (os.environ[f"TOPOLOGY_{part}"] for part in ("NAME", "JAR", "MAIN_CLASS"))
ARGUMENTS = sys.argv[1:]
SETTINGS = json.loads(os.environ["TOPOLOGY_SETTINGS"])
READY = java.CONF / "ready"

MAIN_SECONDS = 240
AFTER_SUBMISSION_SECONDS = 15
# A topology has failed to start if it lacks workers this long after its submission.
START_SECONDS = 120
START_SECONDS_WITH_ERRORS = 45
# Between the old version's end and its own submission, a newer instance needs far less time than this.
MISSING_SECONDS = 15


def version():
    """Digests all that the main class builds the topology from. Another image with the same jar changes nothing."""
    inputs = json.loads(os.environ["TOPOLOGY_INPUTS"])
    # Nimbus copies the cluster's defaults into each topology that it takes.
    defaults = {key: value for key, value in json.loads(os.environ["STORM_SETTINGS"]).items() if "topology." in key}
    variables = {name: os.environ[name] for name in inputs["env"]}
    texts = [MAIN_CLASS, ARGUMENTS, SETTINGS, defaults, variables, inputs["revision"]]
    digest = hashlib.sha256(json.dumps(texts, sort_keys=True).encode())
    for top in map(Path, [JAR, *sorted(set(inputs["paths"]) - {JAR})]):
        for path in sorted(one for one in [top, *top.rglob("*")] if one.is_file()):
            with path.open("rb") as file:
                while part := file.read(1 << 20):
                    digest.update(part)
    return nimbus.MARK + digest.hexdigest()[:16]


def run_main(words, gate):
    """Returns how the main class has ended. One that stays after its submission is stopped."""
    deadline = time.monotonic() + MAIN_SECONDS
    with subprocess.Popen(words) as main:
        while main.poll() is None:
            if gate.has_submitted:
                deadline = min(deadline, time.monotonic() + AFTER_SUBMISSION_SECONDS)
            if time.monotonic() > deadline:
                main.kill()
                return f"did not end within {MAIN_SECONDS} s"
            time.sleep(0.2)
    return f"ended with exit code {main.returncode}"


def submit(leader, own, may_replace):
    folder = java.CONF / "gate"
    folder.mkdir(exist_ok=True)
    with Gate(leader, NAME, {**SETTINGS, "topology.version": own}, may_replace) as gate:
        host, port = gate.server_address
        java.write_settings(folder, {**SETTINGS, "nimbus.seeds": [host], "nimbus.thrift.port": port})
        class_path = [f"{java.HOME}/lib-worker/*", f"{java.HOME}/extlib/*", folder, JAR]
        options = ["-XX:MaxRAMPercentage=50", f"-Dstorm.jar={JAR}"]
        threading.Thread(target=gate.serve_forever, daemon=True).start()
        end = run_main([*java.command(MAIN_CLASS, class_path, options), *ARGUMENTS], gate)
        gate.shutdown()
    if gate.failure:
        raise gate.failure
    if not gate.has_submitted:
        sys.exit(f"the main class {MAIN_CLASS} {end}, and has submitted no topology")


def await_workers(leader, topology, waited):
    state = observe(leader, topology)
    if state.is_whole and leader.copies_of(topology) >= len(leader.nimbus_hosts()):
        READY.touch()
        say("\n".join(state.lines()))
    elif waited > 5 and topology.uptime > (START_SECONDS_WITH_ERRORS if state.errors else START_SECONDS):
        causes = state.troubles(time.time()) or [f"not all nimbuses have the code of {topology.id}"]
        sys.exit("\n".join([*causes, f"'covey logs {os.environ['STORM_NAME']}-supervisor' has the workers' logs"]))


def keep(own):
    # An instance replaces another version only before its own has run. So the old and the new
    # instance of an update never take turns, and the instance of a rollback brings the old one back.
    may_replace = True
    started = seen = time.monotonic()
    complaint = None
    while True:
        try:
            leader = nimbus.leader()
            topology = leader.topology(NAME)
            if topology and topology.status == "KILLED":
                seen = time.monotonic()
            elif topology and topology.version == own:
                may_replace, seen = False, time.monotonic()
                if not READY.exists():
                    await_workers(leader, topology, seen - started)
            elif topology or may_replace or time.monotonic() - seen > MISSING_SECONDS:
                if topology:
                    check_replaceable(topology, may_replace)
                submit(leader, own, may_replace)
            complaint = None
        except OSError as error:
            if str(error) != complaint:
                say(complaint := str(error))
        time.sleep(3 if READY.exists() else 1)


class Readiness(BaseHTTPRequestHandler):
    timeout = 30

    def do_GET(self):
        self.send_response(200 if READY.exists() else 503)
        self.end_headers()

    def log_message(self, *_):
        pass


if not Path(JAR).is_file():
    sys.exit(f"the container has no jar at {JAR}; bring it by artifacts, an image or a volume")
java.configure({})
threading.Thread(target=ThreadingHTTPServer(("", 8080), Readiness).serve_forever, daemon=True).start()
try:
    keep(version())
except Foreign as error:
    sys.exit(str(error))
