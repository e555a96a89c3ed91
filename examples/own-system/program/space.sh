#!/bin/sh
used=$(du -sm /data | cut -f 1)
echo "The streams take over 80% of a member's volume. Raise size, or give the streams limits."
[ "$((used * 100))" -le "$((COVEY_MEMBER_MIB * 80))" ]
