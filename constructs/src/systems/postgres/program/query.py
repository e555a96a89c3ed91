# Runs the user's query on a drill's copy: query.py DATABASE QUERY

import os
import re
import subprocess
import sys

import data
import lone_server
from lone_server import Failed, NoStart

# No other value prints as this.
NULL = "\x01"
WAY_OUT = "check the live data, or correct backup.drill.query."


def first_value(output):
    # psql ends each value with a zero byte. None: there is no row.
    return output.partition("\0")[0] if output else None


def flaw_of(value):
    if value is None:
        return "no row"
    if re.fullmatch(r"-?0(\.0*)?", value):
        return "0"
    return {NULL: "NULL", "f": "false"}.get(value)


def answer_to(database, query):
    options = ["-qAtXwz0", f"--pset=null={NULL}", "--set=SHOW_ALL_RESULTS=off", data.target_of(database)]
    # Nothing commits, so a repeated drill finds the same data. The space keeps psql from reading a
    # backslash as one of its own commands.
    command = [data.program("psql"), *options, "--command=begin", "--command= " + query]
    env = {**os.environ, "PGCLIENTENCODING": "UTF8"}
    ended = subprocess.run(command, env=env, capture_output=True, encoding="utf-8", errors="replace")
    if ended.returncode != 0:
        cause = re.search(r"(?:ERROR|FATAL): +(.*)", ended.stderr)
        why = cause[1] if cause else " ".join(ended.stderr.split())
        raise Failed(f"The drill's query fails in the database '{database}' ({why}): {WAY_OUT}")
    return first_value(ended.stdout)


def check(database, query):
    try:
        with lone_server.running():
            value = answer_to(database, query)
    except NoStart as error:
        raise Failed(f"PostgreSQL does not start for the drill's query ({error}): run the drill again.") from None
    if flaw := flaw_of(value):
        raise Failed(f"The drill's query gives {flaw} in the database '{database}': {WAY_OUT}")
    data.say("the drill's query passes")


if __name__ == "__main__":
    lone_server.run_check(lambda: check(*sys.argv[1:]))
