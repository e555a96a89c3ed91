/**
 * Starts Patroni in an image with Debian's layout: `patroni` and `python3` on the path, the user
 * `postgres`, and /usr/lib/postgresql/VERSION/bin. Data keeps the major version that made it.
 *
 * A commit waits for one replica, and only that replica may become the primary, so nothing confirmed
 * is lost. `ttl` is at Patroni's floor, and `loop_wait` + 2 * `retry_timeout` must not exceed it.
 * Members send each other no commands, so the API's password is random. The file with the secrets
 * is in memory. Patroni never sees the user's password: it cannot quote letters outside ASCII, and
 * members must reach each other while a new password rolls through them.
 */
export const patroniProgram = `import json, os, pwd, secrets
env = os.environ
def secret(name):
    return open("/run/secrets/" + name).read()
data = "/data/postgres"
if os.path.exists(data + "/PG_VERSION"):
    version = open(data + "/PG_VERSION").read().strip()
else:
    version = max(os.listdir("/usr/lib/postgresql"), key=float)
passwords = {"postgres": secret("password"), "replicator": secret("members"), "rewinder": secret("members")}
def login(role):
    return {"username": role, "password": passwords[role]}
sql, api = (env["HOST"] + ":" + env[port] for port in ("PGPORT", "PORT_API"))
config = {
    "name": "member" + env["COVEY_MEMBER"],
    "namespace": secret("consul-prefix"),
    "scope": env["DATA_UID"],
    "consul": {"url": secret("consul-url"), "token": secret("consul-token")},
    "restapi": {"listen": api, "connect_address": api, "authentication": {"username": "covey", "password": secrets.token_hex()}},
    "watchdog": {"mode": "off"},
    "bootstrap": {
        "initdb": ["data-checksums", {"encoding": "UTF8"}, {"locale": "C.UTF-8"}],
        "dcs": {
            "ttl": 20, "loop_wait": 2, "retry_timeout": 9,
            "synchronous_mode": True,
            "synchronous_mode_strict": env["STRICT"] == "true",
            "postgresql": {"use_pg_rewind": True},
        },
    },
    "postgresql": {
        "listen": sql, "connect_address": sql, "data_dir": data,
        "bin_dir": "/usr/lib/postgresql/" + version + "/bin",
        "pgpass": "/dev/shm/pgpass",
        "callbacks": {"on_start": "sh /dev/shm/started", "on_role_change": "sh /dev/shm/started"},
        "use_unix_socket": True,
        "basebackup": {"checkpoint": "fast"},
        "authentication": {"superuser": {"username": "postgres"}, "replication": login("replicator"), "rewind": login("rewinder")},
        "parameters": {"unix_socket_directories": "/tmp", **json.loads(env["PARAMETERS"])},
        "pg_hba": ["local all all trust", "host all all all scram-sha-256", "host replication all all scram-sha-256"],
    },
}
user = pwd.getpwnam("postgres")
os.setgroups([])
os.setgid(user.pw_gid)
os.setuid(user.pw_uid)
os.umask(0o077)
# No other task has the volume, and another process of this container may have that number.
if os.path.exists(data + "/postmaster.pid"):
    os.remove(data + "/postmaster.pid")
with open("/dev/shm/patroni.yml", "w") as file:
    json.dump(config, file, ensure_ascii=False)
# A primary applies the password and the strictness, which may have changed since the first start.
with open("/dev/shm/password.sql", "w") as file:
    file.write("set synchronous_commit = local; set log_statement = none; set log_min_error_statement = panic;")
    for role, password in passwords.items():
        file.write("alter role %s password '%s';" % (role, password.replace("'", "''")))
with open("/dev/shm/started", "w") as file:
    file.write("""[ "$2" != replica ] || exit 0
until psql -q -v ON_ERROR_STOP=1 -f /dev/shm/password.sql; do sleep 1; done
until patronictl -c /dev/shm/patroni.yml edit-config -q --force -s "synchronous_mode_strict=$STRICT"; do sleep 1; done
""")
env["HOME"] = user.pw_dir
os.execvp("patroni", ["patroni", "/dev/shm/patroni.yml"])
`;
