"""Reads live objects with a helper chart that calls ``lookup``, so that a job needs no kubectl."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.digests import FALLBACK_NAMESPACE, KEY_CONFIG_MAP
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, format_namespaced_name
from sluiceway.adapters.kubernetes.secrets import secret_spellings
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome

# The chart renders a ConfigMap with one line of JSON for each object. Recordings contain its text.
# - The ConfigMap is a hook, because helm checks neither the schema nor the owner of a hook.
# - `lookup` fails for a kind that is not served, so the template checks that first.
# - Helm parses its render as YAML, which forbids some characters that JSON doesn't escape.
_TEMPLATE_HEADER = r"""{{- define "one" }}
{{- $name := index .wanted .number }}
{{- $found := dict "name" $name }}
{{- if or (eq (first $name) "v1") (.served.Has (slice $name 0 2 | join "/")) }}
{{- $live := lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3) }}
{{- with $live.metadata }}
{{- $entries := list }}
{{- range .managedFields }}
{{- if ne (get . "subresource") "status" }}{{ $entries = append $entries . }}{{ end }}
{{- end }}
{{- $_ := set (unset (unset . "resourceVersion") "generation") "managedFields" $entries }}
{{- end }}
{{- if eq (get $live "type" | toString) "helm.sh/release.v1" }}{{ $live = omit $live "data" }}{{ end }}
{{- $failed := and (has $live.kind (list "Job" "Pod")) (regexMatch `"(type|phase)":"Failed"` (toJson $live.status)) }}
{{- $_ := set $found "object" (ternary $live (omit $live "status") $failed) }}
{{- end }}
{{- $text := toJson $found }}
{{- range $code := concat (untilStep 127 160 1) (list 65279 65534 65535) }}
{{- $text = replace (printf "%c" $code) (printf "\\u%04x" $code) $text }}
{{- end }}
{{- $text }}
{{- end }}
{{- $all := dict "wanted" (.Files.Get "wanted.json" | fromJsonArray) "served" .Capabilities.APIVersions -}}
apiVersion: v1
kind: ConfigMap
metadata: {name: live, annotations: {helm.sh/hook: test}}
data:
  found: |
"""
_TEMPLATE_LINE = '    {{ include "one" (set $all "number" %d) }}\n'
"""Each object has its own line, so the line number in helm's error identifies the object."""

_ANSWER_LINE = re.compile(r"^    (\{.*)$", re.MULTILINE)
_ERROR_LINE_NUMBER = re.compile(r"live/templates/live\.yaml:([0-9]{1,9}):")
_FORBIDDEN_ERROR = re.compile(r'error calling lookup: \S{1,320} "[^\n]{1,253}" is forbidden: ')
_ACTION = "helm template of the chart that reads live objects"

FALLBACK_KEY = ObjectRef("v1", "ConfigMap", FALLBACK_NAMESPACE, KEY_CONFIG_MAP)
"""Provides the key of the seals for an install whose namespace doesn't exist yet."""


@dataclass(frozen=True, slots=True)
class ClusterState:
    """The result of looking up some objects. Only a failed Job or Pod has its ``status``."""

    objects: Mapping[ObjectRef, LiveObject | None] = field(default_factory=dict)
    """The value is None if the object doesn't exist."""
    unserved: frozenset[ObjectRef] = frozenset()
    """The objects whose kind the cluster doesn't serve in that version."""
    denied: Mapping[ObjectRef, Reason] = field(default_factory=dict)
    """The objects that the account has no permission to read."""

    def get(self, ref: ObjectRef) -> LiveObject | None:
        """Return the object, or None if it doesn't exist or is unknown."""
        return self.objects.get(ref)

    def uid(self, ref: ObjectRef) -> str:
        live_object = self.get(ref)
        return live_object.uid if live_object else ""

    def knows(self, ref: ObjectRef) -> bool:
        """Check whether the cluster was asked for the object, and answered."""
        return ref in self.objects

    def lacks(self, ref: ObjectRef) -> bool:
        """Check whether the object is known not to exist."""
        return self.knows(ref) and self.get(ref) is None

    def require_readable(self, refs: Iterable[ObjectRef]) -> None:
        for ref in refs:
            if ref in self.denied:
                raise StepFailed(self.denied[ref])


def read_live_objects(client: HelmClient, refs: Iterable[ObjectRef]) -> ClusterState:
    """Read objects with one run of helm, plus one for each kind that the account can't read."""
    remaining = [ref for ref in dict.fromkeys(refs) if _has_valid_name(ref)]
    denied: dict[ObjectRef, Reason] = {}
    while remaining:
        command = _prepare_lookup(client, remaining)
        outcome = client.run(replace(command, tried=True))
        if succeeded(outcome):
            return _parse_answers(client, outcome.stdout, denied)

        forbidden = _find_forbidden(outcome, remaining)
        if not forbidden:
            if outcome.ended == "exited":
                # Run it again, so that helm's error reaches the job log.
                outcome = client.run(command)
            client.require_success(outcome, _ACTION)
            return _parse_answers(client, outcome.stdout, denied)

        denied |= {ref: _denied_reason(ref) for ref in forbidden}
        remaining = [ref for ref in remaining if ref not in denied]
    return ClusterState(denied=denied)


def lookup_arguments(ref: ObjectRef) -> tuple[str, str, str, str]:
    """Return the arguments of helm's ``lookup``, which takes an empty string for no namespace."""
    return ref.api_version, ref.kind, ref.namespace or "", ref.name


def _has_valid_name(ref: ObjectRef) -> bool:
    """Rule out impossible names. ``lookup`` would fail, or list everything for an empty one."""
    if ref.name in ("", ".", ".."):
        return False
    names = (ref.namespace or "") + ref.name
    return "/" not in names and "%" not in names


def _prepare_lookup(client: HelmClient, refs: Sequence[ObjectRef]) -> Command:
    lines = "".join(_TEMPLATE_LINE % index for index in range(len(refs)))
    files = {
        "templates/live.yaml": _TEMPLATE_HEADER + lines,
        "wanted.json": json.dumps([lookup_arguments(ref) for ref in refs]),
    }
    return client.commands.lookup(client.write_helper_chart("live", files))


def _find_forbidden(outcome: Outcome, refs: Sequence[ObjectRef]) -> list[ObjectRef]:
    """Return the object that helm could not read, and later ones that need the same permission."""
    line_number = _ERROR_LINE_NUMBER.search(outcome.stderr)
    if line_number is None or not _FORBIDDEN_ERROR.search(outcome.stderr):
        return []
    index = int(line_number[1]) - _TEMPLATE_HEADER.count("\n") - 1
    if not 0 <= index < len(refs):
        return []

    def permission(ref: ObjectRef) -> tuple[ObjectRef, bool]:
        # Permissions cover a kind in a namespace, but the seals' ConfigMap may be granted by name.
        return replace(ref, name=""), ref.name == KEY_CONFIG_MAP

    return [ref for ref in refs[index:] if permission(ref) == permission(refs[index])]


def _denied_reason(ref: ObjectRef) -> Reason:
    return Reason(
        "tool-error",
        f"this account is not allowed to get {ref.kind} "
        f"{format_namespaced_name(ref.namespace, ref.name)}",
        "Grant that permission. Without it, Sluiceway can't know what a deploy would do to the "
        "object.",
        detail="denied",
        names={"kind": ref.kind, "object": ref.name},
    )


def _parse_answers(
    client: HelmClient, stdout: bytes, denied: Mapping[ObjectRef, Reason]
) -> ClusterState:
    """Parse the helper chart's render. It is empty when replaying a recording that lacks it."""
    objects: dict[ObjectRef, LiveObject | None] = {}
    unserved = set()
    try:
        for line in _ANSWER_LINE.findall(stdout.decode("utf-8", "replace")):
            answer = JSON.decode(line)
            api_version, kind, namespace, name = answer["name"]
            ref = ObjectRef(api_version, kind, namespace or None, name)
            tree = answer.get("object")
            objects[ref] = LiveObject({**tree}) if tree else None
            if tree is None:
                unserved.add(ref)
    except (ValueError, TypeError, KeyError, RecursionError):
        objects = {}
    if stdout and not objects:
        raise UnreadableOutput(_ACTION, "a line for each object")

    secrets = [obj for obj in objects.values() if obj and obj.is_secret]
    client.workplace.conceal(value for obj in secrets for value in secret_spellings(obj.tree))
    return ClusterState(objects, frozenset(unserved), denied)


# Objects that belong to every release


def namespace_ref(target: HelmTarget) -> ObjectRef:
    return ObjectRef("v1", "Namespace", None, target.namespace)


def key_ref(target: HelmTarget) -> ObjectRef:
    """Name the ConfigMap that every namespace has. Its uid is the default key of the seals."""
    return ObjectRef("v1", "ConfigMap", target.namespace, KEY_CONFIG_MAP)


def revision_ref(target: HelmTarget, revision: int) -> ObjectRef:
    """Name the Secret in which helm stores a revision."""
    name = f"sh.helm.release.v1.{target.release}.v{revision}"
    return ObjectRef("v1", "Secret", target.namespace, name)


def has_namespace(target: HelmTarget, live: ClusterState) -> bool:
    """Check for the namespace or for any object in it. Many accounts can't read namespaces."""
    if live.get(namespace_ref(target)):
        return True
    return any(obj and obj.namespace == target.namespace for obj in live.objects.values())
