"""Saves its task's id in the database, three seconds after TERM. With `list`, prints the saves and the orders."""

import os
import signal
import sys
import time

import psycopg2

if sys.argv[1:] != ["list"]:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    signal.sigwait([signal.SIGTERM])
    time.sleep(3)

with psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=5) as db, db.cursor() as cursor:
    cursor.execute("create table if not exists saves (task text)")
    if sys.argv[1:] == ["list"]:
        cursor.execute("select task from saves union all select id::text from orders")
        print("\n".join(row[0] for row in cursor))
    else:
        cursor.execute("insert into saves values (%s)", [os.environ["COVEY_TASK_ID"]])
