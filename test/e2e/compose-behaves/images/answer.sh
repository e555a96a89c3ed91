#!/bin/sh
# Says who answers, and adds the query to the journal. The test writes /dev/shm/who.
[ -z "$QUERY_STRING" ] || echo "$QUERY_STRING" >>"$JOURNAL"
printf 'Content-Type: text/plain\r\n\r\n%s:%s\n' "$(cat /dev/shm/who 2>/dev/null)" "$ANSWERS_AT"
