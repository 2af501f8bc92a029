"""The common form of all parts of the documented surface."""

from collections.abc import Iterator
from typing import NamedTuple


class Item(NamedTuple):
    """Something that a program can depend on. An upgrade step for the item must have all of its `names`."""

    title: str
    names: tuple[str, ...]


Surface = dict[Item, str]
"""Maps each item to what must not change about it, such as its type or default."""

Break = tuple[Item, str]
"""An item, and a description of its change."""


def differences(old: Surface, new: Surface) -> Iterator[Break]:
    """Yields the items that were removed or changed. Additions break no program."""
    if not old:
        raise ValueError("a part of the release's surface is empty; has the format of its source changed?")
    for item, value in old.items():
        if item not in new:
            yield item, "removed"
        elif new[item] != value:
            yield item, f"changed from [{value}] to [{new[item]}]"
