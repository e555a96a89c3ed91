# The check before and after a backup's snapshot. It exits with 0 when this member has every commit up to
# this moment. With `pointInTime`, the member's archive has them too.

import http.client
import os
import sys
import time

import mark
import unlogged

# Covey gives the check a minute.
deadline = time.monotonic() + 55
connection = http.client.HTTPConnection(os.environ["HOST"], int(os.environ["PORT_STATUS"]))
connection.request("GET", "/current")
answer = connection.getresponse()
if answer.status != 200:
    sys.exit(answer.read().decode())
unlogged.write_notes()
if "ARCHIVE_MIB" in os.environ:
    mark.main(deadline)
