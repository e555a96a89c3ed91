"""Prepares the volume and the settings, and becomes Garage."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from string import Template

import backup
import garage
from garage import IDS, MEMBER, MEMBERS, META, RESTORE

SYNC_COMMITS = Path("/opt/garage/lib/sync-commits.so")
# The settings of a drill and of a scrub.
WITHOUT_NETWORK = {"HOST": "127.0.0.1", "S3_PORT": "3900", "RPC_PORT": "3901", "PORT_WEB": "3902"}


def prepare():
    if not SYNC_COMMITS.exists():
        sys.exit(f"covey: the image lacks {SYNC_COMMITS}, so a power cut could lose objects. Use the default image")
    META.mkdir(exist_ok=True)
    garage.BLOCKS.mkdir(exist_ok=True)
    # A rename changes the id too, but leaves each member its files.
    if garage.read_record()["restore"] != RESTORE and backup.is_copy():
        restore()
    had = garage.read_record()["members"]
    if had != MEMBERS:
        sys.exit(f"covey: this data has members: {had}, and Garage cannot change that to {MEMBERS}. Deploy {had} again")
    garage.note(restore=RESTORE)
    shutil.rmtree(backup.FOLDER, ignore_errors=True)
    write_settings()


def restore():
    garage.say("this member takes the data of a backup")
    backup.put_in_place()
    garage.note(restore=RESTORE, members=MEMBERS, complete=True, alone=True)


def write_settings(**changes):
    # Garage does not sync these files. It refuses to start if a power cut has left only some of them.
    (META / "data_layout").unlink(missing_ok=True)
    (META / "node_key").write_bytes(bytes([MEMBER] * 32) + bytes.fromhex(IDS[MEMBER]))
    (META / "node_key.pub").write_bytes(bytes.fromhex(IDS[MEMBER]))
    secrets = {"RPC_SECRET": garage.token("rpc"), "ADMIN_TOKEN": garage.token("admin")}
    garage.CONFIG.touch(mode=0o600)
    template = Template(Path("/program/garage.toml").read_text())
    garage.CONFIG.write_text(template.substitute(os.environ | changes | secrets))


if __name__ == "__main__":
    prepare()
    subprocess.run(["/program/supervise", "--always", sys.executable, "-B", "/program/watch.py"], check=True)
    os.execvpe("garage", ["garage", "server"], {**os.environ, "LD_PRELOAD": str(SYNC_COMMITS)})
