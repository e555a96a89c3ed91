# Runs PostgreSQL on a restored copy, without Patroni, other members or a network.

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import threading
import time

import data

CONFIG_FILE = "/tmp/postgresql.conf"

# These win over the copy's own settings, which fit the member that made the backup.
ALONE = {
    "listen_addresses": "",
    "unix_socket_directories": "/tmp",
    "ssl": "off",
    "archive_mode": "off",
    "synchronous_standby_names": "",
    "primary_conninfo": "",
    "recovery_min_apply_delay": "0",
    # A server that answers queries during recovery demands the limits of its former primary.
    "hot_standby": "off",
    # The node has reserved only 256 MiB for the check.
    "shared_buffers": "128MB",
    "huge_pages": "off",
    "max_connections": "100",
    # Nothing may change the data by itself, as a job of pg_cron would.
    "max_worker_processes": "0",
    "autovacuum": "off",
    # Covey reads the log for the cause of a failure.
    "logging_collector": "off",
    "log_destination": "stderr",
    "log_min_messages": "warning",
    "log_error_verbosity": "default",
    "log_line_prefix": "%m ",
    "log_timezone": "UTC",
    "lc_messages": "C",
}


class Failed(Exception):
    # The message is one sentence with the cause and the way out.
    pass


class NoStart(Exception):
    def __init__(self, log):
        causes = re.findall(r"(?:FATAL|PANIC): +(.*)", log) or re.findall(r"LOG: +(.* was terminated .*)", log)
        super().__init__(causes[0] if causes else "it ended without a message")
        self.log = log


def run_check(check):
    # The last line of the output says why the check has failed.
    data.give_to_postgres()
    data.become_postgres()
    try:
        if not data.is_whole():
            raise Failed(f"The backup has no PostgreSQL data in {data.DATA}: choose another backup.")
        check()
    except Failed as why:
        sys.exit(str(why))
    except (OSError, subprocess.CalledProcessError, KeyError, ValueError) as error:
        sys.exit(f"The restored files cannot be read ({error}): choose another backup, and make a new one.")


def of_today():
    # After a restore, members load the libraries that the program names today.
    stored = data.remembered_config().get("postgresql", {}).get("parameters", {})
    declared = {name.lower(): value for name, value in json.loads(os.environ["PARAMETERS"]).items()}
    parameters = {**stored, **declared}
    prepared = (parameters.get("max_prepared_transactions", 0), data.control()["max_prepared_xacts setting"])
    return {
        "shared_preload_libraries": parameters.get("shared_preload_libraries", ""),
        "max_prepared_transactions": max(map(int, prepared)),
    }


def write_config(recovery):
    # PostgreSQL refuses a target on its command line beside the empty ones in Patroni's file.
    settings = {"include": data.DATA + "/postgresql.conf", **of_today(), **recovery}
    quoted = {name: str(value).replace("\\", "\\\\").replace("'", "''") for name, value in settings.items()}
    data.write_whole(CONFIG_FILE, "".join(f"{name} = '{value}'\n" for name, value in quoted.items()))


def is_ready():
    with contextlib.suppress(FileNotFoundError), open(data.DATA + "/postmaster.pid") as file:
        return file.read().split()[-1:] == ["ready"]
    return False


def relay(output, kept):
    for line in output:
        print(line, end="", flush=True)
        if "restored log file" not in line:
            kept.append(line)


@contextlib.contextmanager
def running(recovery=None):
    # Enters when the server has finished its recovery, and ends with a clean shutdown. Raises NoStart.
    data.forget_server()
    # A standby would wait for its primary forever.
    if data.is_replica():
        os.rename(data.DATA + "/standby.signal", data.DATA + "/recovery.signal")
    write_config(recovery or {"restore_command": "false"})
    options = {**ALONE, "port": os.environ["PGPORT"], "config_file": CONFIG_FILE}
    command = [data.program("postgres"), "-D", data.DATA, *(f"--{name}={value}" for name, value in options.items())]
    server = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    log = []
    reader = threading.Thread(target=relay, args=(server.stdout, log))
    reader.start()
    try:
        while server.poll() is None and not is_ready():
            time.sleep(0.05)
        if server.poll() is None:
            yield
        else:
            reader.join()
            raise NoStart("".join(log))
    finally:
        server.send_signal(signal.SIGINT)
        server.wait()
        reader.join()
    if data.control()["Database cluster state"] != "shut down":
        raise Failed("PostgreSQL did not shut down cleanly: remove the cause that its log names, and try again.")
