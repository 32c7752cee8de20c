"""What somebody put in place of something that the chart states: a ``value`` for a ``valueFrom``, another port number.

Neither a patch nor an apply takes it out, so a deploy would leave the object with both.
"""

from collections.abc import Iterator

from sluiceway.adapters.helm.live.applying import Applying, others
from sluiceway.adapters.kubernetes.managed_fields import Held, entries_of
from sluiceway.adapters.kubernetes.objects import Tree, items, mapping
from sluiceway.adapters.kubernetes.stated_fields import Field
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, at_path, leaves


def stand_ins(one: Applying) -> list[Field]:
    """Return them as fields that the chart lacks, each with its holders."""
    tree = one.live.tree
    lost = (it for it in one.outside if it.live is MISSING and not it.in_whole_list)
    places = dict.fromkeys(path for it in lost for path in _next_to(it, tree) if path not in one.stated)
    held = [(entry, Held.of(entry, one.live)) for entry in others(entries_of(one.live))] if places else []
    found = []
    for path in places:
        node = at_path(tree, path)
        holders = tuple(entry for entry, its in held if any(map(its.holds, leaves(node, path))))
        if holders and not one.leaves(path):
            found.append(Field(path, path, MISSING, node, holders, alike=False, has_parts=False, in_whole_list=False))
    return found


def _next_to(lost: Field, tree: Tree) -> Iterator[Path]:
    """Yield the items that have the name of a lost item, or the fields beside one that an item has lost."""
    above = lost.there
    while (node := at_path(tree, above)) is MISSING:
        above = above[:-1]
    name = mapping(lost.stated).get("name")
    yield from ((*above, number) for number, item in enumerate(items(node)) if mapping(item).get("name") == name)
    if any(isinstance(step, int) for step in above):
        yield from ((*above, key) for key in mapping(node))
