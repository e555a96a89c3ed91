#!/bin/sh
# Logs in anew for each row. Prints "confirmed ROW MILLISECONDS" after a commit, and else the error.
export MYSQL_PWD="$DB_PASSWORD"
while :; do
  row=$(date +%s%N)
  timeout 15 mariadb --host="$DB_HOST" --port="$DB_PORT" --user="$DB_USER" --skip-ssl --skip-print-query-on-error \
    --execute "CREATE TABLE IF NOT EXISTS ledger (id BIGINT PRIMARY KEY); INSERT INTO ledger VALUES ($row)" \
    "$DB_NAME" 2>&1 && echo "confirmed $row $(date +%s%3N)"
  sleep 0.3
done
