"""Fails for each difference from a release's documented surface that no upgrade step in CHANGELOG.md names.

Usage, from the root of the checkout: compare.py RELEASE RELEASE_CHECKOUT WORK_FOLDER
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

import apis
import outputs
import references
from model import Break, differences


def find_breaks(released: Path, work: Path) -> Iterator[Break]:
    for read in references.settings, references.metrics, references.commands, references.helm_values, apis.packages:
        yield from differences(read(released), read(Path()))
    old, new = work / "old", work / "new"
    yield from differences(outputs.prometheus_metrics(old), outputs.prometheus_metrics(new))
    yield from outputs.json_breaks(old, new)
    yield from differences(apis.node(old), apis.node(new))
    yield from apis.python_breaks(released, Path())
    yield from apis.java_breaks(work / "japicmp.xml")


def upgrade_steps(heading: str) -> list[str]:
    """Returns the top-level list items and the comments in a section of the changelog."""
    changelog = Path("CHANGELOG.md").read_text()
    section = re.search(rf"^#+ {heading}\n(.*?)(?=^#{{1,3}} |\Z)", changelog, re.MULTILINE | re.DOTALL)
    return re.split(r"^(?=- |<!--)", section[1], flags=re.MULTILINE) if section else []


def is_named(name: str, step: str) -> bool:
    """Whether a code span in the step has the name, other than as a part of a longer name."""
    pattern = rf"(?<![\w-]){re.escape(name)}(?![\w-]|\.\w)"
    if "." in name:
        pattern = rf"(?<!\.){pattern}"
    return any(re.search(pattern, " ".join(span.split())) for span in re.findall(r"`([^`]+)`", step))


def main(release: str, released: str, work: str) -> None:
    commands = [item.names[0] for item in references.commands(Path(released)) if item.names[1:] == ("--json",)]
    print("--json is not compared for:", ", ".join(c for c in commands if not Path(work, "old/json", c).exists()))
    heading = f"Upgrading from {release}"
    steps = upgrade_steps(heading)
    missing = 0
    for item, change in find_breaks(Path(released), Path(work)):
        if any(all(is_named(name, step) for name in item.names) for step in steps):
            print(f"has an upgrade step: {item.title}")
        else:
            missing += 1
            names = " and ".join(f"`{name}`" for name in item.names)
            print(f"NO UPGRADE STEP: {item.title}: {change}\n  The step must name {names}.")
    if missing:
        sys.exit(
            f"FAILED: changes without an upgrade step: {missing}. Undo each change, or add a list item to the section\n"
            f'"### {heading}" of CHANGELOG.md that has the names in backticks, and tells users what to do.\n'
            "If no program can notice a change, such as a reworded default, name it in a <!-- comment --> there."
        )
    print(f"ok: every change from {release} has an upgrade step")


if __name__ == "__main__":
    main(*sys.argv[1:])
