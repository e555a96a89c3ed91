"""Asks a member again and again to set up the bucket BUCKET. Ends when Garage refuses that."""

import glob
import http.client
import json
import os
import sys
import time
from pathlib import Path

READY = Path("/dev/shm/ready")


def declare(line):
    order = {
        "name": os.environ["BUCKET"],
        "domains": os.environ["DOMAINS"].split(),
        "secrets": [Path(one).read_text() for one in glob.glob("/run/secrets/key*")],
        "line": line,
    }
    headers = {"Authorization": Path("/run/secrets/buckets").read_text()}
    member = http.client.HTTPConnection(os.environ["MEMBER_HOST"], int(os.environ["MEMBER_PORT"]), timeout=60)
    try:
        member.request("POST", "/bucket", json.dumps(order), headers)
        answer = member.getresponse()
        text = answer.read().decode()
    finally:
        member.close()
    if answer.status == 400:
        sys.exit(f"covey: bucket '{order['name']}': {text}")
    if answer.status != 200:
        raise OSError(text)
    return json.loads(text)


def main():
    line, told = None, None
    while True:
        try:
            line = declare(line)
            READY.touch()
            news = "the bucket is set up"
        except (OSError, http.client.HTTPException) as error:
            news = f"the bucket waits for Garage: {error}"
        if news != told:
            print(f"covey: {news}", flush=True)
        told = news
        time.sleep(2)


main()
