# Switches all members to data of another major version: for an upgrade, and for its undo.
#
# One record in Consul leads through it. `pausing`: the replicas stop, and then the primary. `converting`: the holder
# makes the new data beside the old. `done` or `failed`: one write decides, so a crash leaves either version whole.
# The new data is another database to Patroni, so `done` names a new scope. The other members then copy it.

import contextlib
import json
import os
import secrets
import shutil
import subprocess
import sys
import tempfile
import time

import data
from store import Store

KEY = "covey/switch"
STOPPED = "covey/stopped/"
# The data has a copy of the last record, because Consul may lose its keys.
NOTE = "covey-switch.json"
# Any member calls a switch off whose record has not changed for this long.
SILENT_S = 60
BEAT_EVERY_S = 2


def is_under_way(record):
    return record.get("state") in ("pausing", "converting")


def noted():
    try:
        with open(f"{data.DATA}/{NOTE}") as file:
            return json.load(file)
    except (FileNotFoundError, ValueError):
        return {}


def new_record(base, **more):
    return {"base": base, "scope": f"{base}-{secrets.token_hex(4)}", **more}


def follow(consul, first):
    # Returns the store of the present data, and the switch that has led there. That is empty if none has.
    last = noted() if noted().get("base") == first.scope else {}
    store = Store(consul, last["scope"]) if last else first
    while (record := store.read().json(KEY)).get("state") == "done":
        last, store = record, Store(consul, record["scope"])
    return store, last


def system_of(folder):
    has_data = os.path.exists(folder + "/global/pg_control")
    return data.control(folder)["Database system identifier"] if has_data else None


def put_in_place(last, name):
    # Each step may be repeated.
    if last.get("holder") != name or system_of(folder := data.folder_of(last["version"])) != last["system"]:
        return
    data.write_whole(f"{folder}/{NOTE}", json.dumps(last))
    # The new log has the same names as the old one.
    data.drop_archive()
    if os.path.exists(data.DATA):
        shutil.rmtree(data.folder_of(last["former"]), ignore_errors=True)
        os.rename(data.DATA, data.folder_of(last["former"]))
    os.rename(folder, data.DATA)


def is_left_behind(last):
    return bool(last) and system_of(data.DATA) != last["system"]


def may_stop(record, keys, name):
    # A replica that runs on would take over from the primary.
    return keys.leader != name or not running(record, keys) - {name}


def running(record, keys):
    return {one for one in record["members"] if keys.json(STOPPED + one).get("scope") != record["scope"]}


class Party:
    # One member's part in a switch. Each method raises OSError if Consul does not answer.

    def __init__(self, name):
        self.name = name
        self.seen = (None, 0)

    def under_way(self, store, keys):
        # Returns the record of a switch that goes on, or None.
        record = keys.json(KEY)
        if not is_under_way(record):
            return None
        index, since = self.seen
        if keys.index(KEY) != index:
            self.seen = (keys.index(KEY), time.monotonic())
        elif time.monotonic() - since > SILENT_S:
            silent = sorted(running(record, keys)) or [record["holder"]]
            store.write(KEY, {**record, "state": "failed", "why": f"{', '.join(silent)} did not go on"}, keys)
        return record

    def stand_by(self, store, keys, record):
        # This member's server has stopped.
        store.write(STOPPED + self.name, {"scope": record["scope"]}, keys)
        if record["holder"] != self.name or running(record, keys) - {self.name}:
            return
        if record["state"] == "converting":
            self.end(store, record, f"{self.name} was interrupted")
        elif store.write(KEY, {**record, "state": "converting"}, keys):
            is_undo = int(record["version"]) < int(record["former"])
            self.end(store, record, None if is_undo else self.convert(store, record))

    def convert(self, store, record):
        # Returns why it has failed, or None. It is never killed, because its servers would outlive it.
        data.say(f"converting the data to PostgreSQL {record['version']}")
        with tempfile.TemporaryFile("w+") as errors:
            process = subprocess.Popen([sys.executable, "-B", "/program/convert.py", record["version"]], stderr=errors)
            while process.poll() is None:
                with contextlib.suppress(OSError):
                    self.change(store, record, beat=time.time())
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(BEAT_EVERY_S)
            if data.server_runs():
                sys.exit("covey: the conversion has left a server behind, so the member starts again")
            errors.seek(0)
            return (errors.read()[-3000:].strip() or "the conversion was killed") if process.returncode else None

    def end(self, store, record, why):
        folder = data.folder_of(record["version"])
        system = None if why else system_of(folder)
        failed = {"state": "failed", "why": why or "its data is gone"}
        outcome = {"state": "done", "system": system} if system else failed
        if not (self.change(store, record, **outcome) and system) and int(record["version"]) > int(record["former"]):
            shutil.rmtree(folder, ignore_errors=True)

    def change(self, store, record, **changes):
        # Returns False if another member has called the switch off.
        keys = store.read()
        now = keys.json(KEY)
        return is_under_way(now) and now["scope"] == record["scope"] and store.write(KEY, {**now, **changes}, keys)
