"""Calls one method of chronos-python and prints its result: OPTIONS METHOD ARGUMENTS, as JSON."""

import json
import os
import sys

import chronos

options, method, arguments = sys.argv[1:]
client = chronos.ChronosClient(**json.loads(options), password=os.environ["CHRONOS_PASSWORD"])
print(json.dumps(getattr(client, method)(*json.loads(arguments))))
