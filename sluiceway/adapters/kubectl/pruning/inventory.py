"""The inventory: one ConfigMap that lists the objects of a stack. Its format, and reading it from the cluster."""

import hashlib
import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, Tree, as_mapping, as_string
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason, unreadable

MANAGED_BY = "app.kubernetes.io/managed-by"
STACK_ANNOTATION = "sluiceway.dev/stack"
LEAVING_ANNOTATION = "sluiceway.dev/leaving"
NONE_YET = "1"
"""The resource version to apply an inventory with that is not there yet. No object has it: the API server makes what
is absent, and refuses to write over what someone made in between (decision 0098)."""

CONFIG_MAP_LIMIT = 2**20
"""Bytes of all values of a ConfigMap; the API server refuses more."""

_UNPRINTABLE = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff\ud800-\udfff]")
_NO_WORD = re.compile("[\0\ud800-\udc7f\udd00-\udfff]")
"""What no command line can hold. The rest of the surrogates are the bytes that were no UTF-8."""

_KEYS = ("apiVersion", "kind", "namespace", "name")
_REQUIRED = frozenset({"apiVersion", "kind", "name"})


class UnreadableInventory(Exception):
    """An inventory that someone edited. ``line`` is 1-based, 0 for the ConfigMap itself. It is never read as empty."""

    def __init__(self, line: int, expected: str) -> None:
        super().__init__(f"line {line}: expected {expected}")
        self.line = line
        self.expected = expected


@dataclass(frozen=True, slots=True)
class Inventory:
    """A stack's inventory as it was read; ``live`` is None where there is none yet.

    ``former`` are those that the stack has under former names of the repository. It lists them and all that they list.
    """

    name: str
    live: LiveObject | None = None
    listed: tuple[ObjectRef, ...] = ()
    former: tuple[LiveObject, ...] = ()

    @property
    def home(self) -> str | None:
        """The namespace it lives in, which is where the stack's objects without one go."""
        return next((live.namespace for live in (self.live, *self.former) if live), None)

    @property
    def mark(self) -> str:
        """The :func:`leaving_mark` of the deploy that wrote it."""
        return as_string(self.metadata("annotations").get(LEAVING_ANNOTATION))

    def metadata(self, part: str) -> Tree:
        """Return its ``labels`` or ``annotations``."""
        return as_mapping(self.live.metadata.get(part)) if self.live else {}


def inventory_name(repository: str, stack_id: str) -> str:
    """Return the name of a stack's inventory: two repos with a stack of one id never share one."""
    digest = hashlib.sha256(
        f"{repository}\n{stack_id}".encode("utf-8", "surrogateescape")
    ).hexdigest()
    return f"sluiceway-{digest[:16]}"


def own_name(place: Workplace) -> str:
    """Return the name of the inventory of the stack at ``place``."""
    return inventory_name(place.repository, place.stack.id)


def is_inventory(found: LiveObject | ObjectRef, name: str) -> bool:
    """Tell whether an object is the inventory of that name."""
    return (found.group, found.kind, found.name) == ("", "ConfigMap", name)


def objects_text(listed: Iterable[ObjectRef]) -> str:
    """Return ``data.objects``: a line of JSON for each object, sorted."""
    values = (
        zip(_KEYS, (ref.api_version, ref.kind, ref.namespace, ref.name), strict=True)
        for ref in listed
    )
    nodes = ({key: value for key, value in pairs if value is not None} for pairs in values)
    return "".join(
        f"{line}\n"
        for line in sorted_unique(
            json.dumps(node, ensure_ascii=False, separators=(",", ":")) for node in nodes
        )
    )


def fits(objects: str) -> bool:
    """Tell whether a ConfigMap can hold ``data.objects``: the API server counts the bytes of the values."""
    return len(objects.encode("utf-8", "surrogateescape")) <= CONFIG_MAP_LIMIT


def leaving_mark(listed: Iterable[ObjectRef]) -> str:
    """Return the annotation for the inventory of a deploy that deletes these objects; empty where it deletes none.

    A list names what goes and what stays alike: without the mark a deploy that states again what another one is about
    to delete would apply the very same inventory, and leave no trace (decision 0098).
    """
    lines = objects_text(listed)
    return (
        hashlib.sha256(lines.encode("utf-8", "surrogateescape")).hexdigest()[:16] if lines else ""
    )


def inventory_manifest(
    found: Inventory,
    stack_id: str,
    objects: str,
    mark: str,
    metadata: Mapping[str, Mapping[str, str]],
) -> Manifest:
    """Return the inventory to apply in the place of ``found``; ``metadata`` are the user's labels and annotations.

    It states the resource version that was read, and the server refuses to write over another one. Else the second of
    two deploys at once would list nothing of what the first made, and nobody would ever delete that.
    """

    def given(part: str) -> list[str]:
        return [
            f"    {quoted(key)}: {quoted(value)}"
            for key, value in sorted(metadata.get(part, {}).items())
        ]

    lines = [
        "apiVersion: v1",
        "kind: ConfigMap",
        "metadata:",
        f"  name: {quoted(found.name)}",
        f"  resourceVersion: {quoted(found.live.resource_version if found.live else NONE_YET)}",
        "  labels:",
        f"    {MANAGED_BY}: sluiceway",
        *given("labels"),
        "  annotations:",
        *given("annotations"),
        f"    {STACK_ANNOTATION}: {quoted(stack_id)}",
        *([f"    {LEAVING_ANNOTATION}: {quoted(mark)}"] if mark else []),
        "data:",
        f"  objects: {quoted(objects)}",
    ]
    tree = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": found.name},
        "data": {"objects": objects},
    }
    return Manifest(
        "v1", "ConfigMap", None, found.name, "the set", 1, tree, "\n".join(lines) + "\n"
    )


def quoted(word: str) -> str:
    """Return a double-quoted YAML scalar: a JSON string with what YAML can't print escaped too."""
    written = json.dumps(word, ensure_ascii=False)
    return _UNPRINTABLE.sub(lambda found: f"\\u{ord(found.group()):04x}", written)


def read_inventory(live: LiveObject) -> tuple[ObjectRef, ...]:
    """Return what a live inventory lists. Raises :class:`UnreadableInventory`."""
    objects = as_mapping(live.tree.get("data")).get("objects")
    if not isinstance(objects, str):
        raise UnreadableInventory(0, "data.objects")
    lines = objects.removesuffix("\n").split("\n") if objects else []
    return tuple(_listed(number, line) for number, line in enumerate(lines, start=1))


def _listed(number: int, line: str) -> ObjectRef:
    try:
        node: Any = json.loads(line)
    except (ValueError, RecursionError):
        raise UnreadableInventory(number, "one JSON object") from None
    if not isinstance(node, dict) or not node.keys() >= _REQUIRED or not node.keys() <= set(_KEYS):
        raise UnreadableInventory(number, "apiVersion, kind, name and at most namespace") from None
    if not all(isinstance(value, str) and value for value in node.values()):
        raise UnreadableInventory(number, "texts that are not empty")
    if any(_NO_WORD.search(value) for value in node.values()) or node["kind"].startswith("-"):
        raise UnreadableInventory(number, "the names of an object")
    return ObjectRef(
        node["apiVersion"], node["kind"], as_string(node.get("namespace")) or None, node["name"]
    )


def get_with_former(kubectl: Kubectl) -> Inventory | Reason:
    """Read the stack's inventory together with those of the repository's former names, which then go as any object."""
    place, own = kubectl.place, get_inventory(kubectl)
    if isinstance(own, Reason):
        return own
    for repository in dict.fromkeys(
        name for name in place.former_repositories if name != place.repository
    ):
        old = get_inventory(kubectl, inventory_name(repository, place.stack.id))
        if isinstance(old, Reason):
            return old
        if old.live:
            listed = (*old.listed, ObjectRef("v1", "ConfigMap", None, old.name), *own.listed)
            own = replace(
                own,
                listed=tuple({ref.identity: ref for ref in listed}.values()),
                former=(*own.former, old.live),
            )
    return own


def get_inventory(kubectl: Kubectl, name: str = "") -> Inventory | Reason:
    """Read an inventory, by default the stack's own. One that can't be read is a failure, never an empty one."""
    name = name or own_name(kubectl.place)
    objects = kubectl.get(
        kubectl.commands.get_inventory(name), f"the inventory {name}", "kubectl get configmap"
    )
    if isinstance(objects, Reason):
        return objects
    if not objects:
        return Inventory(name)
    if len(objects) > 1 or not is_inventory(objects[0], name):
        return unreadable(f"the inventory {name}", "that one ConfigMap")
    return inventory_of(objects[0])


def inventory_of(live: LiveObject) -> Inventory | Reason:
    """Parse a live inventory."""
    try:
        return Inventory(live.name, live, read_inventory(live))
    except UnreadableInventory as error:
        line = f" line {error.line}" if error.line else ""
        return Reason(
            "unreadable-output",
            f"The inventory {live.address} can't be read:{line} expected {error.expected}",
            "Someone edited it. Put the line right; or delete the ConfigMap, and nothing it lists is ever pruned.",
            detail="inventory-unreadable",
            names={"inventory": live.address, "line": str(error.line)},
        )
