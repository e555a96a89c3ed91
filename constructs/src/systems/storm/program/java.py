"""Writes Storm's settings, and makes the command lines that bin/storm would, which starts four JVMs for one."""

import json
import os
from pathlib import Path

import nimbus

HOME = "/apache-storm"
# The folder is in memory, because it holds ZooKeeper's password.
CONF = Path(os.environ["STORM_CONF_DIR"])
LOGIN = Path("/run/secrets/zookeeper-jaas.conf")
OPTIONS = [f"-Djava.security.properties={CONF}/java.security", "-Dzookeeper.fips-mode=false"]
# Daemons compute little. With these options they start faster and stay smaller.
SMALL = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]


def configure(own):
    CONF.mkdir(mode=0o700, exist_ok=True)
    # Java would remember the address of a dead nimbus for 30 s.
    security = ["networkaddress.cache.ttl=1", "networkaddress.cache.negative.ttl=1"]
    if LOGIN.exists():
        # Workers have ZooKeeper's classes only under Storm's name for them.
        (CONF / "jaas.conf").write_bytes(
            LOGIN.read_bytes().replace(b"  org.apache.zookeeper.", b"  org.apache.storm.shade.org.apache.zookeeper.", 1)
        )
        # Storm takes the usual property, java.security.auth.login.config, for a sign of Kerberos.
        security.append(f"login.config.url.1=file:{CONF}/jaas.conf")
    (CONF / "java.security").write_text("\n".join(security))
    # bin/storm reads this file, so that its commands can log in to ZooKeeper, too.
    (CONF / "storm-env.sh").write_text(f"export JDK_JAVA_OPTIONS='{' '.join(OPTIONS)}'\n")
    write_settings(CONF, own)


def write_settings(folder, own):
    settings = {
        **json.loads(os.environ["STORM_SETTINGS"]),
        "nimbus.seeds": nimbus.seeds(),
        "nimbus.thrift.port": int(os.environ["NIMBUS_PORT"]),
        "storm.log.dir": "/tmp/logs",
        "storm.log4j2.conf.dir": "/program",
    }
    if "ZOOKEEPER_CONNECT" in os.environ:
        servers = [one.split(":") for one in os.environ["ZOOKEEPER_CONNECT"].split(",")]
        settings["storm.zookeeper.servers"] = [host for host, _ in servers]
        settings["storm.zookeeper.port"] = int(servers[0][1])
    # JSON is YAML, too.
    (folder / "storm.yaml").write_text(json.dumps({**settings, **own}, indent=1))


def command(main, class_path, options=()):
    return [
        f"{os.environ['JAVA_HOME']}/bin/java",
        *SMALL,
        *OPTIONS,
        f"-Dstorm.home={HOME}",
        "-Dlog4j.configurationFile=/program/cluster.xml",
        *options,
        "-cp",
        ":".join(map(str, class_path)),
        main,
    ]


def server_command(main, options=(), folders=()):
    libraries = [f"{HOME}/{folder}/*" for folder in ("lib", "extlib", "extlib-daemon", *folders)]
    return command(main, [*libraries, CONF], options)


def daemon_command(name, main, folders=()):
    options = [
        f"-Xmx{os.environ['HEAP_MIB']}m",
        f"-Ddaemon.name={name}",
        "-Djava.deserialization.disabled=true",
        # A supervisor would wait ten minutes for a dead nimbus, and send no heartbeats meanwhile. The
        # setting is not in storm.yaml, because a submission takes longer.
        "-Dstorm.options=storm.thrift.socket.timeout.ms=5000",
    ]
    return server_command(main, options, folders)


def become(words):
    os.execv(words[0], words)
