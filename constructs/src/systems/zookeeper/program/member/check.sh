#!/bin/bash
# Runs the function $1 of member.sh as a check.
# shellcheck source-path=SCRIPTDIR source=member.sh
. /program/member.sh

"$1"
