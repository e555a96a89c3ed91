"""Keeps one mount of the file system, and ends when that has failed."""

import ctypes
import json
import os
import signal
import subprocess
import threading
import time
from pathlib import Path

import kernel
from common import FILE_SYSTEM, Ceph, Refused, allow_open_files, monitor_addresses, need, run, say, write
from sessions import Sessions, client_of

POINT = "/mnt/copy/mounted"
STATE = Path("/mnt/copy/state.json")
MEBIBYTE = 1 << 20
NO_DEVICES = 4


def mount_by_kernel(path, ceph):
    """The program `mount` would need the key on its command line, or in a keyring that Docker forbids."""
    if not kernel.may_mount(os.environ.get("CEPH_MOUNT"), os.uname().release, ceph.key):
        return False
    source, more = kernel.source_and_options(list(monitor_addresses()), path)
    login = [f"name={ceph.user.removeprefix('client.')}", f"secret={ceph.key}"]
    options = ",".join([*login, f"mds_namespace={FILE_SYSTEM}", *more])
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.mount(source.encode(), POINT.encode(), b"ceph", ctypes.c_ulong(NO_DEVICES), options.encode()) == 0:
        return True
    say(f"the kernel does not mount it ({os.strerror(ctypes.get_errno())}), so ceph-fuse does")
    return False


def mount_by_fuse(path, user):
    allow_open_files()
    # ceph-fuse cannot see the groups of a process in another container, so the kernel checks permissions.
    options = ["--fuse-default-permissions=true", "--client-permissions=false"]
    # Otherwise it looks for those groups at each operation, and logs that it has failed.
    options += ["--fuse-set-user-groups=false", "--default-log-to-stderr=true"]
    words = ["ceph-fuse", "-f", "--client-fs", FILE_SYSTEM, "-r", path, *options, POINT]
    return subprocess.Popen(words, env={**os.environ, "CEPH_ARGS": f"--name {user}"})


def attribute(name):
    return os.getxattr(POINT, f"ceph.{name}").decode()


def keep(path):
    ceph = Ceph(timeout=30)
    sessions = Sessions(ceph)
    fuse = None if mount_by_kernel(path, ceph) else mount_by_fuse(path, ceph.user)
    while not os.path.ismount(POINT):
        need(fuse.poll() is None, f"ceph-fuse cannot mount {path}: it is missing, or the key may not read it")
        time.sleep(0.02)
    client = client_of(sessions.where("id=" + attribute("client_id").removeprefix("client"))[0])
    threading.Thread(target=sessions.close, daemon=True).start()
    ending = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ending.set())
    try:
        while not ending.is_set():
            # The server answers these, so they fail once the mount is locked out.
            used, size = (int(attribute(name)) // MEBIBYTE for name in ("dir.rbytes", "quota.max_bytes"))
            tell({"client": client, "usedMiB": used, "sizeMiB": size})
            ending.wait(3)
        attribute("dir.rbytes")
    except OSError as error:
        raise Refused(f"the mount has failed: {error.strerror}") from error
    run("umount", POINT, timeout=None)
    need(not fuse or fuse.wait() == 0, "ceph-fuse has failed while it wrote its last data")


def tell(state):
    """A full disk on the node must not end a mount that works."""
    try:
        write(STATE, json.dumps(state))
    except OSError:
        need(STATE.exists(), "the node's disk takes no file")
