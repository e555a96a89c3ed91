"""Adds up the numbers in the files at its first argument with Spark SQL, by way of a Parquet file."""

import sys

from pyspark.sql import SparkSession

with SparkSession.builder.appName("sum").getOrCreate() as spark:
    numbers = spark.read.text(sys.argv[1]).selectExpr("cast(value as long) as number")
    numbers.write.parquet(sys.argv[2])
    print("sum:", spark.read.parquet(sys.argv[2]).groupBy().sum().first()[0])
