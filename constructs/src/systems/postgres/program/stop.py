# Covey runs this before it stops the member: first with `may`, then with `before`. It exits with 0
# when the stop can go on, and otherwise prints why not.

import os
import sys
import time

import data
import handover
import rules
from settings import Settings, patroni_config
from store import Store, status_at

# A replica is current for a stop if it replays the primary's present log within this time.
REPLAYS_WITHIN_S = 1
ROLES_MOVE_WITHIN_S = 30
CHECKPOINT_WITHIN_S = 240


def check(store, name):
    # Returns the member that must become the primary first, if any.
    keys = store.read()
    roles = keys.roles_for(name)
    primary = status_at(keys.api_of(keys.leader))
    if roles.spares:
        time.sleep(REPLAYS_WITHIN_S)
    current = [one for one in roles.spares if rules.has_replayed(primary, one, status_at(keys.api_of(one)))]
    why = roles.why_not_stop(primary, current)
    if why:
        sys.exit(why)
    return roles.successor(current)


def give_up_roles(store, name):
    successor = None
    if store.read().roles_for(name).must_hand_over:
        # Clients wait for the checkpoint of the shutdown. The second one here writes what has changed
        # during the first, so that little is left.
        for _ in range(2):
            data.psql("dbname=postgres", "checkpoint", within_s=CHECKPOINT_WITHIN_S)
        successor = check(store, name)
    # Clients would wait for the archiver too. The member archives the rest after its next start.
    if "ARCHIVE_MIB" in os.environ:
        data.rest_archiver()
    handover.announce(successor)
    deadline = time.monotonic() + ROLES_MOVE_WITHIN_S
    while why := store.read().roles_for(name).why_needed():
        if time.monotonic() > deadline:
            sys.exit(why)
        time.sleep(0.5)


def main(step):
    settings = Settings(os.environ)
    data.become_postgres()
    try:
        store = Store(settings.consul, patroni_config()["scope"])
        {"may": check, "before": give_up_roles}[step](store, settings.name)
    except OSError as error:
        sys.exit(f"Consul or the member's server does not answer: {error}")


if __name__ == "__main__":
    main(sys.argv[1])
