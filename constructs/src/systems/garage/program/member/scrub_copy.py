"""scrub_copy.py [remove-objects BUCKET/PREFIX...]: a refresh runs this on a restored copy.

The objects that stay move into a new database. Deleting rows would not do: Garage keeps the names of deleted
things in several tables, and SQLite keeps their bytes in free pages.
"""

import hashlib
import os
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing

import backup
import garage
import msgpack
import start
import tables

NEW = backup.FOLDER / "new.sqlite"


def paths_of(words):
    match words:
        case []:
            return []
        case ["remove-objects", *paths] if paths:
            return [path if "/" in path else f"{path}/" for path in paths]
    sys.exit(f'covey: Garage has no scrub {words}: set refreshFrom.scrub to ["remove-objects", "BUCKET/PREFIX"]')


def rows(database, table, marker):
    for key, value in database.execute(f"select k, v from {tables.tree(table)}"):
        yield key, tables.decoded(value, marker)


def put(database, table, key, value):
    """Garage builds the Merkle tree, by which members find missing rows, from the second table."""
    database.execute(f"insert into {tables.tree(table)} values (?, ?)", [key, value])
    digest = hashlib.blake2b(value).digest()[:32]
    database.execute(f"insert into tree_{table}_COLON_merkle_todo values (?, ?)", [key, digest])


def move(old, new, table, key):
    put(new, table, key, tables.value_of(old, table, key))


def move_buckets(old, new):
    """Returns their names by their ids. An alias with a dot is a domain."""
    names = {}
    for key, alias in rows(old, "bucket_alias", b""):
        if alias["state"]["v"] and "." not in alias["name"]:
            names[alias["state"]["v"]] = alias["name"]
            move(old, new, "bucket_alias", key)
    for key, bucket in rows(old, "bucket_v2", b"G2bkt"):
        if bucket["id"] in names:
            settings = bucket["state"]["Present"]
            settings["aliases"]["vals"] = [one for one in settings["aliases"]["vals"] if "." not in one[0]]
            settings["authorized_keys"]["vals"] = settings["local_aliases"]["vals"] = []
            settings["website_config"]["v"] = None
            put(new, "bucket_v2", key, b"G2bkt" + msgpack.packb(bucket))
    return names


def move_objects(old, new, names, paths):
    """Returns the number of objects that each path has left behind."""
    removed = dict.fromkeys(paths, 0)
    for key, row in rows(old, "object", b"G2s3ob"):
        version = tables.present_version(row)
        if not version or row["bucket_id"] not in names:
            continue
        matching = [path for path in removed if f"{names[row['bucket_id']]}/{row['key']}".startswith(path)]
        for path in matching:
            removed[path] += 1
        if matching:
            continue
        if move_blocks(old, new, version):
            put(new, "object", key, b"G2s3ob" + msgpack.packb(row | {"versions": [version]}))
        else:
            garage.say(f"the copy lacks {row['key']!r}, which is damaged in the backup")
    return removed


def move_blocks(old, new, version):
    """Returns False if their rows are not all there."""
    blocks = tables.blocks_of(old, version)
    if blocks:
        move(old, new, "version", version["uuid"])
    for block in map(bytes.fromhex, set(blocks or [])):
        move(old, new, "block_ref", block + version["uuid"])
        count = references_to(new, block) + 1
        new.execute("replace into tree_block_local_rc values (?, ?)", [block, count.to_bytes(8)])
    return blocks is not None


def references_to(database, block):
    found = database.execute("select v from tree_block_local_rc where k = ?", [block]).fetchone()
    return int.from_bytes(found[0]) if found else 0


def rewrite_database(paths):
    NEW.unlink(missing_ok=True)
    with tables.opened(backup.COPY) as old, closing(sqlite3.connect(NEW)) as new:
        for (statement,) in old.execute("select sql from sqlite_schema where type = 'table'"):
            new.execute(statement)
        names = move_buckets(old, new)
        removed = move_objects(old, new, names, paths)
        new.commit()
    for path, count in removed.items():
        # A slip in a path must not let personal objects through.
        if count == 0:
            sys.exit(
                f"covey: no object's BUCKET/KEY begins with '{path}': correct or remove that path in refreshFrom.scrub."
                f" The backup has these buckets: {', '.join(names.values())}"
            )
        garage.say(f"the scrub removes {count} objects that begin with '{path}'")
    NEW.replace(backup.COPY)


def count_objects():
    """Garage keeps a bucket's size in a table of its own, and would go below zero at a deletion."""
    start.write_settings(**start.WITHOUT_NETWORK)
    subprocess.run(["garage", "offline-repair", "--yes", "object_counters"], check=True)
    with closing(sqlite3.connect(garage.DATABASE)) as database:
        database.execute("pragma wal_checkpoint(truncate)")


def remove_other_files():
    with tables.opened(backup.COPY) as database:
        for file in garage.BLOCKS.rglob("*"):
            if file.is_file() and not is_used(database, file):
                file.unlink()
    needed = {garage.BLOCKS, garage.RECORD, backup.FOLDER, backup.COPY, backup.STAMP}
    for path in {*garage.DATA.iterdir(), *backup.FOLDER.iterdir()} - needed:
        shutil.rmtree(path) if path.is_dir(follow_symlinks=False) else path.unlink()


def is_used(database, file):
    try:
        return file == tables.file_of(file.stem) and references_to(database, bytes.fromhex(file.stem)) > 0
    except ValueError:
        return False


def main():
    paths = paths_of(sys.argv[1:])
    if not backup.STAMP.exists():
        sys.exit("covey: the backup has no copy of Garage's database: name a Garage in refreshFrom")
    rewrite_database(paths)
    backup.put_in_place()
    count_objects()
    # No file has this ctime, and no restore this id. So the member that starts here takes the data as a backup's.
    backup.STAMP.write_text("0 0")
    garage.note(restore=None)
    remove_other_files()
    os.sync()
    garage.say("the copy has only buckets and objects, without the original's keys and domains")


try:
    main()
except (OSError, sqlite3.Error, subprocess.CalledProcessError) as error:
    sys.exit(
        f"covey: the scrub has failed: {error}. If the volume is full, raise size, because the scrub needs room for"
        " one more copy of Garage's database. Otherwise drill the original's backup"
    )
