"""Looks at a block device, or at a file that stands for one."""

import errno
import os
import re

# Partition tables, file systems, RAID, LVM and encryption all write within this distance from an end.
EDGE = 16 << 20
LABEL = b"bluestore block device\n"
# Ceph 19 keeps further copies of its label at these offsets.
LABEL_COPIES = [1 << 30, 10 << 30, 100 << 30, 1000 << 30]
LEAST = 1 << 30
# Reading a whole disk takes hours, so its middle is sampled.
SAMPLES, SAMPLE = 1024, 64 << 10
# Begins a disk that Covey has cleared, and whose middle therefore has only data that Ceph gave up.
CLEARED = b"cleared by Covey\n"
IN_USE = "is in use"


def edges(disk):
    return [0, max(0, disk.seek(0, os.SEEK_END) - EDGE)]


def osd_uuid(path):
    """None: the disk has no label of an OSD."""
    with open(path, "rb") as disk:
        head = disk.read(len(LABEL) + 36)
    return head[len(LABEL) :].decode(errors="replace") if head.startswith(LABEL) else None


def may_change(path):
    """The kernel numbers its devices anew at each boot. Links, as those in /dev/disk/by-id, follow the disk."""
    return re.fullmatch(r"/dev/[^/]+", str(path)) is not None


def is_cleared(path):
    with open(path, "rb") as disk:
        return disk.read(len(CLEARED)) == CLEARED


def explain_refusal(path, taken, is_missed):
    """Says what to do, or None if the disk may be formatted. `is_missed`: none of the node's disks has one of its OSDs."""
    rename = "name the disk by /dev/disk/by-id"
    if may_change(path) and is_missed and (taken or not is_cleared(path)):
        doubt = f"{taken or 'is empty'} while an OSD of this node is missing, so it is not formatted"
        replace = "" if taken else ", or clear it as docs/systems/ceph.md says if it replaces a lost disk"
        return f"{doubt}; its name may have passed to another disk at a reboot: {rename}{replace}"
    if not taken:
        return None
    if taken == IN_USE or taken.startswith(("has", "cannot")):
        return f"{taken}, so it is not formatted; name another disk"
    clear = f"{rename} to be sure which it is" if may_change(path) else "clear it as docs/systems/ceph.md says"
    return f"{taken}, so it is not formatted; name an empty disk, or {clear}"


def explain_taken(path):
    """Why the disk must not be formatted. None: it is empty."""
    try:
        # A block device refuses this flag while it is mounted, or is a part of another one.
        descriptor = os.open(path, os.O_RDONLY | os.O_EXCL)
    except OSError as error:
        return IN_USE if error.errno == errno.EBUSY else f"cannot be opened ({error.strerror})"
    with os.fdopen(descriptor, "rb") as disk:
        size = disk.seek(0, os.SEEK_END)
        if size < LEAST:
            return "has less than 1 GiB"
        spans = [(offset, EDGE) for offset in edges(disk)]
        if os.pread(descriptor, len(CLEARED), 0) == CLEARED:
            spans[0] = (len(CLEARED), EDGE - len(CLEARED))
        else:
            spans += [(size // SAMPLES * number, SAMPLE) for number in range(SAMPLES)]
        for offset, length in spans:
            disk.seek(offset)
            if disk.read(length).strip(b"\0"):
                return "holds data"
    return None


def wipe(path):
    """Clears the first label last, so that a wipe that is cut short can be repeated."""
    with os.fdopen(os.open(path, os.O_RDWR | os.O_EXCL), "r+b") as disk:
        size = disk.seek(0, os.SEEK_END)
        spans = [(offset, 4096) for offset in LABEL_COPIES if offset + 4096 <= size]
        for offset, length in [*spans, (edges(disk)[1], EDGE), (4096, EDGE - 4096), (0, 4096)]:
            disk.seek(offset)
            disk.write((CLEARED if offset == 0 else b"").ljust(length, b"\0"))
            disk.flush()
            os.fsync(disk.fileno())
