"""Reads live objects through a small chart that calls ``lookup``, so a job that deploys with helm needs no kubectl."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.digests import FALLBACK_NAMESPACE, KEY_CONFIG_MAP
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    format_namespaced_name,
)
from sluiceway.adapters.kubernetes.secrets import secret_spellings
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome

# A hook, which helm holds against no schema and no owner. `lookup` fails for a kind that is not served. Helm reads what
# it rendered as YAML, which has no place for some characters that JSON leaves as they are.
_HEAD = r"""{{- define "one" }}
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
_ONE = '    {{ include "one" (set $all "number" %d) }}\n'
"""A line for each object: helm's error names the line."""

_FOUND = re.compile(r"^    (\{.*)$", re.MULTILINE)
_LINE = re.compile(r"live/templates/live\.yaml:([0-9]{1,9}):")
_FORBIDDEN = re.compile(r'error calling lookup: \S{1,320} "[^\n]{1,253}" is forbidden: ')
_DOING = "helm template of the chart that reads live objects"

FALLBACK_KEY = ObjectRef("v1", "ConfigMap", FALLBACK_NAMESPACE, KEY_CONFIG_MAP)
"""The key of approvals for an install, if the release's namespace is not there yet."""


@dataclass(frozen=True, slots=True)
class ClusterState:
    """What the cluster holds under some names, None where nothing. Only a failed Job or Pod has its ``status``.

    ``unserved`` are those whose kind it does not serve in that version, ``denied`` those that the account may not read.
    """

    objects: Mapping[ObjectRef, LiveObject | None] = field(default_factory=dict)
    unserved: frozenset[ObjectRef] = frozenset()
    denied: Mapping[ObjectRef, Reason] = field(default_factory=dict)

    def get(self, named: ObjectRef) -> LiveObject | None:
        """Return the object; None where there is none, or that is not known."""
        return self.objects.get(named)

    def uid(self, named: ObjectRef) -> str:
        """Return the uid of the object; empty for none."""
        found = self.get(named)
        return found.uid if found else ""

    def lacks(self, named: ObjectRef) -> bool:
        """Tell whether the cluster answered that there is none."""
        return self.knows(named) and self.get(named) is None

    def knows(self, named: ObjectRef) -> bool:
        """Tell whether the cluster was asked for it, and answered."""
        return named in self.objects


def read(client: HelmClient, wanted: Iterable[ObjectRef]) -> ClusterState | Reason:
    """Read objects with one run of helm, and one more for each kind that the account may not read."""
    left = [named for named in dict.fromkeys(wanted) if _can_be(named)]
    denied: dict[ObjectRef, Reason] = {}
    while left:
        template = _HEAD + "".join(_ONE % number for number in range(len(left)))
        chart = client.write_chart(
            "live",
            {
                "templates/live.yaml": template,
                "wanted.json": json.dumps([lookup_arguments(ref) for ref in left]),
            },
        )
        command = client.commands.lookup(chart)
        outcome = client.run(replace(command, tried=True))
        refused = _refused(outcome, left)
        if outcome.ended == "exited" and not succeeded(outcome) and not refused:
            outcome = client.run(command)  # this time helm's words reach the job log
        if succeeded(outcome):
            return _found(client, outcome.stdout, denied)
        if not refused:
            return client.failed(outcome, _DOING)
        denied |= {named: _denied(named) for named in refused}
        left = [named for named in left if named not in denied]
    return ClusterState(denied=denied)


def lookup_arguments(ref: ObjectRef) -> tuple[str, str, str, str]:
    """Return the arguments of helm's ``lookup``, which takes an empty string for no namespace."""
    return ref.api_version, ref.kind, ref.namespace or "", ref.name


def _from_lookup_arguments(api_version: str, kind: str, namespace: str, name: str) -> ObjectRef:
    return ObjectRef(api_version, kind, namespace or None, name)


def _denied(named: ObjectRef) -> Reason:
    return Reason(
        "tool-error",
        f"this account may not get {named.kind} {format_namespaced_name(named.namespace, named.name)}",
        "Give it that right: what a deploy would do to the object can't be told without.",
        detail="denied",
        names={"kind": named.kind, "object": named.name},
    )


def _can_be(named: ObjectRef) -> bool:
    """Tell whether an object can have that name: ``lookup`` lists all for an empty one, and fails for the others."""
    return named.name not in ("", ".", "..") and not any(
        sign in (named.namespace or "") + named.name for sign in "/%"
    )


def _refused(outcome: Outcome, wanted: Sequence[ObjectRef]) -> list[ObjectRef]:
    """Return the object that may not be read, and the others of its kind and namespace. The key has its own right."""
    line = _LINE.search(outcome.stderr) if _FORBIDDEN.search(outcome.stderr) else None
    number = int(line[1]) - _HEAD.count("\n") - 1 if line else -1
    if not 0 <= number < len(wanted):
        return []
    first = wanted[number]
    return [
        it
        for it in wanted[number:]
        if replace(it, name=first.name) == first
        and (it.name == KEY_CONFIG_MAP) == (first.name == KEY_CONFIG_MAP)
    ]


def _found(
    client: HelmClient, printed: bytes, denied: Mapping[ObjectRef, Reason]
) -> ClusterState | Reason:
    """Read what the chart rendered. A recording that is older than this reading has nothing: then nothing is known."""
    try:
        answers = map(JSON.decode, _FOUND.findall(printed.decode("utf-8", "replace")))
        trees = {
            _from_lookup_arguments(*answer["name"]): answer.get("object") for answer in answers
        }
        objects = {named: LiveObject({**tree}) if tree else None for named, tree in trees.items()}
    except (ValueError, TypeError, KeyError, RecursionError):
        trees, objects = {}, {}
    if printed and not trees:
        return unreadable(_DOING, "a line for each object")
    secrets = (live for live in objects.values() if live and live.is_secret)
    client.place.conceal(value for live in secrets for value in secret_spellings(live.tree))
    return ClusterState(
        objects, frozenset(named for named, tree in trees.items() if tree is None), denied
    )


def namespace_ref(target: HelmTarget) -> ObjectRef:
    """Return the name of the namespace."""
    return ObjectRef("v1", "Namespace", None, target.namespace)


def key_ref(target: HelmTarget) -> ObjectRef:
    """Return the ConfigMap that the cluster puts into every namespace. Its uid is the default key of approvals."""
    return ObjectRef("v1", "ConfigMap", target.namespace, KEY_CONFIG_MAP)


def has_namespace(target: HelmTarget, live: ClusterState) -> bool:
    """Tell whether the namespace was found, or anything in it: many accounts may not get namespaces."""
    found = (it for it in live.objects.values() if it)
    return bool(live.get(namespace_ref(target))) or any(
        it.namespace == target.namespace for it in found
    )


def revision_ref(target: HelmTarget, revision: int) -> ObjectRef:
    """Return the Secret in which helm stores a revision."""
    return ObjectRef(
        "v1", "Secret", target.namespace, f"sh.helm.release.v1.{target.release}.v{revision}"
    )
