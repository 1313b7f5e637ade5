"""Prints a request and its response in hexadecimal, for each version in the schemas of kafka-python.

Each array has two items, so that a field of a wrong size garbles the second. Each error is INVALID_REQUEST.
"""

import importlib
import pkgutil
import struct

import kafka.protocol
from kafka.protocol import types
from kafka.protocol.api import Request

KEYS = {0, 1, 2, 3, 8, 9, 10, 11, 12, 13, 14, 17, 18, 19, 20, 22, 24, 25, 26, 28, 36}
INVALID_REQUEST = 42


def value(name, kind, index):
    if isinstance(kind, types.Schema):
        return tuple(value(*field, index) for field in zip(kind.names, kind.fields))
    if isinstance(kind, types.Array):
        return [value(name, kind.array_of, item) for item in (0, 1)]
    if isinstance(kind, types.String):
        return f"t{index}" if name in ("topic", "topics", "name") else "text"
    if kind is types.TaggedFields:
        return {}
    if kind in (types.Bytes, types.CompactBytes):
        return b""
    if kind is types.BitField:
        return {1}
    if "error_code" in name:
        return INVALID_REQUEST
    return index if name.startswith("partition") else 7 if name in ("offset", "fetch_offset") else 1


def frame(header, schema):
    body = header + schema.encode(value("", schema, 0))
    return (struct.pack(">i", len(body)) + body).hex()


def descendants(base):
    return {each for child in base.__subclasses__() for each in {child} | descendants(child)}


for module in pkgutil.iter_modules(kafka.protocol.__path__):
    importlib.import_module(f"kafka.protocol.{module.name}")
requests = [each for each in descendants(Request) if each.API_KEY in KEYS and isinstance(each.API_VERSION, int)]
for request in sorted(requests, key=lambda each: (each.API_KEY, each.API_VERSION)):
    key, version = request.API_KEY, request.API_VERSION
    tags = b"\0" if request.FLEXIBLE_VERSION else b""
    # No client begins a connection with version 0 of Produce, which looks like ZooKeeper.
    if key or version:
        print(
            version,
            frame(struct.pack(">hhih", key, version, 1, 1) + b"c" + tags, request.SCHEMA),
            frame(struct.pack(">i", 1) + (b"" if key == 18 else tags), request.RESPONSE_TYPE.SCHEMA),
        )
