"""Adds up the revenue of each item, from the orders in the folder of HDFS that is the argument."""

import json
import sys
from operator import add

from pyspark import SparkContext

with SparkContext(appName="report") as spark:
    orders = spark.textFile(sys.argv[1]).map(json.loads)
    # An order may have been archived twice, and its id makes it differ from all others.
    once = orders.map(lambda order: (order["id"], order["item"], order["cents"])).distinct()
    for item, cents in sorted(once.map(lambda order: order[1:]).reduceByKey(add).collect()):
        print(f"revenue of {item}: {cents} cents")
