"""Reads Garage's database and its blocks, in the formats of version 2."""

import hashlib
import sqlite3
from compression import zstd
from contextlib import closing

import msgpack
from garage import BLOCKS, DATABASE

# The table of unfinished uploads is left out. No confirmed object needs it, and no call makes Garage send it.
REPLICATED = ["bucket_v2", "bucket_alias", "key", "object", "version", "block_ref"]
# Garage never merges these fields, so they may differ between members for good. Each table has its format's marker.
UNMERGED = {
    "key": (b"G2key", {"created"}),
    "version": (b"G09s3v", {"backlink"}),
}
PAGE = 2000


def opened(path=DATABASE):
    # A copy has no writer, and must get no files beside it.
    return closing(sqlite3.connect(f"file:{path}?{'mode=ro' if path == DATABASE else 'immutable=1'}", uri=True))


def tree(table):
    if table not in REPLICATED:
        raise ValueError(f"'{table}' is no replicated table")
    return f"tree_{table}_COLON_table"


def value_of(database, table, key):
    found = database.execute(f"select v from {tree(table)} where k = ?", [key]).fetchone()
    return found and found[0]


def digest(table, value):
    if value and table in UNMERGED:
        marker, fields = UNMERGED[table]
        value = msgpack.packb(decoded(value, marker, lambda row: {k: v for k, v in row.items() if k not in fields}))
    return value and hashlib.blake2b(value, digest_size=12).hexdigest()


def page(table, after):
    """The digests of the next rows, by their keys in hexadecimal."""
    with opened() as database:
        rows = database.execute(f"select k, v from {tree(table)} where k > ? order by k", [bytes.fromhex(after)])
        return {key.hex(): digest(table, value) for key, value in rows.fetchmany(PAGE)}


def digests(table, keys):
    """A row that is missing has None."""
    with opened() as database:
        return {key: digest(table, value_of(database, table, bytes.fromhex(key))) for key in keys}


def counted_blocks(in_use):
    """The blocks in use, or else those that Garage will delete. It reads by pages, which lets Garage trim its log."""
    after = b""
    while True:
        with opened() as database:
            query = "select k from tree_block_local_rc where k > ? and length(v) = ? order by k"
            rows = database.execute(query, [after, 8 if in_use else 16]).fetchmany(PAGE)
        if not rows:
            return
        yield from (key.hex() for (key,) in rows)
        after = rows[-1][0]


def decoded(value, marker, of_map=None):
    if not value.startswith(marker):
        raise OSError(f"this Garage stores rows that begin with {value[:8]}, not {marker}; use the default image")
    return msgpack.unpackb(value[len(marker) :], object_hook=of_map)


def objects(database):
    """Yields (key, version, blocks) for each object. `blocks` is None if its rows are not all there."""
    for (value,) in database.execute(f"select v from {tree('object')}"):
        row = decoded(value, b"G2s3ob")
        if version := present_version(row):
            yield row["key"], version["uuid"], blocks_of(database, version)


def present_version(row):
    """None if the object is deleted, or its first upload has not ended."""
    done = [one for one in row["versions"] if isinstance(one["state"], dict) and "Complete" in one["state"]]
    return done[-1] if done and done[-1]["state"]["Complete"] != "DeleteMarker" else None


def blocks_of(database, version):
    data, uuid = version["state"]["Complete"], version["uuid"]
    # A small object lies within its row.
    if "Inline" in data:
        return []
    value = value_of(database, "version", uuid)
    blocks = [block for _, block in decoded(value, b"G09s3v")["blocks"]["vals"]] if value else []
    if sum(block["size"] for block in blocks) != data["FirstBlock"][0]["size"]:
        return None
    # Garage deletes a block that has no reference.
    references = [value_of(database, "block_ref", block["hash"] + uuid) for block in blocks]
    if not all(one and not decoded(one, b"")["deleted"] for one in references):
        return None
    return [block["hash"].hex() for block in blocks]


def path_of(block, folder=BLOCKS):
    return folder / block[:2] / block[2:4] / block


def file_of(block, folder=BLOCKS):
    plain = path_of(block, folder)
    return next((one for one in (plain.with_suffix(".zst"), plain) if one.exists()), None)


def ending_of(block, content):
    """The ending of a file with this content, or None if the content is not the block's."""

    def fits(plain):
        return hashlib.blake2b(plain).hexdigest()[:64] == block

    try:
        return "" if fits(content) else ".zst" if fits(zstd.decompress(content)) else None
    except zstd.ZstdError:
        return None
