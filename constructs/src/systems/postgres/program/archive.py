# A folder of compressed segments, with a manifest that says which of them a backup can rely on.
#
# As a program, this is PostgreSQL's archive_command: archive.py SEGMENT LIMIT_MIB

import contextlib
import fcntl
import gzip
import json
import os
import shutil
import sys
import zlib

import data
import wal

CHUNK = 1 << 20
# Reading a damaged file raises one of these.
DAMAGE = (OSError, EOFError, zlib.error)


class Archive:
    def __init__(self, folder=data.ARCHIVE):
        self.folder = folder

    def path_of(self, name):
        return f"{self.folder}/{name}.gz"

    def sizes(self):
        files = (one for one in os.scandir(self.folder) if one.name.endswith(".gz"))
        return {one.name.removesuffix(".gz"): one.stat().st_size for one in files}

    def manifest(self):
        try:
            with open(self.folder + "/manifest") as file:
                return wal.Manifest.parse(file.read())
        except FileNotFoundError:
            return None

    def history(self):
        with open(self.folder + "/history.json") as file:
            return wal.History(**json.load(file))

    @contextlib.contextmanager
    def locked(self):
        # PostgreSQL's archiver and a backup's check both write the manifest.
        os.makedirs(self.folder, exist_ok=True)
        folder = os.open(self.folder, os.O_RDONLY)
        try:
            fcntl.flock(folder, fcntl.LOCK_EX)
            yield
            os.fsync(folder)
        finally:
            os.close(folder)

    def describe(self, manifest, history):
        data.write_whole(self.folder + "/history.json", json.dumps(history._asdict()))
        data.write_whole(self.folder + "/manifest", manifest.text())

    def drop_manifest(self):
        with contextlib.suppress(FileNotFoundError):
            os.remove(self.folder + "/manifest")

    def prune(self, limit):
        sizes = self.sizes()
        # The database needs the room more, so the archive takes at most half of what it leaves.
        room = min(limit, (sum(sizes.values()) + shutil.disk_usage(self.folder).free) // 2)
        manifest = self.manifest()
        history = manifest and self.history()
        names = wal.surplus(sizes, room, manifest and history.segment(manifest.last))
        # A snapshot may come at any moment, and its manifest must be true.
        if names and manifest:
            self.describe(manifest.without(names, history), history)
        for name in names:
            os.remove(self.path_of(name))

    def add(self, path):
        # It replaces a file of the same name: PostgreSQL repeats the command after a crash.
        draft = self.folder + "/segment.new"
        with open(path, "rb") as segment, open(draft, "wb") as file:
            # Level 1 needs a third of the processor time of gzip's default.
            with gzip.GzipFile("", "wb", 1, file, mtime=0) as packed:
                shutil.copyfileobj(segment, packed, CHUNK)
            file.flush()
            os.fsync(file.fileno())
        os.rename(draft, self.path_of(os.path.basename(path)))

    def unpack(self, name, target):
        # Returns the segment's size. Raises one of DAMAGE.
        with gzip.open(self.path_of(name)) as packed, open(target, "wb") as file:
            shutil.copyfileobj(packed, file, CHUNK)
            return packed.tell()


def endangers_volume(path):
    # PostgreSQL keeps each segment until it is archived, so an archiver that falls behind fills the volume.
    folder = os.path.dirname(path)
    waiting = sum(name.endswith(".ready") for name in os.listdir(folder + "/archive_status"))
    return (waiting + 1) * os.path.getsize(path) > shutil.disk_usage(folder).free


def main(path, limit_mib):
    name = os.path.basename(path)
    # A replay needs no .partial or .backup file, and the manifest brings the timeline's history.
    if not wal.SEGMENT.fullmatch(name):
        return
    archive = Archive()
    with archive.locked():
        archive.prune(int(limit_mib) << 20)
        if endangers_volume(path):
            data.say(f"segment {name} is not archived, because the volume is nearly full: raise 'size'")
        else:
            archive.add(path)


if __name__ == "__main__":
    main(*sys.argv[1:])
