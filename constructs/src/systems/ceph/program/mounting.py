"""Keeps one mount of the file system, and ends when that has failed."""

import ctypes
import json
import os
import re
import signal
import subprocess
import threading
import time
from pathlib import Path

from common import FILE_SYSTEM, Ceph, Refused, configure, key_in, monitor_addresses, need, run, say, write
from sessions import Sessions, client_of

POINT = "/mnt/copy/mounted"
STATE = Path("/mnt/copy/state.json")
MEBIBYTE = 1 << 20
# Older kernels do not enforce every quota.
LEAST_KERNEL = [5, 4]
NO_DEVICES = 4


def mount_by_kernel(path):
    """The program `mount` would need the key on its command line, or in a keyring that Docker forbids."""
    if [int(one) for one in re.findall(r"\d+", os.uname().release)[:2]] < LEAST_KERNEL:
        return False
    source = f"{','.join(monitor_addresses())}:{path}"
    options = f"name={os.environ['CEPH_USER']},secret={key_in('ceph-key')},mds_namespace={FILE_SYSTEM}"
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.mount(source.encode(), POINT.encode(), b"ceph", ctypes.c_ulong(NO_DEVICES), options.encode()) == 0:
        return True
    say(f"the kernel does not mount it ({os.strerror(ctypes.get_errno())}), so ceph-fuse does")
    return False


def mount_by_fuse(path):
    # ceph-fuse cannot see the groups of a process in another container, so the kernel checks permissions.
    options = ["--fuse-default-permissions=true", "--client-permissions=false", "--default-log-to-stderr=true"]
    return subprocess.Popen(["ceph-fuse", "-f", "--client-fs", FILE_SYSTEM, "-r", path, *options, POINT])


def attribute(name):
    return os.getxattr(POINT, f"ceph.{name}").decode()


def keep(path):
    configure()
    fuse = None if os.environ["CEPH_MOUNT"] == "auto" and mount_by_kernel(path) else mount_by_fuse(path)
    sessions = Sessions(Ceph(timeout=30))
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
