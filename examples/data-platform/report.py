"""Fetches the shop's orders, and lets Spark's executors add up the revenue of each item."""

import json
import sys
from operator import add
from urllib.request import urlopen

from pyspark import SparkContext

with urlopen(sys.argv[1], timeout=30) as answer:
    orders = json.load(answer)

with SparkContext(appName="report") as spark:
    prices = spark.parallelize(orders).map(lambda order: (order["item"], order["cents"]))
    for item, cents in sorted(prices.reduceByKey(add).collect()):
        print(f"revenue of {item}: {cents} cents")
