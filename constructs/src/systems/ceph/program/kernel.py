"""Says whether and how the kernel's client mounts the file system."""

import re

import keys

# Older kernels lack the attribute `ceph.client_id` and the option `ms_mode`.
LEAST = [5, 11]


def may_mount(wish, release, key):
    """`wish` is the prop `mount`. Without one, a Ceph with old keys mounts as it did in Covey 0.3.0."""
    is_wanted = wish == "auto" or (not wish and keys.type_of(key) == keys.OLD)
    return is_wanted and [int(one) for one in re.findall(r"\d+", release)[:2]] >= LEAST


def source_and_options(monitors, path):
    """The kernel speaks one protocol to all monitors, and port 3300 takes only the second."""
    second = [one for one in monitors if one.endswith(":3300")]
    # Without `noshare`, a new mount can inherit the identity of one that is locked out.
    return f"{','.join(second or monitors)}:{path}", ["noshare", *(["ms_mode=prefer-crc"] if second else [])]
