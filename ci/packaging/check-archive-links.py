#!/usr/bin/env python3
"""check-archive-links.py FOLDER: checks that each relative link in an unpacked archive names a file in that archive."""

import re
import sys
from pathlib import Path

CODE = re.compile(r"^ *```.*?^ *```$|`[^`\n]*`", re.MULTILINE | re.DOTALL)
# Inline links, link definitions and HTML attributes.
LINK = re.compile(r'(?:\]\(|^\[[^]\n]+\]: |\b(?:href|src|srcset)=")([^)"\s]+)', re.MULTILINE)


def linked_files(page: Path) -> list[str]:
    targets = LINK.findall(CODE.sub("", page.read_text(encoding="utf-8")))
    return [target.partition("#")[0] for target in targets if ":" not in target and not target.startswith("#")]


def main(root: Path) -> None:
    links = [(page, link) for page in sorted(root.rglob("*.md")) for link in linked_files(page)]
    dead = []
    for page, link in links:
        target = (page.parent / link).resolve()
        if not (target.is_relative_to(root) and target.exists()):
            dead.append(f"{page.relative_to(root)}: dead link to {link}")
    if dead or not links:
        sys.exit("\n".join([*dead, f"FAILED: {len(dead)} of {len(links)} relative links are dead"]))
    print(f"ok: {len(links)} relative links")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
