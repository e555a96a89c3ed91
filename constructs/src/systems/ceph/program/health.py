"""Says in words how Ceph is. Each of SUBJECTS returns its sentences, and whether data is out of reach."""

SPACE = {"OSD_FULL", "POOL_FULL", "OSD_NEARFULL", "POOL_NEARFULL", "OSD_BACKFILLFULL", "POOL_BACKFILLFULL"}
SPACE |= {"PG_BACKFILL_FULL", "PG_RECOVERY_FULL"}
DAEMONS = {"MON_DOWN", "OSD_DOWN", "OSD_HOST_DOWN", "MGR_DOWN", "MDS_ALL_DOWN", "FS_DEGRADED", "FS_WITH_FAILED_MDS"}
DAEMONS |= {"MDS_INSUFFICIENT_STANDBY"}
COPIES = {"PG_AVAILABILITY", "PG_DEGRADED", "OBJECT_MISPLACED"}
ADVICE = {
    "MON_CLOCK_SKEW": "run NTP on the monitors' nodes",
    "MON_DISK_LOW": "free some disk on the monitors' nodes",
    "OSD_UPGRADE_FINISHED": "end the upgrade with 'ceph osd require-osd-release' and that name",
}
DEFAULT_ADVICE = "'ceph health detail' says more"


def checks_of(status):
    return {name: one for name, one in status["health"]["checks"].items() if not one.get("muted")}


def lacks_metadata(status):
    return bool({"MDS_ALL_DOWN", "FS_DEGRADED", "FS_WITH_FAILED_MDS"} & set(checks_of(status)))


def daemons(status, tree):
    checks, said = checks_of(status), []
    down = {one["id"] for one in tree if one["type"] == "osd" and one["status"] == "down"}
    if hosts := sorted(one["name"] for one in tree if one["type"] == "host" and down & set(one["children"])):
        disks = "1 disk is" if len(down) == 1 else f"{len(down)} disks are"
        said.append(f"{disks} missing on {', '.join(hosts)}: bring that back, or name another in the program")
    if "MON_DOWN" in checks and not status["quorum_names"]:
        said.append("the monitors elect a leader")
    elif "MON_DOWN" in checks:
        present, wanted = len(status["quorum_names"]), status["monmap"]["num_mons"]
        said.append(f"{present} of {wanted} monitors run, and Ceph stops without a majority: bring their nodes back")
    if "MGR_DOWN" in checks:
        said.append("no manager runs, so no volume can be made or saved")
    is_down = lacks_metadata(status)
    if is_down:
        said.append("no metadata server is active, so tasks wait for their files")
    elif "MDS_INSUFFICIENT_STANDBY" in checks:
        said.append("the metadata server has no standby")
    return said, is_down


def copies(status, _tree):
    groups, said = status["pgmap"], []
    states = groups.get("pgs_by_state", [])
    inactive = sum(one["count"] for one in states if "active" not in one["state_name"].split("+"))
    is_blocked = inactive > 0 and "PG_AVAILABILITY" in checks_of(status)
    is_copying = any(word in one["state_name"] for one in states for word in ("recovering", "backfilling"))
    if is_blocked:
        said.append(
            f"{inactive} of {groups['num_pgs']} parts of the data have fewer than two copies, so tasks wait for them: bring disks back"
        )
    if groups.get("degraded_objects") or any("undersized" in one["state_name"] for one in states):
        doing = (
            "Ceph makes them again"
            if is_copying
            else "Ceph makes them again when it has given up the missing disks, if three nodes have room"
        )
        said.append(f"{groups.get('degraded_ratio', 0):.0%} of all copies are missing; {doing}")
    if groups.get("misplaced_objects"):
        said.append(f"{groups['misplaced_ratio']:.0%} of all copies are being moved to other disks")
    return said, is_blocked


def space(status, _tree):
    checks, groups = set(checks_of(status)), status["pgmap"]
    if not checks & SPACE:
        return [], False
    is_full = bool(checks & {"OSD_FULL", "POOL_FULL"})
    state = "full, and takes no writes" if is_full else "nearly full"
    share = groups["bytes_used"] / max(1, groups["bytes_total"])
    said = [f"Ceph is {state}; {share:.0%} of all disks are used, and the fullest counts: add disks, or delete data"]
    if "PG_RECOVERY_FULL" in checks:
        said.append(
            "a full disk copies nothing to others: if those have room, run 'ceph osd set-full-ratio 0.95', and set it back afterwards"
        )
    return said, is_full


def other(status, _tree):
    rest = {name: one for name, one in checks_of(status).items() if name not in SPACE | DAEMONS | COPIES}
    said = [f"{one['summary']['message']}: {ADVICE.get(name, DEFAULT_ADVICE)}" for name, one in sorted(rest.items())]
    return said, any(one["severity"] == "HEALTH_ERR" for one in rest.values())


SUBJECTS = [daemons, copies, space, other]
