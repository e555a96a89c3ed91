#!/bin/bash
# Fails if Covey's Java does not fit the image's Spark. prepare.sh or Recovery.java has then left the reason.
# shellcheck source-path=SCRIPTDIR source=common.sh
. /program/common.sh

[[ -e $folder/unknown-spark ]] || exit 0
echo "Spark uses its own, slower recovery from dead hosts, because the image's Spark differs from the tested 4.1.2;" \
  "use that version, or upgrade Covey ($(head -c 200 "$folder/unknown-spark"))"
exit 1
