"""The configuration, commands and reports that all of Ceph's containers share."""

import base64
import json
import os
import re
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from pathlib import Path

import rados

RUN = Path("/run/ceph")
CONF = RUN / "ceph.conf"
USER = "client." + os.environ["CEPH_USER"]
FILE_SYSTEM = os.environ["CEPH_FILE_SYSTEM"]
NODE = os.environ["COVEY_NODE"]
DAEMON_OPTIONS = ["-f", "--setuser", "ceph", "--setgroup", "ceph", "--default-log-to-stderr=true"]
# The owner of Ceph's files in the official image.
OWNER = 167
# A monitor logs two lines for each question of the coordinator, and no option turns only those off.
CHATTER = re.compile(r"handle_command mon_command|log \[DBG\]|_set_new_cache_sizes")


class Refused(Exception):
    """Ceph or one of its programs has refused. The message is for people."""


FAILURES = (Refused, rados.Error, OSError, subprocess.TimeoutExpired)


def secret(name):
    return Path("/run/secrets", name).read_text().strip()


def key_in(name):
    """Covey's own secrets are hexadecimal. A key of Ceph has twelve bytes for its type, age and length, and sixteen more."""
    text = secret(name)
    if text.endswith("="):
        return text
    return base64.b64encode(struct.pack("<HQH", 1, 0, 16) + bytes.fromhex(text)[:16]).decode()


def say(text):
    print(text, flush=True)


def write(path, text, owner=None):
    """Replaces the file in one step, because other processes read it."""
    draft = Path(f"{path}.{os.getpid()}.{threading.get_ident()}")
    draft.touch(0o600)
    draft.write_text(text)
    if owner is not None:
        os.chown(draft, owner, owner)
    draft.replace(path)


def report(name, text="", code=1):
    """`said.sh NAME` prints the text and exits with the code. Without a text it succeeds."""
    write(RUN / f"said-{name}", f"{code if text else 0}\n{text}\n")


def keyring(name, key, caps=None):
    lines = [f"[{name}]", f"key = {key}", *(f'caps {kind} = "{cap}"' for kind, cap in (caps or {}).items())]
    return "\n".join(lines) + "\n"


def monitor_addresses():
    """Ceph gives up on a whole list if one name is missing from DNS."""
    for entry in os.environ["CEPH_MONITORS"].split():
        host, colon, port = entry.partition(":")
        try:
            yield socket.gethostbyname(host) + colon + port
        except OSError:
            continue


def configure(**own):
    monitors = ",".join(monitor_addresses())
    if not monitors:
        raise Refused(f"no monitor has an address in DNS: {os.environ['CEPH_MONITORS']}")
    RUN.mkdir(exist_ok=True)
    if not (RUN / "keyring").exists():
        os.chown(RUN, OWNER, OWNER)
        write(RUN / "keyring", keyring(USER, key_in("ceph-key")))
    settings = {**json.loads(os.environ["CEPH_SETTINGS"]), "mon_host": monitors, **own}
    lines = [
        "[global]",
        *(f"{key} = {value}" for key, value in settings.items()),
        f"[{USER}]",
        f"keyring = {RUN}/keyring",
    ]
    write(CONF, "\n".join(lines) + "\n", OWNER)


def run(*words, given=None, timeout=300):
    done = subprocess.run([str(word) for word in words], input=given, capture_output=True, text=True, timeout=timeout)
    if done.returncode != 0:
        raise Refused(f"{words[0]} failed: {' '.join(done.stderr.split())[-300:]}")
    return done.stdout


class Ceph:
    """A connection that begins with the first command. Each command fails after `timeout` seconds."""

    def __init__(self, timeout=10):
        self.timeout = timeout
        self.lock = threading.Lock()
        self.handle = None

    def connected(self):
        with self.lock:
            if self.handle is None:
                configure()
                limits = dict.fromkeys(["client_mount_timeout", "rados_mon_op_timeout"], str(self.timeout))
                handle = rados.Rados(conffile=str(CONF), name=USER, conf=limits)
                handle.connect()
                self.handle = handle
            return self.handle

    def ask(self, prefix, given=b"", **words):
        return self.send(self.connected().mon_command, prefix, given, words)

    def ask_manager(self, prefix, **words):
        return self.send(self.connected().mgr_command, prefix, b"", words)

    @staticmethod
    def send(call, prefix, given, words):
        return answer_of(prefix, *call(json.dumps({"prefix": prefix, "format": "json", **words}), given))

    def key_for(self, name, **caps):
        words = [word for pair in caps.items() for word in pair]
        return keyring(name, self.ask("auth get-or-create", entity=name, caps=words)[0]["key"])


def answer_of(prefix, code, output, remark):
    if code != 0:
        raise Refused(f"'{prefix}' failed: {remark or os.strerror(-code)}")
    try:
        return json.loads(output)
    except ValueError:
        return output.decode(errors="replace").strip()


def persist(work):
    """Repeats the work until it succeeds. Meanwhile its failure is the reason why the task is not ready."""
    while True:
        try:
            return work()
        except FAILURES as error:
            report("ready", str(error))
            time.sleep(1)


def need(holds, reason):
    if not holds:
        raise Refused(reason)


def get_ready(check):
    """A task stays ready after this, because an update stops those that are not without asking them."""
    threading.Thread(target=lambda: (persist(check), report("ready")), daemon=True).start()


def end_on_term(before=lambda: None):
    signal.signal(signal.SIGTERM, lambda *_: (before(), sys.stdout.flush(), os._exit(0)))


class Daemon:
    """Runs one of Ceph's programs, and starts it again when it ends."""

    def __init__(self, *words):
        self.words = [str(word) for word in (*words, *DAEMON_OPTIONS)]
        self.stopped = threading.Event()
        self.has_failed = False
        self.lock = threading.Lock()
        self.process = self.start()
        threading.Thread(target=self.keep, daemon=True).start()

    def start(self):
        return subprocess.Popen(self.words, stderr=subprocess.PIPE, text=True, errors="replace")

    def keep(self):
        while True:
            for line in self.process.stderr:
                if not CHATTER.search(line):
                    say(line.rstrip())
            code = self.process.wait()
            self.has_failed = True
            if self.stopped.wait(5):
                return
            with self.lock:
                if not self.stopped.is_set():
                    say(f"{self.words[0]} has ended with exit code {code}, and starts again")
                    self.process = self.start()

    def stop(self):
        with self.lock:
            self.stopped.set()
            self.process.terminate()
        self.process.wait()
