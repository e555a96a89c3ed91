# The check before a backup. It exits with 0 when this member has every commit up to this moment.

import http.client
import os
import sys

connection = http.client.HTTPConnection(os.environ["HOST"], int(os.environ["PORT_STATUS"]))
connection.request("GET", "/current")
answer = connection.getresponse()
if answer.status != 200:
    sys.exit(answer.read().decode())
