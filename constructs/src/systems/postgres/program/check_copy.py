# Covey runs this on a restored copy: to replay its log up to a time, or else as a drill.

import os

from drill import drill
from lone_server import run_check
from replay import replay

if __name__ == "__main__":
    time = os.environ.get("COVEY_RESTORE_TIME")
    run_check(lambda: replay(time) if time else drill())
