#!/bin/sh
# Sets up the database DATABASE, and does so again on each new primary: after a restore, the data may
# lack the database, or have another password. Ends when PostgreSQL refuses a statement.
set -u

# shellcheck source-path=SCRIPTDIR source=primary.sh
. /program/primary.sh

password=$(cat /run/secrets/password && echo .)
password=${password%.}
if [ -z "$password" ] || [ "$(printf %s "$password" | tr -d '\r\n')" != "$password" ]; then
  echo "covey: the password of database '$DATABASE' must be one line that is not empty"
  exit 1
fi

# PostgreSQL's own refusal names no locale that would work. The members have the same image.
if [ -n "${DATABASE_LOCALE-}" ] && ! locale -a | tr -d - | grep -Fqix "$(echo "$DATABASE_LOCALE" | tr -d -)"; then
  echo "covey: database '$DATABASE': the image has no locale '$DATABASE_LOCALE'. Choose another image, or one of these: $(locale -a | xargs)"
  exit 1
fi

statement_failed=3

declare_until_refused() {
  while :; do
    # psql asks twice for the owner's password, and sends only its hash.
    printf '%s\n%s\n' "$password" "$password" | run_on_primary /program/declare.sql --output /dev/null
    [ $? -ne $statement_failed ] || return
    sleep 2
  done
}

# In a log, psql's questions would look as if it waited for somebody.
without_prompts() {
  while IFS= read -r line; do
    case $line in
      "Enter new password"* | "Enter it again"*) ;;
      *) printf '%s\n' "$line" ;;
    esac
  done
}

{ declare_until_refused 2>&1 >&3 | without_prompts >&2; } 3>&1
exit 1
