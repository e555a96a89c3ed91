"""Thrift's binary protocol in frames, as Nimbus speaks it. A struct is a dict by field number."""

import io
import struct
from collections import namedtuple

CALL, REPLY, EXCEPTION = 1, 2, 3
BOOL, I32, STRING, STRUCT, MAP, SET, LIST = 2, 8, 11, 12, 13, 14, 15
NUMBERS = {BOOL: "?", 3: "b", 4: "d", 6: "h", I32: "i", 10: "q"}
VERSION = 0x80010000

# A value that stays encoded, so that it can be passed on without knowing its types.
Raw = namedtuple("Raw", "kind data")
Message = namedtuple("Message", "kind name sequence fields")


def unpack(source, form):
    return struct.unpack("!" + form, source.read(struct.calcsize("!" + form)))


def read(source, kind):
    if kind in NUMBERS:
        return unpack(source, NUMBERS[kind])[0]
    if kind == STRING:
        return source.read(read(source, I32)).decode(errors="replace")
    if kind == STRUCT:
        return {number: read(source, inner) for number, inner in field_heads(source)}
    if kind == MAP:
        # A map is a list of pairs, because its keys may be structs.
        key, value, count = unpack(source, "bbi")
        return [(read(source, key), read(source, value)) for _ in range(count)]
    if kind in (SET, LIST):
        inner, count = unpack(source, "bi")
        return [read(source, inner) for _ in range(count)]
    raise ValueError(f"Thrift has no type {kind}")


def field_heads(source):
    while kind := unpack(source, "b")[0]:
        yield unpack(source, "h")[0], kind


def value_of(raw):
    return read(io.BytesIO(raw.data), raw.kind)


def raw_of(value):
    if isinstance(value, Raw):
        return value
    if isinstance(value, bool):
        return Raw(BOOL, struct.pack("!?", value))
    if isinstance(value, int):
        return Raw(I32, struct.pack("!i", value))
    if isinstance(value, str):
        text = value.encode()
        return Raw(STRING, struct.pack("!i", len(text)) + text)
    fields = ((number, raw_of(one)) for number, one in value.items())
    return Raw(STRUCT, b"".join(struct.pack("!bh", raw.kind, number) + raw.data for number, raw in fields) + b"\0")


def send(connection, message):
    head = struct.pack("!I", VERSION | message.kind)
    body = head + b"".join(raw_of(part).data for part in (message.name, message.sequence, message.fields))
    connection.sendall(struct.pack("!i", len(body)) + body)


def receive(connection):
    """Returns the next message, whose fields are Raw."""
    frame = exactly(connection, struct.unpack("!I", exactly(connection, 4))[0])
    source = io.BytesIO(frame)
    kind, name, sequence = unpack(source, "I")[0] & 0xFF, read(source, STRING), read(source, I32)
    fields = {}
    for number, inner in field_heads(source):
        start = source.tell()
        read(source, inner)
        fields[number] = Raw(inner, frame[start : source.tell()])
    return Message(kind, name, sequence, fields)


def exactly(connection, size):
    data = bytearray()
    while len(data) < size:
        part = connection.recv(min(size - len(data), 1 << 16))
        if not part:
            raise ConnectionError("the peer has closed the connection")
        data += part
    return bytes(data)
