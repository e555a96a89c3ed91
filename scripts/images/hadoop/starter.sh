#!/bin/bash
# The official entrypoint runs its arguments unquoted, so a word with blanks falls apart. This one
# leaves out the variables from which the official one writes settings and formats a NameNode.
# shellcheck disable=SC2068
$@
