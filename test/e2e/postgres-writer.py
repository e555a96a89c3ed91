# Commits rows at the server that PGHOST names, and reconnects after each error, until its input ends.
# For each confirmed commit it prints the row's id, the server's address and the time in seconds.

import select
import sys
import time

import psycopg2

connection = None
while not select.select([sys.stdin], [], [], 0.02)[0]:
    try:
        if connection is None:
            connection = psycopg2.connect(connect_timeout=2)
            connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("insert into rows values (gen_random_uuid()) returning id, inet_server_addr()")
        print(*cursor.fetchone(), time.monotonic(), flush=True)
    except psycopg2.Error:
        connection = None
