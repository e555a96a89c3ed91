# A folder of compressed segments. Its manifest says which of them a backup can rely on, and its tail which
# of them continue the last backup that is stored.

import contextlib
import fcntl
import gzip
import json
import os
import shutil
import zlib

import data
import wal

CHUNK = 1 << 20
# Reading a damaged file raises one of these.
DAMAGE = (OSError, EOFError, zlib.error)
# The rest of the limit is for the newest segments, with which the next backup begins.
TAIL_SHARE = 0.75


class Archive:
    def __init__(self, folder=data.ARCHIVE):
        self.folder = folder

    def path_of(self, name):
        return f"{self.folder}/{name}.gz"

    def sizes(self):
        files = (one for one in os.scandir(self.folder) if one.name.endswith(".gz"))
        return {one.name.removesuffix(".gz"): one.stat().st_size for one in files}

    def read(self, name):
        try:
            with open(f"{self.folder}/{name}") as file:
                return file.read()
        except FileNotFoundError:
            return None

    def write(self, name, text):
        # None deletes the file.
        if text is None:
            with contextlib.suppress(FileNotFoundError):
                os.remove(f"{self.folder}/{name}")
        elif text != self.read(name):
            data.write_whole(f"{self.folder}/{name}", text)

    def manifest(self):
        text = self.read("manifest")
        return text and wal.Manifest.parse(text)

    def history(self):
        with open(self.folder + "/history.json") as file:
            return wal.History(**json.load(file))

    def ends(self):
        # By the name of a segment: the time of its last commit or abort, if it has one.
        return json.loads(self.read("ends.json") or "{}")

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

    def follow(self, history):
        self.write("history.json", json.dumps(history._asdict()))

    def describe(self, manifest, history):
        self.follow(history)
        self.write("manifest", manifest.text())

    def note_stored(self, stored, limit):
        # `stored`: the manifest of the last backup that is stored, as text. None: there is none.
        if self.read("stored") != stored:
            with self.locked():
                self.write("tail", None)
                self.write("stored", stored)
                self.renew_tail(limit)

    def renew_tail(self, limit):
        # Returns the names of the tail's segments.
        stored = self.read("stored")
        if not (stored and self.read("history.json")):
            return []
        line, _, last, _ = wal.Manifest.parse(stored)
        names = wal.awaiting_backup(last, self.sizes(), limit * TAIL_SHARE, self.history())
        until = max(filter(None, map(self.ends().get, names)), key=float, default=None)
        self.write("tail", until and wal.Manifest(line, last + 1, last + len(names), until).text())
        return names

    def store(self, path, end, limit):
        # `end`: see `ends`.
        name = os.path.basename(path)
        self.add(path)
        sizes = self.sizes()
        ends = {one: time for one, time in {**self.ends(), name: end}.items() if time and one in sizes}
        self.write("ends.json", json.dumps(ends))
        self.renew_tail(limit)

    def room(self, limit):
        # The database needs the room more, so the archive takes at most half of what it leaves.
        return min(limit, (sum(self.sizes().values()) + shutil.disk_usage(self.folder).free) // 2)

    def prune(self, limit):
        sizes, room = self.sizes(), self.room(limit)
        manifest = self.manifest()
        history = manifest and self.history()
        # The tail stays even then. It has the time before the mistake whose log fills the archive.
        spared = [*self.renew_tail(limit), manifest and history.segment(manifest.last)]
        names = wal.surplus(sizes, room, spared)
        # A snapshot may come at any moment, and its manifest must be true.
        if names and manifest:
            self.describe(manifest.without(names, history), history)
        for name in names:
            os.remove(self.path_of(name))

    @contextlib.contextmanager
    def writing(self, name):
        # It replaces a file of the same name: PostgreSQL repeats the command after a crash.
        draft = self.folder + "/segment.new"
        with open(draft, "wb") as file:
            yield file
            file.flush()
            os.fsync(file.fileno())
        os.rename(draft, self.path_of(name))

    def add(self, path):
        with open(path, "rb") as segment, self.writing(os.path.basename(path)) as file:
            # Level 1 needs a third of the processor time of gzip's default.
            with gzip.GzipFile("", "wb", 1, file, mtime=0) as packed:
                shutil.copyfileobj(segment, packed, CHUNK)

    def unpack(self, name, target):
        # Returns the segment's size. Raises one of DAMAGE.
        with gzip.open(self.path_of(name)) as packed, open(target, "wb") as file:
            shutil.copyfileobj(packed, file, CHUNK)
            return packed.tell()
