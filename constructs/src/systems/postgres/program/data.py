# A member's files, and the programs of PostgreSQL that read them.

import contextlib
import glob
import json
import os
import pwd
import re
import shutil
import signal
import subprocess
import sys
import time

import wal

VOLUME = "/data"
DATA = VOLUME + "/postgres"
# A replica's former data lies here until its new copy has caught up.
STALE = VOLUME + "/postgres.stale"
ARCHIVE = VOLUME + "/archive"
# A restore to a time puts the archives of later backups here.
REPLAY = VOLUME + "/replay"
PROGRAMS = "/usr/lib/postgresql"
# An interrupted DROP DATABASE leaves the limit -2.
DATABASES = "select json_agg(datname) from pg_database where datallowconn and datconnlimit <> -2"
# Two of these fit into the 10 s for which the leader's key outlives its Patroni.
STOPS_WITHIN_S = 4


def say(text):
    print("covey: " + text, flush=True)


def write_whole(path, text):
    # A reader never sees a part of the text, even after a power cut.
    with open(path + ".new", "w", encoding="utf-8") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    os.rename(path + ".new", path)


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


def folder_of(version):
    # Data of another major version lies here: before an upgrade has switched, and for its undo.
    return f"{DATA}.{version}"


def other_versions():
    return [path.rpartition(".")[2] for path in glob.glob(folder_of("[0-9]*"))]


def use(folder):
    # From here on, this process works on other data than the member's.
    global DATA
    DATA = folder


def program(name):
    return f"{programs_of(version())}/{name}"


def is_empty():
    try:
        return not os.listdir(DATA)
    except FileNotFoundError:
        return True


def is_whole():
    # pg_basebackup copies this file last.
    return os.path.exists(DATA + "/global/pg_control")


def is_unproven_copy():
    # pg_basebackup writes this file first, and syncs all files only at its end. So after a kill or a power
    # cut, any file may lack its content. The server renames the file when it first starts.
    try:
        with open(DATA + "/backup_label", "rb") as file:
            return b"pg_rewind" not in file.read()
    except FileNotFoundError:
        return False


def is_replica():
    return os.path.exists(DATA + "/standby.signal")


def version(folder=None):
    with open((folder or DATA) + "/PG_VERSION") as file:
        return file.read().strip()


def control(folder=None):
    command = [programs_of(version(folder)) + "/pg_controldata", folder or DATA]
    text = subprocess.check_output(command, env={"LC_ALL": "C"}, text=True)
    return dict(re.findall(r"^(.+?): +(.*)$", text, re.MULTILINE))


def history(timeline):
    segment_bytes = int(control()["Bytes per WAL segment"])
    if timeline == 1:
        return wal.History(timeline, "", segment_bytes)
    with open(f"{DATA}/pg_wal/{wal.history_name(timeline)}", encoding="utf-8", errors="replace") as file:
        return wal.History(timeline, file.read(), segment_bytes)


def remembered_config():
    try:
        with open(DATA + "/patroni.dynamic.json") as file:
            return json.load(file)
    except (FileNotFoundError, ValueError):
        return {}


def awaited_standbys():
    # The names in synchronous_standby_names. Patroni's file has them, and costs less than a query.
    with open(DATA + "/postgresql.conf", encoding="utf-8", errors="replace") as file:
        setting = re.search(r"^synchronous_standby_names\b.*", file.read(), re.MULTILINE)
    return re.findall(r"member\d+|\*", setting[0]) if setting else []


def target_of(database):
    return "dbname='" + re.sub(r"['\\]", r"\\\g<0>", database) + "'"


def psql(target, statements, password="", within_s=10):
    # Returns the rows as text. Raises OSError with psql's first line, which quotes no statement.
    command = [program("psql"), "-qAtXw", "-v", "ON_ERROR_STOP=1", target]
    env = {**os.environ, "PGPASSWORD": password, "PGCLIENTENCODING": "UTF8"}
    try:
        ended = subprocess.run(
            command, input=statements, env=env, capture_output=True, encoding="utf-8", timeout=within_s
        )
    except subprocess.TimeoutExpired:
        raise OSError(f"psql got no answer within {within_s} s") from None
    if ended.returncode != 0:
        raise OSError(ended.stderr.partition("\n")[0])
    return ended.stdout


def segment_in_recovery():
    # The log segment that the server replays. Until it takes connections, only its title tells.
    return next((found[1].decode() for _, found in titled(rb"startup +recovering ([0-9A-F]{24})")), "")


def titled(pattern):
    # Yields the number and the match of each process of this container whose title matches.
    for path in glob.glob("/proc/[0-9]*/cmdline"):
        with contextlib.suppress(OSError), open(path, "rb") as file:
            found = re.search(pattern, file.read())
            if found:
                yield int(path.split("/")[2]), found


def stop_server():
    # A fast shutdown sends the whole log to the replicas. If it hangs, an immediate one loses no
    # confirmed commit either, because the synchronous replica has them. Raises OSError.
    with open(DATA + "/postmaster.pid") as file:
        server = int(file.readline())
    for shutdown in (signal.SIGINT, signal.SIGQUIT):
        os.kill(server, shutdown)
        began = time.monotonic()
        while (waited := time.monotonic() - began) < STOPS_WITHIN_S:
            if not os.path.exists(f"/proc/{server}"):
                return
            if waited > 0.3:
                end_foreign_senders()
            time.sleep(0.02)
    raise OSError(f"PostgreSQL has not stopped within {2 * STOPS_WITHIN_S} s")


def rest_archiver():
    # A shutdown waits until the archiver has caught up. After this signal it archives nothing for a
    # minute, and the segments stay in pg_wal until it goes on.
    for process, _ in titled(rb"^postgres: (\S+: )?archiver\b"):
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGTERM)


def end_foreign_senders():
    # The server waits until each client of replication has confirmed the whole log. Some never do.
    for process, _ in titled(rb"^postgres: .*walsender (?!replicator )"):
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGTERM)


def become_postgres():
    user = pwd.getpwnam("postgres")
    os.setgroups([])
    os.setgid(user.pw_gid)
    os.setuid(user.pw_uid)
    os.umask(0o077)
    os.environ["HOME"] = user.pw_dir


def give_to_postgres():
    # The user `postgres` has another number in each family of images.
    user = pwd.getpwnam("postgres")
    os.chown(VOLUME, user.pw_uid, user.pw_gid)
    for top in (DATA, STALE, ARCHIVE, REPLAY, *map(folder_of, other_versions())):
        if not os.path.isdir(top) or os.stat(top).st_uid == user.pw_uid:
            continue
        say(f"giving {top} to the image's user postgres ({user.pw_uid})")
        # The top folder comes last, so that the next start finishes an interrupted walk.
        for folder, folders, files in os.walk(top, topdown=False):
            for name in folders + files:
                os.lchown(os.path.join(folder, name), user.pw_uid, user.pw_gid)
        os.chown(top, user.pw_uid, user.pw_gid)


def server_runs():
    command = [program("pg_ctl"), "status", "--pgdata", DATA]
    return subprocess.run(command, capture_output=True).returncode == 0


def forget_server():
    # No other task has the volume, and another process of this container may have the old number.
    with contextlib.suppress(FileNotFoundError):
        os.remove(DATA + "/postmaster.pid")


def set_aside():
    # Makes room for a new copy. The present data stays if the volume has room for both.
    # The archive may have other log under the names that the new copy will use.
    drop_archive()
    if not os.path.exists(STALE):
        os.rename(DATA, STALE)
    shutil.rmtree(DATA, ignore_errors=True)
    paths = (os.path.join(folder, name) for folder, _, files in os.walk(STALE) for name in files)
    if shutil.disk_usage(VOLUME).free < 2 * sum(os.lstat(path).st_size for path in paths):
        drop_stale()


def drop_archive():
    with contextlib.suppress(FileNotFoundError):
        shutil.rmtree(ARCHIVE)


def drop_earlier_versions():
    # A later one has the commits that an undo has left behind.
    for other in other_versions():
        if int(other) < int(version()):
            shutil.rmtree(folder_of(other))


def drop_stale():
    shutil.rmtree(STALE, ignore_errors=True)
