"""Looks at a block device, or at a file that stands for one."""

import errno
import os

# Partition tables, file systems, RAID, LVM and encryption all write within this distance from an end.
EDGE = 16 << 20
LABEL = b"bluestore block device\n"
# Ceph 19 keeps further copies of its label at these offsets.
LABEL_COPIES = [1 << 30, 10 << 30, 100 << 30, 1000 << 30]
LEAST = 1 << 30


def edges(disk):
    return [0, max(0, disk.seek(0, os.SEEK_END) - EDGE)]


def osd_uuid(path):
    """None: the disk has no label of an OSD."""
    with open(path, "rb") as disk:
        head = disk.read(len(LABEL) + 36)
    return head[len(LABEL) :].decode(errors="replace") if head.startswith(LABEL) else None


def explain_taken(path):
    """Why the disk must not be formatted. None: it is empty."""
    try:
        # A block device refuses this flag while it is mounted, or is a part of another one.
        descriptor = os.open(path, os.O_RDONLY | os.O_EXCL)
    except OSError as error:
        return "is in use" if error.errno == errno.EBUSY else f"cannot be opened ({error.strerror})"
    with os.fdopen(descriptor, "rb") as disk:
        if disk.seek(0, os.SEEK_END) < LEAST:
            return "has less than 1 GiB"
        for offset in edges(disk):
            disk.seek(offset)
            if any(disk.read(EDGE).strip(b"\0")):
                return "holds data"
    return None


def wipe(path):
    """Clears the first label last, so that a wipe that is cut short can be repeated."""
    with open(path, "r+b") as disk:
        size = disk.seek(0, os.SEEK_END)
        spans = [(offset, 4096) for offset in LABEL_COPIES if offset + 4096 <= size]
        for offset, length in [*spans, (edges(disk)[1], EDGE), (4096, EDGE - 4096), (0, 4096)]:
            disk.seek(offset)
            disk.write(bytes(length))
            disk.flush()
            os.fsync(disk.fileno())
