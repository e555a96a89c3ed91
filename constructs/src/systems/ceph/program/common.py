"""The configuration, commands and reports that all of Ceph's containers share."""

import contextlib
import functools
import json
import os
import re
import resource
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

import keys
import rados
from keys import NEW, OLD, keyring

RUN = Path("/run/ceph")
CONF = RUN / "ceph.conf"
KEYRING = RUN / "keyring"
FILE_SYSTEM = os.environ["CEPH_FILE_SYSTEM"]
NODE = os.environ["COVEY_NODE"]
DAEMON_OPTIONS = ["-f", "--setuser", "ceph", "--setgroup", "ceph", "--default-log-to-stderr=true"]
# The owner of Ceph's files in the official image.
OWNER = 167
# A monitor logs two lines for each question of the coordinator, and no option turns only those off.
CHATTER = re.compile(r"handle_command mon_command|log \[DBG\]|_set_new_cache_sizes")
# Ceph's own units ask for this many. A daemon aborts at its limit, and Docker 29 gives it 1,024.
OPEN_FILES = 1 << 20


class Refused(Exception):
    """Ceph or one of its programs has refused. The message is for people."""


FAILURES = (Refused, rados.Error, OSError, subprocess.TimeoutExpired)


def secret(name):
    return Path("/run/secrets", name).read_text().strip()


@functools.cache
def newest_type():
    """The newest type of key that this image's programs know."""
    return keys.type_of(run("ceph-authtool", "--gen-print-key").strip()) or NEW


def logins():
    """Each user and key that may open the Ceph, the newest first."""
    user, text = os.environ["CEPH_USER"], secret("ceph-key")
    if text.endswith("="):
        is_readable = keys.type_of(text) == OLD or newest_type() == NEW
        need(is_readable, "its image is too old for a key of type aes256k: set 'image' to Ceph 20.2.5 or later")
        return [(f"client.{user}", text)]
    return [(keys.user_for(user, kind), keys.derive(text, kind)) for kind in dict.fromkeys([newest_type(), OLD])]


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
    os.chown(RUN, OWNER, OWNER)
    settings = {**json.loads(os.environ["CEPH_SETTINGS"]), "mon_host": monitors, **own}
    lines = [
        "[global]",
        *(f"{key} = {value}" for key, value in settings.items()),
        "[client]",
        f"keyring = {KEYRING}",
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
        self.handle = self.user = self.key = None

    def connected(self):
        with self.lock:
            if self.handle is None:
                configure()
                self.log_in(logins())
            return self.handle

    def log_in(self, candidates):
        """A wrong key ends in a time-out instead of a refusal while a monitor is dead, so any error tries the next."""
        newest = candidates[0]
        has_worked = KEYRING.exists() and newest[1] in KEYRING.read_text()
        try:
            self.open(*newest)
        except rados.Error:
            if has_worked or len(candidates) == 1:
                raise
            self.open(*candidates[1])

    def open(self, user, key):
        """Ceph's own commands in this container then use the same key."""
        path = RUN / f"keyring-{keys.type_of(key)}"
        write(path, keyring(user, key))
        limits = dict.fromkeys(["client_mount_timeout", "rados_mon_op_timeout"], str(self.timeout))
        # The agent reads a command's output, in which a refused key must not appear.
        quiet = {"keyring": str(path), "log_to_stderr": "false", "err_to_stderr": "false"}
        handle = rados.Rados(conffile=str(CONF), name=user, conf={**limits, **quiet})
        handle.connect()
        write(KEYRING, keyring(user, key))
        self.handle, self.user, self.key = handle, user, key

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


def try_for(seconds, work):
    """For a last step that needs a quorum, which may be gone. Returns after `seconds` at the latest."""

    def quietly():
        with contextlib.suppress(*FAILURES):
            work()

    thread = threading.Thread(target=quietly, daemon=True)
    thread.start()
    thread.join(seconds)


def end_on_term(before=lambda: None, after_seconds=0):
    """The main thread goes on during `after_seconds`."""

    def end(*_):
        before()
        sys.stdout.flush()
        os._exit(0)

    signal.signal(signal.SIGTERM, (lambda *_: threading.Timer(after_seconds, end).start()) if after_seconds else end)


def allow_open_files():
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (max(soft, min(hard, OPEN_FILES)), hard))


class Daemon:
    """Runs one of Ceph's programs, and starts it again when it ends."""

    def __init__(self, *words):
        self.words = [str(word) for word in (*words, *DAEMON_OPTIONS)]
        self.stopped = threading.Event()
        self.has_failed = False
        self.lock = threading.Lock()
        allow_open_files()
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
