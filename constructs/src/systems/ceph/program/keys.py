"""Ceph's two types of keys. With the older one, a key with few rights can gain all (CVE-2025-30156)."""

import base64
import struct

OLD, NEW = "aes", "aes256k"
# By type, its number and the bytes of its secret.
FORMATS = {OLD: (1, 16), NEW: (2, 32)}
ALL = {"mon": "allow *", "mgr": "allow *", "osd": "allow *", "mds": "allow *"}
# docs/systems/ceph.md asks these of a Ceph that Covey does not run.
OF_VOLUMES = {
    "mon": 'allow r, allow command \\"osd blocklist\\"',
    "mgr": "allow rw",
    "osd": "allow rw tag cephfs *=*",
    "mds": "allow *",
}


def derive(secret, kind):
    """Covey's own secrets are hexadecimal. A key has twelve bytes for its type, age and length before its secret."""
    number, size = FORMATS[kind]
    return base64.b64encode(struct.pack("<HQH", number, 0, size) + bytes.fromhex(secret)[:size]).decode()


def type_of(key):
    """None: Covey does not know the type."""
    number = base64.b64decode(key)[0]
    return next((kind for kind, (known, _) in FORMATS.items() if known == number), None)


def user_for(user, kind):
    """A mount keeps its key and its image for as long as it runs, so each type has its own user for mounts."""
    return f"client.{user}-{kind}" if (user, kind) == ("volumes", NEW) else f"client.{user}"


def preferred_by(monitors):
    """`monitors` is the answer to `mon dump`."""
    return monitors.get("auth_preferred_cipher", {}).get("name", OLD)


def takes_new(monitors):
    """Ceph sets this feature when all its monitors have it."""
    return "cephx_auth_aes256k" in monitors["features"]["persistent"]


def keyring(name, key, caps=None):
    lines = [f"[{name}]", f"key = {key}", *(f'caps {kind} = "{cap}"' for kind, cap in (caps or {}).items())]
    return "\n".join(lines) + "\n"
