"""Reads the surface that a checkout's reference files list. Tests keep these files equal to the code."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import yaml  # type: ignore[import-untyped, unused-ignore]
from model import Item, Surface


def sections(page: Path) -> list[tuple[str, str]]:
    return re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", page.read_text(), re.MULTILINE | re.DOTALL)


def stated_defaults(description: str) -> list[str]:
    """Returns the sentences about the default, which is often a rule that no table cell can hold."""
    sentences = re.split(r"(?<=\.) (?=[A-Z])| (?=\(default)", " ".join(description.split()))
    return [
        each for each in sentences if re.search(r"\b(defaults?|unset|not set|none .* is set)\b", each, re.IGNORECASE)
    ]


def settings(checkout: Path) -> Surface:
    surface: Surface = {}
    for heading, text in sections(checkout / "specs/reference/settings.md"):
        for name, columns, description in re.findall(
            r"^\| `(.*?)` \| (.*? \| .*? \| .*?) \| (.*) \|$", text, re.MULTILINE
        ):
            item = Item(f"setting {name} ({heading})", (name,))
            surface[item] = " | ".join([columns, *stated_defaults(description)])
    return surface


def metrics(checkout: Path) -> Surface:
    surface: Surface = {}
    for line in (checkout / "specs/testing/metrics.tsv").read_text().splitlines():
        if line and not line.startswith("#"):
            mbean, attributes, state, _ = line.split("\t")
            name = re.search(r"\bname=([^,*]+)", mbean)
            for attribute in re.split("[, ]+", attributes) if state != "absent" else []:
                surface[Item(f"metric {mbean} ({attribute})", (name[1] if name else attribute,))] = ""
    return surface


def commands(checkout: Path) -> Surface:
    surface: Surface = {}
    for heading, text in sections(checkout / "specs/reference/commands.md"):
        command = heading.removeprefix("seedlog ")
        usage = " ".join(text.partition("Usage: ")[2].partition("\n\n")[0].split())
        # The names of placeholders may change.
        surface[Item(f"command {command}", (command,))] = re.sub(r"\b(?!OPTIONS)[A-Z][A-Z_]*\b", "ARG", usage)
        options = re.findall(r"^ {2,6}(-[\w-]+(?:, -[\w-]+)*)( \S+)?(.*(?:\n {7,}.*)*)", text, re.MULTILINE)
        for aliases, placeholder, description in options:
            value = " | ".join(["takes a value" if placeholder else "flag", *stated_defaults(description)])
            for option in aliases.split(", "):
                surface[Item(f"option {option} of {command}", (command, option))] = value
    return surface


def helm_values(checkout: Path) -> Surface:
    def leaves(path: str, value: object) -> Iterator[tuple[Item, str]]:
        if isinstance(value, dict) and value:
            for key, child in value.items():
                yield from leaves(f"{path}.{key}".lstrip("."), child)
        else:
            yield Item(f"Helm value {path}", (path,)), json.dumps(value)

    return dict(leaves("", yaml.safe_load((checkout / "net-real/charts/seedlog/values.yaml").read_text())))
