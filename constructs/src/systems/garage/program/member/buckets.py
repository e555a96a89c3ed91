"""Sets up a bucket with its keys and domains, as its keeper asks."""

import hashlib
import time

from garage import LINE, Refusal, admin

KEY_NAME = "covey"
RIGHTS = ("read", "write", "owner")
CHECK_AGAIN_S = 30

# For each bucket: the last order with its `has_room`, and when it was carried out.
done = {}


def id_of(secret):
    """Garage cannot change the secret of a key, so each secret has an id of its own."""
    return "GK" + hashlib.sha256(secret.encode()).hexdigest()[:24]


def find(alias):
    try:
        return admin("GetBucketInfo", globalAlias=alias)
    except Refusal as refusal:
        if refusal.status != 404:
            raise
        return None


def declare(order, has_room):
    """A keeper repeats its order every two seconds, so that it soon hears of a restore."""
    last, at = done.get(order["name"], (None, 0))
    if order["line"] != LINE or last != (order, has_room) or time.monotonic() > at + CHECK_AGAIN_S:
        carry_out(order, has_room)
        done[order["name"]] = (order, has_room), time.monotonic()
    return LINE


def carry_out(order, has_room):
    found = find(order["name"])
    bucket = found or admin("CreateBucket", {"globalAlias": order["name"]})
    wanted = {id_of(secret): secret for secret in order["secrets"]}
    keys = {key["accessKeyId"]: key for key in bucket["keys"]}
    for key, secret in wanted.items():
        if key not in keys:
            import_key(key, secret)
        grant(bucket, key, keys.get(key), {"read": True, "write": has_room, "owner": True})
    # A keeper and its successor run side by side for a moment. So each takes things away only once, and
    # again after a restore.
    if not found or order["line"] != LINE:
        for key in keys.keys() - wanted.keys():
            # The key stays, because the id of a deleted one can never be imported again.
            if keys[key]["name"] == KEY_NAME:
                grant(bucket, key, keys[key], dict.fromkeys(RIGHTS, False))
        publish(bucket, order["domains"])


def import_key(key, secret):
    try:
        admin("ImportKey", {"accessKeyId": key, "secretAccessKey": secret, "name": KEY_NAME})
    except Refusal as refusal:
        if refusal.status != 409:
            raise


def grant(bucket, key, known, rights):
    for call, value in (("AllowBucketKey", True), ("DenyBucketKey", False)):
        changed = [one for one in RIGHTS if rights[one] == value != bool(known and known["permissions"][one])]
        if changed:
            admin(call, {"bucketId": bucket["id"], "accessKeyId": key, "permissions": dict.fromkeys(changed, True)})


def publish(bucket, domains):
    """Garage finds the bucket of a domain by an alias. A bucket's own name has no dot."""
    for alias in bucket["globalAliases"]:
        if "." in alias and alias not in domains:
            admin("RemoveBucketAlias", {"bucketId": bucket["id"], "globalAlias": alias})
    for domain in set(domains) - set(bucket["globalAliases"]):
        if former := find(domain):
            admin("RemoveBucketAlias", {"bucketId": former["id"], "globalAlias": domain})
        admin("AddBucketAlias", {"bucketId": bucket["id"], "globalAlias": domain})
    if bucket["websiteAccess"] != bool(domains):
        access = {"enabled": True, "indexDocument": "index.html"} if domains else {"enabled": False}
        admin("UpdateBucket", {"websiteAccess": access}, id=bucket["id"])
