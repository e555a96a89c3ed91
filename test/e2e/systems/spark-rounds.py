"""Adds up squares by their last digit in slow tasks, round after round, until the file /tmp/enough exists."""

import json
import os
import time
from operator import add

from pyspark import SparkContext


def squares(numbers):
    time.sleep(2)
    return ((number % 10, number * number) for number in numbers)


with SparkContext(appName=os.environ["COVEY_JOB"]) as spark:
    while not os.path.exists("/tmp/enough"):
        sums = spark.range(1, 200_001, numSlices=60).mapPartitions(squares).reduceByKey(add, 4).collect()
        print("sums:", json.dumps([str(total) for _, total in sorted(sums)]), flush=True)
