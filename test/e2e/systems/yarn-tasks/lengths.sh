#!/bin/sh
# A mapper: prints the length of each word, with a count of one.
tr ' ' '\n' | while read -r word; do printf '%s\t1\n' "${#word}"; done
