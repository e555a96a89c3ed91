"""Adds up the squares of 1 to COUNT, by their last digit, and prints the ten sums.

With a URL as its second argument, the tasks of each stage and the driver between its two actions
wait at a gate of the test (spark-gates.ts). So the test knows where the application stands. The
driver then also keeps sending requests to all executors, so a dead one always leaves one open.
"""

import json
import os
import sys
from operator import add
from threading import Event, Thread
from urllib.request import urlopen

from pyspark import SparkContext

count = int(sys.argv[1])
gates = sys.argv[2] if len(sys.argv) > 2 else None


def wait_at(gate):
    if gates:
        urlopen(f"{gates}/{gate}/{os.environ['COVEY_NODE']}").read()


def passing(gate):
    def rows_after_gate(rows):
        wait_at(gate)
        return rows

    return rows_after_gate


def squares(numbers):
    wait_at("squaring")
    return ((number % 1000, number * number) for number in numbers)


def remove_broadcasts(spark, is_done):
    while gates and not is_done.wait(1):
        spark.broadcast(0).destroy(blocking=True)


with SparkContext(appName=os.environ["COVEY_JOB"]) as spark:
    is_done = Event()
    remover = Thread(target=remove_broadcasts, args=(spark, is_done), daemon=True)
    remover.start()
    by_three_digits = spark.range(1, count + 1, numSlices=10).mapPartitions(squares).reduceByKey(add)
    by_three_digits.count()
    wait_at("between")
    sums = (
        by_three_digits.mapPartitions(passing("first-shuffle"))
        .map(lambda row: (row[0] % 10, row[1]))
        .reduceByKey(add)
        .mapPartitions(passing("second-shuffle"))
        .collect()
    )
    is_done.set()
    remover.join()
print("sums:", json.dumps([str(total) for _, total in sorted(sums)]))
sys.exit(int(os.environ.get("EXIT_CODE", 0)))
