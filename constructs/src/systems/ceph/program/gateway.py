"""Runs the gateway for S3. It makes the declared buckets, each with a user of its own, and locks the others."""

import base64
import hmac
import json
import os
import signal
from email.utils import formatdate
from http.client import HTTPConnection

from common import NODE, OWNER, RUN, Ceph, Daemon, end_on_term, get_ready, need, persist, run, secret, write

HOST, PORT = os.environ["HOST"], os.environ["S3_PORT"]
NAME = f"client.rgw.at-{NODE}"
# By name, the secret key of each bucket.
BUCKETS = dict(line.split() for line in secret("ceph-buckets").splitlines())
PREFIX = "covey-"


def put_user(bucket):
    """`user create` would take the secret on its command line."""
    user = PREFIX + bucket
    data = {
        "user_id": user,
        "display_name": user,
        "keys": [{"user": user, "access_key": bucket, "secret_key": BUCKETS[bucket]}],
        "max_buckets": 1,
        "op_mask": "read, write, delete",
        "type": "rgw",
    }
    run("radosgw-admin", "metadata", "put", f"user:{user}", given=json.dumps({"key": f"user:{user}", "data": data}))


def status_of(method, bucket):
    date = formatdate(usegmt=True)
    digest = hmac.digest(BUCKETS[bucket].encode(), f"{method}\n\n\n{date}\n/{bucket}".encode(), "sha1")
    headers = {"Date": date, "Authorization": f"AWS {bucket}:{base64.b64encode(digest).decode()}"}
    connection = HTTPConnection(HOST, int(PORT), timeout=60)
    try:
        connection.request(method, f"/{bucket}", headers=headers)
        return connection.getresponse().status
    finally:
        connection.close()


def make_buckets():
    for bucket in BUCKETS:
        if status_of("HEAD", bucket) != 200:
            put_user(bucket)
            status = status_of("PUT", bucket)
            need(status == 200, f"the bucket '{bucket}' cannot be made: the gateway answers {status}")
    for user in json.loads(run("radosgw-admin", "user", "list")):
        if user.startswith(PREFIX) and user[len(PREFIX) :] not in BUCKETS:
            run("radosgw-admin", "metadata", "put", f"user:{user}", given=json.dumps(without_keys(user)))


def without_keys(user):
    record = json.loads(run("radosgw-admin", "metadata", "get", f"user:{user}"))
    return {**record, "data": {**record["data"], "keys": []}}


end_on_term()
write(RUN / "own-key", persist(lambda: Ceph().key_for(NAME, mon="allow rw", mgr="allow r", osd="allow rwx")), OWNER)
options = ["--rgw-frontends", f"beast endpoint={HOST}:{PORT}", "--rgw-data", RUN]
daemon = Daemon("radosgw", "--name", NAME, "--keyring", RUN / "own-key", *options)
end_on_term(daemon.stop)
get_ready(make_buckets)
signal.pause()
