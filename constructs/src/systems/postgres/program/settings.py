# A member's settings, from its environment and its secrets.

import hashlib
import json
import shutil

import passwords
import rules
from data import DATA, VOLUME, programs_of, write_whole

CONFIG_FILE = "/dev/shm/patroni.yml"


def secret(name):
    with open("/run/secrets/" + name, encoding="utf-8") as file:
        return file.read()


def patroni_config():
    with open(CONFIG_FILE, encoding="utf-8") as file:
        return json.load(file)


def save_for_patroni(config):
    write_whole(CONFIG_FILE, json.dumps(config, ensure_ascii=False))


def usual_archive(size_mib):
    # The archiver's commit may lie some segments after the start of a mistake, and those must fit too.
    return max(size_mib // 10, min(128, size_mib // 4))


class Settings:
    # Only root can read the secrets, so this is made before the process changes its user.

    def __init__(self, env):
        self.name = rules.name_of(env["COVEY_MEMBER"])
        self.members = int(env["MEMBERS"])
        self.version = env.get("MAJOR_VERSION")
        self.upgrades = "UPGRADES" in env
        self.parameters = {key.lower(): value for key, value in json.loads(env["PARAMETERS"]).items()}
        self.size_mib = int(env.get("COVEY_MEMBER_MIB") or shutil.disk_usage(VOLUME).total >> 20)
        # None without `pointInTime`. The value 0 asks for the default.
        self.archive_mib = (int(env["ARCHIVE_MIB"]) or usual_archive(self.size_mib)) if "ARCHIVE_MIB" in env else None
        self.data_uid = env["DATA_UID"]
        self.restore_id = env.get("COVEY_RESTORE_ID")
        self.sql = f"{env['HOST']}:{env['PGPORT']}"
        self.api = f"{env['HOST']}:{env['PORT_API']}"
        self.status_address = (env["HOST"], int(env["PORT_STATUS"]))
        self.consul = {key: secret("consul-" + key) for key in ("url", "prefix", "token")}
        # `patronictl` sends it to other members as plain text, so it must not open the database.
        api_password = hashlib.sha256(f"api:{secret('members')}".encode()).hexdigest()
        self.api_login = {"username": "covey", "password": api_password}
        # Each list has the former passwords, and then the present one.
        self.passwords = {"postgres": passwords.values_of("password"), "members": passwords.values_of("members")}
        # The primary knows one of them. It changes to the present one when a member with that one leads.
        self.member_password = self.passwords["members"][0]

    def logins(self):
        # Patroni never sees the user's password: it cannot quote letters outside ASCII, and
        # members must reach each other while a new password rolls through them.
        return {
            "superuser": {"username": "postgres"},
            "replication": {"username": "replicator", "password": self.member_password},
            "rewind": {"username": "rewinder", "password": self.member_password},
        }

    def write_for_patroni(self, scope, version, founds):
        # The file has secrets, so it lies in memory.
        config = {
            "name": self.name,
            "namespace": self.consul["prefix"],
            "scope": scope,
            "consul": {"url": self.consul["url"], "token": self.consul["token"]},
            "restapi": {
                "listen": self.api,
                "connect_address": self.api,
                "authentication": self.api_login,
            },
            "watchdog": {"mode": "off"},
            "postgresql": self.for_postgresql(version),
        }
        # Without this section, Patroni founds no database.
        if founds:
            initdb = ["data-checksums", {"encoding": "UTF8"}, {"locale": "C.UTF-8"}]
            config["bootstrap"] = {"initdb": initdb, "dcs": rules.FIRST_CONFIG}
        save_for_patroni(config)

    def for_archive(self):
        # Replicas archive too, so that a backup has the whole log whichever member it comes from.
        command = f"python3 -B /program/archiver.py %p {self.archive_mib}"
        return {"archive_mode": "always", "archive_command": command} if self.archive_mib else {}

    def for_postgresql(self, version):
        return {
            "listen": self.sql,
            "connect_address": self.sql,
            "data_dir": DATA,
            "bin_dir": programs_of(version),
            "pgpass": "/dev/shm/pgpass",
            "use_unix_socket": True,
            "basebackup": {"checkpoint": "fast"},
            "authentication": self.logins(),
            "parameters": {
                "unix_socket_directories": "/tmp",
                # Patroni 4 keeps the log for an absent member for 30 minutes.
                "max_slot_wal_keep_size": f"{self.size_mib // 4}MB",
                # A replica that has just lost its primary may sleep this long before its promotion.
                "wal_retrieve_retry_interval": "500ms",
                **self.parameters,
                **self.for_archive(),
            },
            "pg_hba": [
                "local all all trust",
                *passwords.rules_for(programs_of(version)),
                "host all all all scram-sha-256",
                "host replication all all scram-sha-256",
            ],
        }
