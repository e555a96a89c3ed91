# shellcheck shell=sh
# Connects to the member. The password goes by the environment, because all can see a command line.

# connect SECONDS USER SECRET [OPTION...]. With 0 seconds it has no deadline.
connect() (
  seconds=$1 user=$2
  # The dot keeps line breaks at the password's end.
  MYSQL_PWD=$(cat "/run/secrets/$3" && echo .)
  export MYSQL_PWD="${MYSQL_PWD%.}"
  shift 3
  exec timeout "$seconds" mariadb --no-defaults --host="$SERVER_HOST" --port="$SERVER_PORT" --protocol=tcp \
    --user="$user" --connect-timeout=5 --default-character-set=utf8mb4 --batch --skip-column-names \
    --skip-ssl-verify-server-cert --skip-reconnect --skip-print-query-on-error "$@"
)

# Runs the standard input as root, with the database's name in @name. A member whose machine has died
# would never answer, so there is a deadline.
as_root() {
  connect 40 root root-password --init-command="SET sql_mode = '', @name = '$DATABASE'" "$@"
}
