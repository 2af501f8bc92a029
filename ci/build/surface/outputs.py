"""Reads the surface from the files that run-commands.sh has written."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

from model import Break, Item, Surface

JSON_TYPES = {dict: "object", list: "array", str: "string", bool: "boolean", int: "number", float: "number"}


def fields(path: str, value: object) -> Iterator[tuple[str, str | None]]:
    """Yields the path and the type of a value, and of everything in it. Null has no type."""
    yield path, JSON_TYPES.get(type(value))
    if isinstance(value, dict):
        for key, child in value.items():
            yield from fields(f"{path}.{key}", child)
    elif isinstance(value, list):
        for child in value:
            yield from fields(f"{path}[]", child)


def field_types(file: Path) -> dict[str, set[str]]:
    types: dict[str, set[str]] = {}
    for line in file.read_text().splitlines():
        for path, kind in fields("", json.loads(line)):
            types.setdefault(path, set()).update([kind] if kind else [])
    return types


def json_breaks(old: Path, new: Path) -> Iterator[Break]:
    """Yields the removed and retyped fields. A field in an empty array or a null object cannot be compared."""
    for file in sorted((old / "json").iterdir()):
        command, new_file = file.name, new / "json" / file.name
        if not new_file.exists():
            continue  # The command reference shows the removal.
        released_types, new_types = field_types(file), field_types(new_file)
        if released_types and not new_types:
            yield Item(f"output of {command} --json", (command, "--json")), "removed"
        for path, old_types in released_types.items():
            parent, _, name = path.rpartition(".")
            item = Item(f"field {path or '.'} of {command} --json", (command, name.rstrip("[]") or "--json"))
            if path not in new_types:
                if not path.endswith("[]") and "object" in new_types.get(parent, ()):
                    yield item, "removed"
            elif old_types and new_types[path] and old_types != new_types[path]:
                yield item, f"changed from {'/'.join(sorted(old_types))} to {'/'.join(sorted(new_types[path]))}"


def prometheus_metrics(folder: Path) -> Surface:
    """Returns the metrics' names, and the default budgets, which the node derives from its heap size."""
    text = (folder / "metrics").read_text()
    surface = {
        Item(f"metric {name}", (name,)): kind for name, kind in re.findall(r"^# TYPE (\S+) (\S+)", text, re.MULTILINE)
    }
    for resource, limit in re.findall(r'^kafka_server_budget_max\{resource="(.*?)"\} (\S+)', text, re.MULTILINE):
        surface[Item(f"default budget for {resource}", (resource,))] = limit
    return surface
