"""Asks the other members, and brings this one up to their data."""

import http.client
import itertools
import json
import os
import time

import garage
import tables
from garage import FAILURES, MEMBER, MEMBERS

OTHERS = [one for one in range(MEMBERS) if one != MEMBER]
STALLED_S = 300


def host_of(member):
    return f"{os.environ['COVEY_SERVICE']}--{member}.service.consul"


def fetch(member, question, body, timeout=30):
    connection = http.client.HTTPConnection(host_of(member), int(os.environ["PEER_PORT"]), timeout=timeout)
    return garage.exchange(connection, f"/{question}", body, garage.token("peers"))


def ask(member, question, **body):
    return json.loads(fetch(member, question, body))


def states():
    """The state of each other member that answers."""
    found = {}
    for member in OTHERS:
        try:
            found[member] = json.loads(fetch(member, "state", {}, timeout=2))
        except FAILURES:
            pass
    return found


def sources():
    """A write is on two members. So this one and any other complete one have all writes between them."""
    complete = [member for member, state in states().items() if state["complete"]]
    if OTHERS and not complete:
        raise OSError("no other member with data answers")
    return complete


def catch_up_rows(members):
    """Returns when this member has every row that they had at the call, or a later form of it."""
    for member in members:
        for table in tables.REPLICATED:
            after = ""
            while rows := ask(member, "page", table=table, after=after):
                await_rows(member, table, rows)
                after = max(rows)


def await_rows(member, table, rows):
    seen = {key: {digest} for key, digest in rows.items()}
    progress = time.monotonic()
    for turn in itertools.count():
        own = tables.digests(table, seen)
        lacking = {key: digests for key, digests in seen.items() if own[key] not in digests}
        if not lacking:
            return
        if len(lacking) < len(seen):
            progress = time.monotonic()
        elif time.monotonic() - progress > STALLED_S:
            raise OSError(f"{len(lacking)} rows of '{table}' have differed from member {member}'s for {STALLED_S} s")
        # Most differences are writes on their way. Garage looks for the others only every ten minutes,
        # and each member sends only its own rows.
        if turn % 25 == 4:
            for one in (member, MEMBER):
                if not is_sending(one, table):
                    garage.repair("tables", one)
        time.sleep(0.2)
        seen = lacking
        for key, digest in ask(member, "digests", table=table, keys=list(seen)).items():
            seen[key].add(digest)


def is_sending(member, table):
    """Garage would queue a further round behind this one."""
    answers = garage.admin("ListWorkers", {"busyOnly": True}, node=garage.IDS[member])["success"]
    return any(worker["name"] == f"{table} sync" for workers in answers.values() for worker in workers)


def copy_block(block, members, folder):
    """Returns False if no member has a sound copy."""
    for member in members:
        content = fetch(member, "block", {"block": block})
        ending = tables.ending_of(block, content)
        if ending is not None:
            garage.write_durably(tables.path_of(block, folder).with_suffix(ending), content)
            return True
    return False


def catch_up():
    members = sources()
    catch_up_rows(members)
    # Garage fetches missing blocks too, but slowly, and it cannot say when it has them all. An upload
    # that was cut leaves blocks that nobody has.
    for block in tables.counted_blocks(in_use=True):
        if not tables.file_of(block):
            copy_block(block, members, garage.BLOCKS)
