"""Copies a jar, and changes the last letter of a name in all of its classes, as another Spark might."""

import sys
from zipfile import ZipFile

source, target, name = sys.argv[1:]
with ZipFile(source) as old, ZipFile(target, "w") as new:
    for entry in old.namelist():
        data = old.read(entry)
        if entry.endswith(".class"):
            data = data.replace(name.encode(), name[:-1].encode() + b"Z")
        new.writestr(entry.replace(name, name[:-1] + "Z"), data)
