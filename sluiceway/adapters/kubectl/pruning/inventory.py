"""Writes and reads the inventory, a ConfigMap that lists the objects of one stack.

Its key ``objects`` contains the *listing*: one line of JSON for each object. Inventories are stored
in users' clusters, so their names and their format must not change. An inventory that can't be
parsed is an error, and is never treated as empty.
"""

import hashlib
import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, Tree, as_mapping, as_string
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason

STACK_ANNOTATION = "sluiceway.dev/stack"
LEAVING_ANNOTATION = "sluiceway.dev/leaving"

MAX_CONFIG_MAP_BYTES = 2**20
"""The API server's limit for all values of a ConfigMap together."""

_CREATE_ONLY_VERSION = "1"
"""No object has this resourceVersion. An apply with it can create an object, but not change one."""

_REQUIRED_KEYS = frozenset({"apiVersion", "kind", "name"})
_ALLOWED_KEYS = _REQUIRED_KEYS | {"namespace"}

_UNPRINTABLE_IN_YAML = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff\ud800-\udfff]")

_INVALID_IN_ARGUMENT = re.compile("[\0\ud800-\udc7f\udd00-\udfff]")
"""No command line can contain these. The other surrogates represent bytes that are not UTF-8."""


class UnreadableInventory(StepFailed):
    """Someone has edited an inventory. ``line`` counts from 1, and is 0 without a listing."""

    def __init__(self, address: str, line: int, expected: str) -> None:
        location = f" line {line}" if line else ""
        reason = Reason(
            "unreadable-output",
            f"The inventory {address} can't be read:{location} expected {expected}",
            "Someone edited it. Correct the line, or delete the ConfigMap. If you delete it, "
            "nothing that it lists is ever pruned.",
            detail="inventory-unreadable",
            names={"inventory": address, "line": str(line)},
        )
        super().__init__(reason)
        self.line = line
        self.expected = expected


@dataclass(frozen=True, slots=True)
class Inventory:
    """An inventory as it was read from the cluster."""

    name: str
    live: LiveObject | None = None
    """The ConfigMap, or None if it does not exist yet."""
    refs: tuple[ObjectRef, ...] = ()
    """The objects that it lists."""
    predecessors: tuple[LiveObject, ...] = ()
    """The stack's inventories under former names of the repository."""

    @property
    def namespace(self) -> str | None:
        """The inventory's namespace, which is also that of the manifests that name none."""
        return next((live.namespace for live in (self.live, *self.predecessors) if live), None)

    @property
    def config_maps(self) -> tuple[LiveObject, ...]:
        """The predecessors and the inventory itself, as far as they exist."""
        return (*self.predecessors, self.live) if self.live else self.predecessors

    @property
    def leaving_mark(self) -> str:
        """See ``compute_leaving_mark``."""
        return as_string(self.metadata("annotations").get(LEAVING_ANNOTATION))

    def metadata(self, section: str) -> Tree:
        """Return the inventory's ``labels`` or ``annotations``."""
        return as_mapping(self.live.metadata.get(section)) if self.live else {}


def inventory_name(repository: str, stack_id: str) -> str:
    """Name an inventory. Two repositories get different names for the same stack id."""
    return "sluiceway-" + _short_digest(f"{repository}\n{stack_id}")


def stack_inventory_name(workplace: Workplace) -> str:
    return inventory_name(workplace.repository, workplace.stack.id)


def is_inventory_name(name: str) -> bool:
    return re.fullmatch("sluiceway-[0-9a-f]{16}", name) is not None


def is_inventory(candidate: LiveObject | ObjectRef, name: str) -> bool:
    return (candidate.group, candidate.kind, candidate.name) == ("", "ConfigMap", name)


# Reading


def read_inventory_with_predecessors(kubectl: Kubectl) -> Inventory:
    """Read the stack's inventory, and merge in those under the repository's former names.

    The result also lists each former ConfigMap itself, so that it is pruned like any object.
    """
    workplace = kubectl.workplace
    inventory = read_inventory(kubectl, stack_inventory_name(workplace))
    for repository in dict.fromkeys(workplace.former_repositories):
        if repository == workplace.repository:
            continue
        former = read_inventory(kubectl, inventory_name(repository, workplace.stack.id))
        if former.live is None:
            continue

        refs = (*former.refs, ObjectRef("v1", "ConfigMap", None, former.name), *inventory.refs)
        unique_refs = {ref.identity: ref for ref in refs}.values()
        predecessors = (*inventory.predecessors, former.live)
        inventory = replace(inventory, refs=tuple(unique_refs), predecessors=predecessors)
    return inventory


def read_inventory(kubectl: Kubectl, name: str) -> Inventory:
    description = f"the inventory {name}"
    command = kubectl.commands.get_inventory(name)
    objects = kubectl.get(command, description, "kubectl get configmap")
    if not objects:
        return Inventory(name)
    if len(objects) > 1 or not is_inventory(objects[0], name):
        raise UnreadableOutput(description, "that one ConfigMap")
    return parse_inventory(objects[0])


def parse_inventory(live: LiveObject) -> Inventory:
    """Parse an inventory's ConfigMap. Raises ``UnreadableInventory``."""
    listing = as_mapping(live.tree.get("data")).get("objects")
    if not isinstance(listing, str):
        raise UnreadableInventory(live.address, 0, "data.objects")

    lines = listing.removesuffix("\n").split("\n") if listing else []
    refs = [_parse_line(live, number, line) for number, line in enumerate(lines, start=1)]
    return Inventory(live.name, live, tuple(refs))


def _parse_line(inventory: LiveObject, number: int, line: str) -> ObjectRef:
    try:
        node = json.loads(line)
    except (ValueError, RecursionError):
        raise UnreadableInventory(inventory.address, number, "one JSON object") from None

    if not isinstance(node, dict) or not _REQUIRED_KEYS <= node.keys() <= _ALLOWED_KEYS:
        expected = "apiVersion, kind, name and at most namespace"
    elif not all(isinstance(value, str) and value for value in node.values()):
        expected = "strings that are not empty"
    elif any(map(_INVALID_IN_ARGUMENT.search, node.values())) or node["kind"].startswith("-"):
        expected = "the names of an object"
    else:
        return ObjectRef(node["apiVersion"], node["kind"], node.get("namespace"), node["name"])
    raise UnreadableInventory(inventory.address, number, expected)


# Writing


def build_inventory_manifest(
    current: Inventory,
    *,
    stack_id: str,
    listing: str,
    leaving_mark: str,
    user_metadata: Mapping[str, Mapping[str, str]],
) -> Manifest:
    """Return the inventory that a deploy applies in place of ``current``.

    It has the resourceVersion that was read, so the second of two concurrent deploys fails.
    Otherwise that deploy would drop the first one's new objects, and they would never be pruned.
    """
    version = current.live.resource_version if current.live else _CREATE_ONLY_VERSION
    lines = [
        "apiVersion: v1",
        "kind: ConfigMap",
        "metadata:",
        f"  name: {quote_yaml(current.name)}",
        f"  resourceVersion: {quote_yaml(version)}",
        "  labels:",
        "    app.kubernetes.io/managed-by: sluiceway",
        *_format_metadata_lines(user_metadata.get("labels", {})),
        "  annotations:",
        *_format_metadata_lines(user_metadata.get("annotations", {})),
        f"    {STACK_ANNOTATION}: {quote_yaml(stack_id)}",
    ]
    if leaving_mark:
        lines.append(f"    {LEAVING_ANNOTATION}: {quote_yaml(leaving_mark)}")
    lines += ["data:", f"  objects: {quote_yaml(listing)}"]

    tree = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": current.name},
        "data": {"objects": listing},
    }
    text = "\n".join(lines) + "\n"
    return Manifest(
        "v1", "ConfigMap", None, current.name, file="the set", line=1, tree=tree, text=text
    )


def format_listing(refs: Iterable[ObjectRef]) -> str:
    lines = []
    for ref in refs:
        node = {"apiVersion": ref.api_version, "kind": ref.kind}
        if ref.namespace is not None:
            node["namespace"] = ref.namespace
        node["name"] = ref.name
        lines.append(json.dumps(node, ensure_ascii=False, separators=(",", ":")))
    return "".join(f"{line}\n" for line in sorted_unique(lines))


def fits_in_config_map(listing: str) -> bool:
    return len(listing.encode("utf-8", "surrogateescape")) <= MAX_CONFIG_MAP_BYTES


def compute_leaving_mark(deletes: Iterable[ObjectRef]) -> str:
    """Return a digest of what a deploy deletes, or an empty string if it deletes nothing.

    The listing still includes these objects. Without the mark, a concurrent deploy that has them in
    its manifests would apply an identical inventory, and the deleting deploy would not notice it.
    """
    listing = format_listing(deletes)
    return _short_digest(listing) if listing else ""


def quote_yaml(value: str) -> str:
    """Return a double-quoted YAML string, which is JSON with some more characters escaped."""
    as_json = json.dumps(value, ensure_ascii=False)
    return _UNPRINTABLE_IN_YAML.sub(lambda match: f"\\u{ord(match[0]):04x}", as_json)


def _format_metadata_lines(values: Mapping[str, str]) -> list[str]:
    return [f"    {quote_yaml(key)}: {quote_yaml(value)}" for key, value in sorted(values.items())]


def _short_digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8", "surrogateescape")).hexdigest()[:16]
