"""Calls marathon-python and prints the results as JSON, one on each line.

    marathon-client.py METHOD ARGUMENTS    a method of MarathonClient, with its keyword arguments as JSON
    marathon-client.py wait ARGUMENTS      waits until the deployment with this `id` is no longer listed

MARATHON_URL names the server. MARATHON_TOKEN and MARATHON_CA are for one that needs them.
"""

import collections
import collections.abc
import json
import os
import sys
import time

from marathon import MarathonApp, MarathonClient
from marathon.util import MarathonJsonEncoder

# The library's last release uses this name, which Python 3.10 has dropped.
collections.Iterable = collections.abc.Iterable


def connect():
    token = os.environ.get("MARATHON_TOKEN")
    # The library sends only Basic credentials with its request for events.
    client = MarathonClient(
        os.environ["MARATHON_URL"],
        username=token and "deployer",
        password=token,
        verify=os.environ.get("MARATHON_CA", True),
        timeout=60,
    )
    client.session.trust_env = client.sse_session.trust_env = False
    return client


def show(value):
    print(json.dumps(value, cls=MarathonJsonEncoder), flush=True)


def main(method, arguments):
    client = connect()
    if "app" in arguments:
        arguments["app"] = MarathonApp.from_json(arguments["app"])
    if method == "wait":
        while any(one.id == arguments["id"] for one in client.list_deployments()):
            time.sleep(0.1)
        show(None)
    elif method == "event_stream":
        for event in client.event_stream(**arguments):
            show(event)
    else:
        show(getattr(client, method)(**arguments))


main(sys.argv[1], json.loads(sys.argv[2]))
