# Covey runs this when a backup of this member is stored. It tells all members which log that backup has,
# and each then keeps the segments that follow.

import os
import sys

from archive import Archive
from settings import Settings, patroni_config
from store import Store

archive = Archive()
manifest = archive.read("manifest")
if manifest and archive.read("marked-for") == os.environ["COVEY_BACKUP"]:
    store = Store(Settings(os.environ).consul, patroni_config()["scope"])
    if not store.write("covey/stored", {"manifest": manifest}, store.read()):
        sys.exit("another member has noted a backup meanwhile")
