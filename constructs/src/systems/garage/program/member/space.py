"""Says how full the volume is. Garage 2.2 confirms a block that a full disk has cut, so uploads must end before that."""

import shutil
import sys

MIB = 2**20


def free_and_reserve():
    total, _, free = shutil.disk_usage("/data")
    return free, min(max(total // 20, 32 * MIB), 1024 * MIB)


def has_room():
    free, reserve = free_and_reserve()
    return free > reserve


if __name__ == "__main__":
    free, reserve = free_and_reserve()
    if free <= reserve:
        print(f"the volume has only {free // MIB} MiB free, so the buckets are read-only: raise size")
        sys.exit(2)
    if free <= 3 * reserve:
        sys.exit(f"the buckets become read-only below {reserve // MIB} MiB free: raise size, or delete objects")
