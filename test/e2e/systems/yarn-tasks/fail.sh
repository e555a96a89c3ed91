#!/bin/sh
# A mapper that fails, with a line that only its own log has.
echo "the mapper gives up after $(wc -l) lines" >&2
exit 3
