#!/bin/bash
# shellcheck source-path=SCRIPTDIR source=common.sh
. /program/common.sh

page "$HOST:$PORT_WEB/api/v1/version"
