"""Parses the multi-document YAML that helm prints for a render or a stored release.

An object with the annotation ``helm.sh/hook`` is a *hook*: helm creates it before or after an
install, upgrade, rollback or uninstall, and doesn't manage it afterwards. All other objects are
called *plain* here.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Literal

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.helm.errors import CHART_FILE_PATTERN
from sluiceway.adapters.kubernetes import goyaml, helm_ownership
from sluiceway.adapters.kubernetes.objects import (
    TASK_KINDS,
    LiveObject,
    ObjectRef,
    as_mapping,
    as_string,
    is_cluster_scoped,
)
from sluiceway.adapters.kubernetes.secrets import decode_base64, secret_spellings

HOOK_ANNOTATION = "helm.sh/hook"
DELETE_POLICY_ANNOTATION = "helm.sh/hook-delete-policy"

# The delete policies, which say when helm deletes the object of a hook.
BEFORE_HOOK_CREATION = "before-hook-creation"
HOOK_SUCCEEDED = "hook-succeeded"
HOOK_FAILED = "hook-failed"

# These placeholders replace a random value and the random end of a name. They go into the digests
# that users approve, so their spelling must not change.
RANDOM_VALUE = "(drawn)"
RANDOM_SUFFIX = "*"

ManifestKey = tuple[str, bool]
"""An object's address, and whether the object is a hook."""

GroupKind = tuple[str, str]

Event = Literal["install", "upgrade", "rollback", "delete"]
"""An operation on a release. Hooks run before and after it."""

_TEST_EVENTS = frozenset({"test", "test-success", "test-failure"})
_SOURCE_COMMENT = re.compile(rf"# Source: ({CHART_FILE_PATTERN})")
_DOCUMENT_SEPARATOR = re.compile(r"^---[^\n]*\n?", re.MULTILINE)
_SPACE_AND_COMMENTS = re.compile(r"(?>[ \t\r\n\x85\u2028\u2029]++|#[^\r\n\x85\u2028\u2029]*+)*+")


class UnreadableManifest(UnreadableOutput):
    """A document is not the YAML of an object. The error names its template, never its text."""


@dataclass(frozen=True, slots=True)
class Document:
    """The text of one YAML document, and its template if helm names one."""

    source: str
    text: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class ChartManifest:
    """One object of a render or a release."""

    source: str
    """The template that produced the object, or an empty string."""
    is_hook: bool
    tree: dict[str, Any] = field(repr=False)
    """The object, with the namespace in which helm puts it."""
    document: dict[str, Any] | None = field(default=None, repr=False, compare=False)
    """The object as written, or the ``List`` around it. Helm reads hook annotations from here."""

    @property
    def object(self) -> LiveObject:
        return LiveObject(self.tree)

    @property
    def address(self) -> str:
        return self.object.address

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef.of(self.object)

    @property
    def key(self) -> ManifestKey:
        """The identity within a release, where a hook and a plain object can share a name."""
        return (self.address, self.is_hook)

    @property
    def group_kind(self) -> GroupKind:
        return (self.object.group, self.object.kind)

    @property
    def is_job(self) -> bool:
        return self.group_kind == ("batch", "Job")

    @property
    def is_task(self) -> bool:
        """Whether creating the object runs something once."""
        return self.group_kind in TASK_KINDS

    @property
    def has_random_name(self) -> bool:
        return RANDOM_SUFFIX in self.object.name

    @property
    def has_keep_policy(self) -> bool:
        """Whether the object asks to stay in the cluster when the chart no longer has it."""
        return helm_ownership.has_keep_policy(self.object)

    @property
    def has_resource_policy(self) -> bool:
        """Whether an uninstall skips the object. It does so for any policy, not only ``keep``."""
        return helm_ownership.RESOURCE_POLICY in self._document_annotations

    @property
    def events(self) -> frozenset[str]:
        """When a hook runs, for example ``pre-upgrade``."""
        return _split_list(self._document_annotations.get(HOOK_ANNOTATION))

    @property
    def delete_policies(self) -> frozenset[str]:
        """When a hook is deleted. Any value replaces helm's default, even an unknown one."""
        policies = self._document_annotations.get(DELETE_POLICY_ANNOTATION, BEFORE_HOOK_CREATION)
        return _split_list(policies)

    @property
    def is_test_hook(self) -> bool:
        """Whether only ``helm test`` runs this hook, and no deploy."""
        return self.is_hook and self.events <= _TEST_EVENTS

    @property
    def is_install_only_hook(self) -> bool:
        return self.is_hook and self.events <= {"pre-install", "post-install"}

    @property
    def outlives_upgrade(self) -> bool:
        """Whether a hook still exists after the upgrade that turns a plain object into this hook.

        Between the pre-upgrade and the post-upgrade hooks, helm deletes the plain object by its
        name, even if a hook has just created it.
        """
        if self.is_deleted_by(HOOK_SUCCEEDED):
            return False
        if "post-upgrade" in self.events:
            return True
        return "pre-upgrade" in self.events and self.has_keep_policy

    def is_applied_on(self, event: Event) -> bool:
        """Check whether ``event`` applies the object. It skips only the hooks of other events."""
        return not self.is_hook or not self.events.isdisjoint({f"pre-{event}", f"post-{event}"})

    def is_deleted_by(self, policy: str) -> bool:
        """Check whether a delete policy deletes this hook. Helm never deletes a CRD that way."""
        return policy in self.delete_policies and self.object.kind != "CustomResourceDefinition"

    @property
    def _document_annotations(self) -> Mapping[str, Any]:
        return LiveObject(self.document or self.tree).annotations


def parse_manifests(text: str, namespace: str, origin: str = "") -> list[ChartManifest]:
    """Return the objects in ``text``, in order. ``namespace`` is the default for those without.

    ``origin`` names the text in an ``UnreadableManifest`` error.
    """
    manifests: list[ChartManifest] = []
    for document in split_documents(text):
        manifests += _parse_document(document, origin)

    is_cluster_kind = dict(_read_crd_scopes(manifests))
    return [_fill_in_identity(manifest, namespace, is_cluster_kind) for manifest in manifests]


def split_documents(text: str) -> Iterator[Document]:
    """Yield the documents that contain more than comments."""
    for part in _DOCUMENT_SEPARATOR.split(text):
        if _SPACE_AND_COMMENTS.fullmatch(part):
            continue
        first_line = part.lstrip("\n").partition("\n")[0]
        source = _SOURCE_COMMENT.fullmatch(first_line)
        yield Document(source[1] if source else "", part.strip("\n") + "\n")


def decode_output(stdout: bytes) -> str:
    """Return helm's output as a string with Unix line endings."""
    return stdout.decode("utf-8", "replace").replace("\r\n", "\n")


def find_secret_values(stdout: bytes, namespace: str) -> list[str]:
    """Return the values of all Secrets in every spelling. Unreadable documents are skipped."""
    values: list[str] = []
    for document in split_documents(decode_output(stdout)):
        if "Secret" not in document.text:
            continue
        try:
            manifests = _parse_document(document)
        except UnreadableManifest:
            continue
        for manifest in manifests:
            if manifest.object.is_secret:
                values += secret_spellings(_fill_in_identity(manifest, namespace, {}).tree)
    return values


def decode_secret(secret: dict[str, Any]) -> dict[str, Any]:
    """Return a Secret with all values as bytes under ``data``, so that two can be compared."""
    data = {}
    for key, value in as_mapping(secret.get("data")).items():
        decoded = decode_base64(value)
        data[key] = value if decoded is None else decoded
    for key, value in as_mapping(secret.get("stringData")).items():
        data[key] = value.encode("utf-8", "replace") if type(value) is str else value

    other_fields = {key: node for key, node in secret.items() if key not in ("data", "stringData")}
    return {**other_fields, "data": data} if data else other_fields


def cluster_scoped_kinds(manifests: Iterable[ChartManifest]) -> frozenset[GroupKind]:
    """Return the cluster-scoped kinds that the CRDs among ``manifests`` define."""
    return frozenset(kind for kind, is_cluster in _read_crd_scopes(manifests) if is_cluster)


def drop_namespaces(
    manifests: Iterable[ChartManifest], cluster_kinds: Collection[GroupKind]
) -> list[ChartManifest]:
    """Remove the namespace from each object whose kind is one of ``cluster_kinds``."""
    result = []
    for manifest in manifests:
        if manifest.group_kind in cluster_kinds:
            result.append(replace(manifest, tree=without_metadata(manifest.tree, "namespace")))
        else:
            result.append(manifest)
    return result


def without_metadata(tree: Mapping[str, Any], key: str) -> dict[str, Any]:
    """Return a copy of an object without one key of its metadata."""
    metadata = dict(as_mapping(tree.get("metadata")))
    metadata.pop(key, None)
    return {**tree, "metadata": metadata}


def index_plain_objects(manifests: Iterable[ChartManifest]) -> dict[str, ChartManifest]:
    """Return the objects that are not hooks, by address."""
    return {manifest.address: manifest for manifest in manifests if not manifest.is_hook}


def _parse_document(document: Document, origin: str = "") -> list[ChartManifest]:
    location = document.source or "a document"
    if origin:
        location = f"{origin}: {location}"

    try:
        tree = goyaml.load(document.text)
    except goyaml.UnreadableYAML as error:
        raise UnreadableManifest(location, f"YAML (line {error.line})") from None
    if not isinstance(tree, dict):
        raise UnreadableManifest(location, "an object")

    is_hook = HOOK_ANNOTATION in LiveObject(tree).annotations
    return [ChartManifest(document.source, is_hook, item, tree) for item in _flatten_lists(tree)]


def _flatten_lists(tree: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the objects in a document. To helm, anything with a list of ``items`` is a list."""
    items = tree.get("items")
    if not isinstance(items, list):
        if tree.get("apiVersion") or tree.get("kind"):
            yield tree
        return

    # The items of a typed list, such as a ConfigMapList, may leave out their type.
    kind = as_string(tree.get("kind"))
    defaults = {}
    if kind != "List":
        defaults = {"apiVersion": tree.get("apiVersion"), "kind": kind.removesuffix("List")}
    for item in items:
        if isinstance(item, dict):
            yield from _flatten_lists({**defaults, **item})


def _read_crd_scopes(manifests: Iterable[ChartManifest]) -> Iterator[tuple[GroupKind, bool]]:
    """Yield each kind that a CRD defines, and whether it is cluster-scoped."""
    for manifest in manifests:
        if manifest.tree.get("kind") == "CustomResourceDefinition":
            spec = manifest.object.spec
            group = as_string(spec.get("group"))
            kind = as_string(as_mapping(spec.get("names")).get("kind"))
            yield (group, kind), spec.get("scope") == "Cluster"


def _fill_in_identity(
    manifest: ChartManifest, namespace: str, is_cluster_kind: Mapping[GroupKind, bool]
) -> ChartManifest:
    """Give an object a name, and the namespace that it will have in the cluster."""
    obj = manifest.object
    metadata = {key: node for key, node in obj.metadata.items() if key != "namespace"}
    if "name" not in metadata:
        metadata = {"name": as_string(metadata.get("generateName")), **metadata}
    if not is_cluster_scoped(obj.group, obj.kind) and not is_cluster_kind.get(manifest.group_kind):
        metadata["namespace"] = obj.namespace or namespace
    return replace(manifest, tree={**manifest.tree, "metadata": metadata})


def _split_list(annotation: Any) -> frozenset[str]:
    """Split a comma-separated annotation as helm does."""
    return frozenset(word.strip().lower() for word in as_string(annotation).split(","))
