"""Reports Ceph's health. Its container is also the place for `covey exec NAME ceph ...`."""

import time

import health
import keys
from common import FAILURES, FILE_SYSTEM, Ceph, end_on_term, get_ready, report

BYPASS = (
    "this version of Ceph has a login bypass (CVE-2025-30156), by which any key can gain all rights: "
    "see 'Versions and keys' in docs/systems/ceph.md"
)
ceph = Ceph()
end_on_term()
get_ready(lambda: ceph.ask_manager("fs subvolume ls", vol_name=FILE_SYSTEM))
while True:
    try:
        status, tree = ceph.ask("status"), ceph.ask("osd tree")["nodes"]
        for subject in health.SUBJECTS:
            sentences, is_error = subject(status, tree)
            report(subject.__name__, "; ".join(sentences), 2 if is_error else 1)
        report("keys", "" if keys.takes_new(ceph.ask("mon dump")) else BYPASS)
    except FAILURES as error:
        report("daemons", f"no majority of Ceph's monitors answers ({error}), so tasks wait: bring their nodes back", 2)
    time.sleep(5)
