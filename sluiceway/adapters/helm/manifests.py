"""The objects of a render or a stored release, read from the multi-document YAML that helm prints."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Literal

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.helm.errors import FILE
from sluiceway.adapters.kubernetes import goyaml, helm_ownership
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    as_list,
    as_mapping,
    as_string,
    is_cluster_scoped,
)
from sluiceway.adapters.kubernetes.secrets import decode_base64, secret_spellings
from sluiceway.model.reasons import Reason, unreadable

HOOK, HOOK_DELETE, POLICY = (
    "helm.sh/hook",
    "helm.sh/hook-delete-policy",
    helm_ownership.RESOURCE_POLICY,
)
"""The annotations that make an object a hook, that say when helm deletes that, and that keep an object."""

BEFORE, SUCCEEDED, FAILED = "before-hook-creation", "hook-succeeded", "hook-failed"
"""The times at which helm may delete the object of a hook."""

MARK, ANY = "(drawn)", "*"
"""What stands for a value that the chart draws at random, and for the random end of a name."""

Key = tuple[str, bool]
"""An address, and whether it is that of a hook."""

Event = Literal["install", "upgrade", "rollback", "delete"]
"""What helm does to a release: it runs the hooks before and after that."""

_SECRET = "Secret"  # noqa: S105 - the name of a kind
_TESTS = frozenset({"test", "test-success", "test-failure"})
_SOURCE = "# Source: "
_SOURCE_NAME = re.compile(FILE)
_SEPARATOR = re.compile(r"^---[^\n]*\n?", re.MULTILINE)
_NOTHING = re.compile(r"(?:[ \t\r\n\x85\u2028\u2029]++|#[^\r\n\x85\u2028\u2029]*+)*+")


class UnreadableManifest(UnreadableOutput):
    """A document that is no YAML of an object. ``place`` names it; nothing of its text is carried."""


@dataclass(frozen=True, slots=True)
class Document:
    """One document as text. ``source`` is the template that it comes from, empty where helm does not say."""

    source: str
    text: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class ChartManifest:
    """One object of a render or a release. ``tree`` has the namespace in which helm puts the object."""

    source: str
    hook: bool
    tree: dict[str, Any] = field(repr=False)
    document: dict[str, Any] | None = field(default=None, repr=False, compare=False)
    """The object as it was written, or the list that holds it: helm reads there whether it is a hook."""

    @property
    def object(self) -> LiveObject:
        """The object, as the rest of the adapters know it."""
        return LiveObject(self.tree)

    @property
    def address(self) -> str:
        """The address in a diff, alike under every tool."""
        return self.object.address

    @property
    def ref(self) -> ObjectRef:
        """The name under which the cluster has the object."""
        return ObjectRef.of(self.object)

    @property
    def key(self) -> Key:
        """What tells objects apart: a hook and a plain object of one name are two things to helm."""
        return (self.address, self.hook)

    @property
    def kept(self) -> bool:
        """Whether the object asks to stay in the cluster when the chart no longer has it."""
        return says_keep(self.tree)

    @property
    def group_kind(self) -> tuple[str, str]:
        """The API group and the kind."""
        return (self.object.group, self.object.kind)

    @property
    def only_a_test(self) -> bool:
        """Whether this is a hook that only ``helm test`` runs: no deploy does."""
        return self.hook and self.events <= _TESTS

    @property
    def outlives_upgrade(self) -> bool:
        """Whether a hook is in the cluster after an upgrade in whose last revision it was a plain object.

        Helm deletes the plain object between the hooks before and those after the upgrade, whoever made it.
        """
        if self.deleted(SUCCEEDED):
            return False
        return "post-upgrade" in self.events or ("pre-upgrade" in self.events and self.kept)

    def made_by(self, event: Event) -> bool:
        """Whether such a deploy makes the object: it runs no hooks but those of its own event."""
        return not self.hook or not self.events.isdisjoint({f"pre-{event}", f"post-{event}"})

    @property
    def only_at_install(self) -> bool:
        """Whether this is a hook that nothing but the first install runs."""
        return self.hook and self.events <= {"pre-install", "post-install"}

    @property
    def events(self) -> frozenset[str]:
        """When a hook runs."""
        return _words(self.document or self.tree, HOOK)

    @property
    def policies(self) -> frozenset[str]:
        """When the chart wants a hook's object deleted. Any word takes the place of helm's default, known or not."""
        tree = self.document or self.tree
        return (
            _words(tree, HOOK_DELETE) if HOOK_DELETE in _annotations(tree) else frozenset({BEFORE})
        )

    def deleted(self, policy: str) -> bool:
        """Whether helm deletes a hook's object at that time: a CustomResourceDefinition never."""
        return policy in self.policies and self.object.kind != "CustomResourceDefinition"


def clusterwide(items: Iterable[ChartManifest]) -> frozenset[tuple[str, str]]:
    """Return group and kind of the cluster-scoped custom kinds that ``items`` define."""
    return frozenset(
        kind for kind, of_the_cluster in _scopes(item.tree for item in items) if of_the_cluster
    )


def says_keep(tree: Mapping[str, Any]) -> bool:
    """Tell whether an object has the annotation that keeps helm from deleting it. Helm reads it from the live one."""
    return _annotations(tree).get(POLICY) == "keep"


def placed(
    items: Iterable[ChartManifest], cluster_kinds: Collection[tuple[str, str]]
) -> list[ChartManifest]:
    """Return the objects, without a namespace where their kind is one of ``cluster_kinds``."""
    return [
        replace(it, tree=without_metadata(it.tree, "namespace"))
        if it.group_kind in cluster_kinds
        else it
        for it in items
    ]


def without_metadata(tree: Mapping[str, Any], key: str) -> dict[str, Any]:
    """Return an object without one key of its metadata."""
    return {
        **tree,
        "metadata": {
            name: node for name, node in as_mapping(tree.get("metadata")).items() if name != key
        },
    }


def split(printed: str) -> Iterator[Document]:
    """Yield the documents of a text that hold more than comments."""
    for part in _SEPARATOR.split(printed):
        matched = _NOTHING.match(part)
        if matched is None or matched.end() < len(part):
            yield Document(_source_of(part), part.strip("\n") + "\n")


def read(printed: str, namespace: str) -> list[ChartManifest]:
    """Return the objects of a text, in order; those that write no namespace are in ``namespace``.

    Raises :class:`UnreadableManifest`.
    """
    found = [item for document in split(printed) for item in _objects(document)]
    scopes = dict(_scopes(item.tree for item in found))
    return [_named(item, namespace, scopes) for item in found]


def parse(printed: str, namespace: str, what: str) -> list[ChartManifest] | Reason:
    """Return the objects of a text as :func:`read` does, or why ``what`` can't be read."""
    try:
        return read(printed, namespace)
    except UnreadableManifest as error:
        return unreadable(f"{what}: {error.place}", error.expected)


def secret_values(printed: bytes, namespace: str) -> list[str]:
    """Return all that the v1 Secrets of a text hold, decoded. Never raises."""
    values: list[str] = []
    for document in split(decoded(printed)):
        if _SECRET not in document.text:
            continue
        try:
            found = [_named(item, namespace, {}) for item in _objects(document)]
        except UnreadableManifest:
            continue
        values.extend(
            value
            for item in found
            if item.object.is_secret
            for value in secret_spellings(item.tree)
        )
    return values


def decoded_secret(tree: dict[str, Any]) -> dict[str, Any]:
    """Return a Secret with all it holds under ``data``, decoded: where a value is written makes no difference."""
    held = {key: _decoded_value(value) for key, value in as_mapping(tree.get("data")).items()}
    held |= {
        key: value.encode("utf-8", "replace") if type(value) is str else value
        for key, value in as_mapping(tree.get("stringData")).items()
    }
    rest = {key: node for key, node in tree.items() if key not in ("data", "stringData")}
    return {**rest, "data": held} if held else rest


def _decoded_value(value: Any) -> Any:
    plain = decode_base64(value)
    return value if plain is None else plain


def decoded(printed: bytes) -> str:
    """Return what helm printed as text, with one kind of line end."""
    return printed.decode("utf-8", "replace").replace("\r\n", "\n")


def _source_of(part: str) -> str:
    first = part.lstrip("\n").partition("\n")[0]
    written = first.removeprefix(_SOURCE)
    return written if written != first and _SOURCE_NAME.fullmatch(written) else ""


def _objects(document: Document) -> Iterator[ChartManifest]:
    try:
        tree = goyaml.load(document.text)
    except goyaml.UnreadableYAML as error:
        raise UnreadableManifest(
            document.source or "a document", f"YAML (line {error.line})"
        ) from None
    if not isinstance(tree, dict):
        raise UnreadableManifest(document.source or "a document", "an object")
    yield from (
        ChartManifest(document.source, HOOK in _annotations(tree), one, tree) for one in _flat(tree)
    )


def _flat(tree: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the objects of a list, as helm's own reading of a manifest does: what has ``items`` is a list."""
    if not isinstance(tree.get("items"), list):
        if tree.get("apiVersion") or tree.get("kind"):
            yield tree
        return
    kind = as_string(tree.get("kind"))
    own = (
        {"apiVersion": tree.get("apiVersion"), "kind": kind.removesuffix("List")}
        if kind != "List"
        else {}
    )
    for item in as_list(tree["items"]):
        if isinstance(item, dict):
            yield from _flat({**own, **item})


def _scopes(trees: Iterable[dict[str, Any]]) -> Iterator[tuple[tuple[str, str], bool]]:
    """Yield each custom kind that the text defines, and whether it is cluster-scoped."""
    for tree in trees:
        if tree.get("kind") == "CustomResourceDefinition":
            spec = as_mapping(tree.get("spec"))
            yield (
                (
                    as_string(spec.get("group")),
                    as_string(as_mapping(spec.get("names")).get("kind")),
                ),
                spec.get("scope") == "Cluster",
            )


def _named(
    item: ChartManifest, namespace: str, scopes: dict[tuple[str, str], bool]
) -> ChartManifest:
    live = item.object
    of_the_cluster = is_cluster_scoped(live.group, live.kind) or scopes.get(
        (live.group, live.kind), False
    )
    place = None if of_the_cluster else live.namespace or namespace
    metadata = {key: node for key, node in live.metadata.items() if key != "namespace"}
    metadata = (
        {"name": as_string(metadata.get("generateName")), **metadata}
        if "name" not in metadata
        else metadata
    )
    if place is not None:
        metadata["namespace"] = place
    return replace(item, tree={**item.tree, "metadata": metadata})


def _annotations(tree: Mapping[str, Any]) -> Mapping[str, Any]:
    return as_mapping(as_mapping(tree.get("metadata")).get("annotations"))


def _words(tree: dict[str, Any], annotation: str) -> frozenset[str]:
    """Return what an annotation lists, as helm reads it."""
    return frozenset(
        word.strip().lower() for word in as_string(_annotations(tree).get(annotation)).split(",")
    )
