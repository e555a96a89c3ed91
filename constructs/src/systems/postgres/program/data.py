"""A member's files, and the programs of PostgreSQL that read them."""

import contextlib
import glob
import json
import os
import re
import shutil
import subprocess
import sys

VOLUME = "/data"
DATA = VOLUME + "/postgres"
# A replica's former data lies here until its new copy has caught up.
STALE = VOLUME + "/postgres.stale"
PROGRAMS = "/usr/lib/postgresql"


def say(text):
    print("covey: " + text, flush=True)


def installed_versions():
    servers = glob.glob(PROGRAMS + "/*/bin/postgres")
    return sorted((path.split("/")[-3] for path in servers), key=float)


def programs_of(version):
    if version not in installed_versions():
        sys.exit(
            f"covey: the database needs PostgreSQL {version}, but the image has only "
            f"{', '.join(installed_versions())}: choose an image that has it"
        )
    return f"{PROGRAMS}/{version}/bin"


def is_empty():
    try:
        return not os.listdir(DATA)
    except FileNotFoundError:
        return True


def is_whole():
    """pg_basebackup copies this file last."""
    return os.path.exists(DATA + "/global/pg_control")


def is_replica():
    return os.path.exists(DATA + "/standby.signal")


def version():
    with open(DATA + "/PG_VERSION") as file:
        return file.read().strip()


def control():
    command = [programs_of(version()) + "/pg_controldata", DATA]
    text = subprocess.check_output(command, env={"LC_ALL": "C"}, text=True)
    return dict(re.findall(r"^(.+?): +(.*)$", text, re.MULTILINE))


def remembered_config():
    try:
        with open(DATA + "/patroni.dynamic.json") as file:
            return json.load(file)
    except (FileNotFoundError, ValueError):
        return {}


def psql(target, statements, password=""):
    """Returns the rows as text. Raises OSError with psql's first line, which quotes no statement."""
    command = [programs_of(version()) + "/psql", "-qAtXw", "-v", "ON_ERROR_STOP=1", target]
    env = {**os.environ, "PGPASSWORD": password, "PGCLIENTENCODING": "UTF8"}
    try:
        ended = subprocess.run(
            command, input=statements, env=env, capture_output=True, encoding="utf-8", timeout=10
        )
    except subprocess.TimeoutExpired:
        raise OSError("psql got no answer within 10 s") from None
    if ended.returncode != 0:
        raise OSError(ended.stderr.partition("\n")[0])
    return ended.stdout


def segment_in_recovery():
    """The log segment that the server replays. Until it takes connections, only its title tells."""
    for path in glob.glob("/proc/[0-9]*/cmdline"):
        with contextlib.suppress(OSError), open(path, "rb") as file:
            found = re.search(rb"startup +recovering ([0-9A-F]{24})", file.read())
            if found:
                return found[1].decode()
    return ""


def give_to(user):
    """The user `postgres` has another number in each family of images."""
    os.chown(VOLUME, user.pw_uid, user.pw_gid)
    for top in (DATA, STALE):
        if not os.path.isdir(top) or os.stat(top).st_uid == user.pw_uid:
            continue
        say(f"giving {top} to the image's user postgres ({user.pw_uid})")
        # The top folder comes last, so that the next start finishes an interrupted walk.
        for folder, folders, files in os.walk(top, topdown=False):
            for name in folders + files:
                os.lchown(os.path.join(folder, name), user.pw_uid, user.pw_gid)
        os.chown(top, user.pw_uid, user.pw_gid)


def server_runs():
    command = [programs_of(version()) + "/pg_ctl", "status", "--pgdata", DATA]
    return subprocess.run(command, capture_output=True).returncode == 0


def forget_server():
    """No other task has the volume, and another process of this container may have the old number."""
    with contextlib.suppress(FileNotFoundError):
        os.remove(DATA + "/postmaster.pid")


def set_aside():
    """Makes room for a new copy. The present data stays if the volume has room for both."""
    if not os.path.exists(STALE):
        os.rename(DATA, STALE)
    shutil.rmtree(DATA, ignore_errors=True)
    paths = (os.path.join(folder, name) for folder, _, files in os.walk(STALE) for name in files)
    if shutil.disk_usage(VOLUME).free < 2 * sum(os.lstat(path).st_size for path in paths):
        drop_stale()


def drop_stale():
    shutil.rmtree(STALE, ignore_errors=True)
