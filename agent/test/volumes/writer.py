"""Arguments: FILES DB. Writes a numbered file, commits it to git, and then commits its number to SQLite."""

import os
import sqlite3
import sys
import time
from pathlib import Path


def git(*words):
    # A child of vfork would keep its parent from being stopped.
    if os.spawnlp(os.P_WAIT, "git", "git", "-c", "user.name=a", "-c", "user.email=a@b", *words):
        sys.exit(f"git {words[0]} failed")


os.chdir(sys.argv[1])
for lock in Path().glob(".git/**/*.lock"):
    lock.unlink()
git("-c", "init.defaultBranch=main", "init", "--quiet", "--template=")
database = sqlite3.connect(f"{sys.argv[2]}/numbers.db", isolation_level=None)
database.execute("pragma journal_mode = wal")
database.execute("pragma wal_autocheckpoint = 10")
database.execute("create table if not exists numbers (number integer primary key, filler)")
(number,) = database.execute("select count(*) from numbers").fetchone()
while True:
    number += 1
    Path("draft").write_text(str(number))
    Path("draft").rename(f"{number}.txt")
    git("add", f"{number}.txt")
    git("-c", "maintenance.auto=false", "commit", "--quiet", "--allow-empty", "--message", str(number))
    database.execute("insert into numbers values (?, randomblob(3000))", (number,))
    print(number, flush=True)
    time.sleep(0.1)
