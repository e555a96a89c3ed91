# Moves the primary to its synchronous replica in a fraction of a second.
#
# Patroni's own switchover stops commits for over 3 s: the primary sleeps for 1 s before it releases
# the leader's key, and the replica whose confirmation the next primary needs sleeps for 2 s. Here the
# key goes straight to the successor, so each Patroni wakes up and finds the new leader at once.
# That key is no public interface, so any other Patroni than a known one does its own switchover.

import contextlib
import os
import time

import data
import rules
from store import status_at

# stop.py asks the member's main process by these files.
LEAVING = "/dev/shm/leaving"
SUCCESSOR = "/dev/shm/successor"
# A request lapses, because an update may be called off before the member stops.
LEAVES_WITHIN_S = 60
# In these versions, the leader's key holds the leader's name and is locked by that member's session.
# docs/reference/postgres.md names them.
KNOWN_PATRONIS = ("3.0.", "3.1.", "3.2.", "3.3.", "4.0.", "4.1.")


def announce(successor):
    with open(LEAVING, "w"):
        pass
    if successor:
        data.write_whole(SUCCESSOR, successor)


def is_leaving():
    return os.path.exists(LEAVING) and time.time() - os.path.getmtime(LEAVING) < LEAVES_WITHIN_S


def take_request():
    # Returns the successor's name once for each request.
    with contextlib.suppress(FileNotFoundError), open(SUCCESSOR) as file:
        os.remove(SUCCESSOR)
        return file.read() if is_leaving() else None
    return None


def why_not_pass_key(keys):
    # Why Patroni must move the leader's key itself. Every member reads that key, so all versions count.
    for name, member in sorted(keys.below("members/").items()):
        version = str(member.get("version", "of an unknown version"))
        if not version.startswith(KNOWN_PATRONIS):
            return f"{name} runs Patroni {version}, which Covey does not know"
    session = keys.session("leader")
    if not session or session != keys.session("members/" + keys.leader) or keys.flags("leader"):
        return "the leader's key has an unknown form"
    return None


def hand_over(store, name, successor):
    # This member's Patroni must be dead, or it would start the server again. Its session keeps the
    # leader's key for 10 s at least. Raises OSError, and then the member goes on as the leader.
    keys = store.read()
    session = keys.session("members/" + successor)
    if keys.leader != name or successor not in keys.standbys or not session:
        raise OSError(f"{successor} is not the synchronous replica of this member")
    data.stop_server()
    store.pass_leader(keys, successor, session)
    data.say(f"handed the primary over to {successor}")
    # Clients wait for the promotion, so this member's own start must not compete with it.
    for _ in range(10):
        time.sleep(0.5)
        if rules.is_primary(status_at(keys.api_of(successor))):
            break
