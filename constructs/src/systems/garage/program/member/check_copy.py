"""A drill's check: each object of the restored copy has all its bytes, and Garage starts on it."""

import os
import subprocess
import sys
import time

# The copy has no network, and so no other members.
os.environ |= {"MEMBERS": "1", "COVEY_MEMBER": "0"}

import backup  # noqa: E402
import garage  # noqa: E402
import start  # noqa: E402
import tables  # noqa: E402

STARTS_WITHIN_S = 300


def is_sound(block):
    file = tables.file_of(block)
    return file is not None and tables.ending_of(block, file.read_bytes()) == file.suffix


def damaged_objects():
    with tables.opened() as database:
        (verdict,) = database.execute("pragma quick_check").fetchone()
        if verdict != "ok":
            sys.exit(f"covey: the database of the backup is damaged: {verdict}")
        return [key for key, _, blocks in tables.objects(database) if blocks is None or not all(map(is_sound, blocks))]


def buckets_of(server):
    deadline = time.monotonic() + STARTS_WITHIN_S
    while server.poll() is None and time.monotonic() < deadline:
        try:
            if garage.admin("GetClusterLayout")["version"] == 0:
                garage.create_layout()
            return garage.admin("ListBuckets")
        except garage.FAILURES:
            time.sleep(0.2)
    sys.exit("covey: Garage does not start on the backup")


def main():
    if not backup.STAMP.exists():
        sys.exit("covey: the backup has no copy of Garage's database")
    backup.put_in_place()
    if damaged := damaged_objects():
        sys.exit(f"covey: {len(damaged)} objects of the backup are damaged; upload or delete them: {damaged[:20]}")
    start.write_settings(**start.WITHOUT_NETWORK)
    with subprocess.Popen(["garage", "server"]) as server:
        try:
            names = sorted(name for bucket in buckets_of(server) for name in bucket["globalAliases"] if "." not in name)
        finally:
            server.terminate()
    garage.say(f"all objects are whole in these buckets: {', '.join(names)}")


main()
