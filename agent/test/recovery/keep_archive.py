# Does to an archive what a member of PostgreSQL does, with the member's own code: keep_archive.py FOLDER < JSON

import hashlib
import json
import os
import shutil
import sys
import tempfile
import types

import wal
from archive import Archive


def keep(archive, told):
    limit, history = told["limit"], wal.History(told["timeline"], told["history"], told["segmentBytes"])
    os.makedirs(archive.folder, exist_ok=True)
    archive.note_stored(told.get("stored"), limit)
    for segment in told["segments"]:
        with tempfile.TemporaryDirectory() as folder:
            path = f"{folder}/{history.segment(segment['number'])}"
            with open(path, "wb") as file:
                noise = hashlib.shake_128(segment["text"].encode()).digest(segment["bytes"])
                file.write(segment["text"].encode() + b"\n" + noise)
            archive.follow(history)
            archive.prune(limit)
            archive.store(path, segment.get("end"), limit)
    if mark := told.get("mark"):
        first = history.unbroken_from(mark["last"], archive.sizes())
        archive.describe(wal.Manifest(mark["line"], first, mark["last"], mark["until"]), history)


told = json.load(sys.stdin)
shutil.disk_usage = lambda _: types.SimpleNamespace(free=told["free"])
os.fsync = lambda _: None
keep(Archive(sys.argv[1]), told)
