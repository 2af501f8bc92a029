"""Converts records to and from the JSON format of the HTTP API."""

from __future__ import annotations

import base64
import json
from dataclasses import dataclass, field
from typing import Any, Mapping

__tracebackhide__ = True


@dataclass
class Record:
    """A Kafka record.

    In a record that was read, the key and the value are `bytes` or `None`, and the headers are a list of
    `(name, bytes or None)` in their original order. To write a record, you can also use `str` and JSON values, and a
    mapping for the headers.

    With a schema registry, `decoded` and `decoded_key` have the data that was written with a schema, and
    `decode_error` says why it could not be decoded.
    """

    value: Any
    key: Any = None
    headers: Any = field(default_factory=list)
    partition: int | None = None
    offset: int | None = None
    timestamp: int | None = None
    decoded: Any = None
    decoded_key: Any = None
    decode_error: str | None = None


def _encode(name: str, data: Any) -> dict[str, Any]:
    if isinstance(data, (bytes, bytearray, memoryview)):
        return {f"{name}_base64": base64.b64encode(bytes(data)).decode()}
    return {name: data if data is None or isinstance(data, str) else json.dumps(data)}


def _decode(name: str, fields: dict[str, Any]) -> bytes | None:
    if name not in fields:
        return base64.b64decode(fields[f"{name}_base64"])
    return None if fields[name] is None else fields[name].encode()


def _encode_header(header: Any) -> dict[str, Any]:
    if not isinstance(header, (tuple, list)) or len(header) != 2:
        raise TypeError(f"headers must be a mapping or a list of (name, value) pairs, but contain {header!r}")
    name, value = header
    return {"key": name.decode() if isinstance(name, bytes) else name, **_encode("value", value)}


def to_json(record: Any, has_schema: bool = False) -> dict[str, Any]:
    """Encodes a `Record`, or a value without a key. The cluster applies a schema to the value's JSON."""
    if isinstance(record, Mapping) and {"value"} < record.keys() <= {"value", "key", "headers"}:
        raise TypeError(f"{record!r} is ambiguous; use Record(**fields) for a record, or Record(fields) for JSON")
    if not isinstance(record, Record):
        record = Record(record)
    headers = record.headers.items() if isinstance(record.headers, Mapping) else record.headers or ()
    return {
        **_encode("key", record.key),
        **_encode("value", json.dumps(record.value) if has_schema and record.value is not None else record.value),
        **({} if record.timestamp is None else {"timestamp": record.timestamp}),
        "headers": [_encode_header(header) for header in headers],
        "partition": record.partition,
    }


def from_json(fields: dict[str, Any]) -> Record:
    headers = [(header["key"], _decode("value", header)) for header in fields["headers"]]
    position = {name: fields[name] for name in ("partition", "offset", "timestamp")}
    decoded = {
        "decoded": json.loads(fields.get("value_json", "null")),
        "decoded_key": json.loads(fields.get("key_json", "null")),
        "decode_error": fields.get("value_error", fields.get("key_error")),
    }
    return Record(_decode("value", fields), _decode("key", fields), headers, **position, **decoded)


def id_text(record_id: Any) -> str | None:
    """Formats a match function's result as the cluster formats keys and values, so that 7, "7" and b"7" match."""
    if not isinstance(record_id, (bytes, bytearray)):
        return None if record_id is None else str(record_id)
    try:
        return record_id.decode()
    except UnicodeDecodeError:
        return f"0x{record_id.hex()}"
