"""Live objects, read by a small chart of ours: a job that deploys with helm need not have kubectl."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from sluiceway.adapters.helm import own_chart
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.digests import KEY_OBJECT
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, address_of, group_of, place_of
from sluiceway.adapters.kubernetes.secrets import values_of_secret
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


class Named(NamedTuple):
    """What names a live object; ``namespace`` is empty for one of the cluster."""

    api_version: str
    kind: str
    namespace: str
    name: str

    @classmethod
    def of(cls, live: LiveObject) -> "Named":
        """Return the name of an object."""
        return cls(live.api_version, live.kind, live.namespace or "", live.name)

    @property
    def address(self) -> str:
        """The address in a diff."""
        return address_of(group_of(self.api_version), self.kind, self.namespace, self.name)


@dataclass(frozen=True, slots=True)
class Live:
    """What the cluster holds under some names, None where nothing. Only a failed Job or Pod has its ``status``.

    ``unserved`` are those whose kind it does not serve in that version, ``denied`` those that the account may not read.
    """

    objects: Mapping[Named, LiveObject | None] = field(default_factory=dict)
    unserved: frozenset[Named] = frozenset()
    denied: Mapping[Named, Reason] = field(default_factory=dict)

    def get(self, named: Named) -> LiveObject | None:
        """Return the object; None where there is none, or that is not known."""
        return self.objects.get(named)

    def uid(self, named: Named) -> str:
        """Return the uid of the object; empty for none."""
        found = self.get(named)
        return found.uid if found else ""

    def lacks(self, named: Named) -> bool:
        """Tell whether the cluster answered that there is none."""
        return self.knows(named) and self.get(named) is None

    def knows(self, named: Named) -> bool:
        """Tell whether the cluster was asked for it, and answered."""
        return named in self.objects


def read(session: Session, wanted: Iterable[Named]) -> Live | Reason:
    """Read objects with one run of helm, and one more for each kind that the account may not read."""
    left = [named for named in dict.fromkeys(wanted) if _can_be(named)]
    denied: dict[Named, Reason] = {}
    while left:
        _write_chart(session, left)
        command = session.commands.live()
        outcome = session.place.runner.run(replace(command, tried=True))
        refused = _refused(outcome, left)
        if outcome.ended == "exited" and not succeeded(outcome) and not refused:
            outcome = session.place.runner.run(command)  # this time helm's words reach the job log
        if succeeded(outcome):
            return _found(session, outcome.stdout, denied)
        if not refused:
            return session.failed(outcome, _DOING)
        denied |= {named: _denied(named) for named in refused}
        left = [named for named in left if named not in denied]
    return Live(denied=denied)


def _denied(named: Named) -> Reason:
    return Reason(
        "tool-error",
        f"this account may not get {named.kind} {place_of(named.namespace, named.name)}",
        "Give it that right: what a deploy would do to the object can't be told without.",
        detail="denied",
        names={"kind": named.kind, "object": named.name},
    )


def _can_be(named: Named) -> bool:
    """Tell whether an object can have that name: ``lookup`` lists all for an empty one, and fails for the others."""
    return named.name not in ("", ".", "..") and not any(sign in named.namespace + named.name for sign in "/%")


def _write_chart(session: Session, wanted: Sequence[Named]) -> None:
    template = _HEAD + "".join(_ONE % number for number in range(len(wanted)))
    own_chart.write(session.commands.live_chart, {"templates/live.yaml": template, "wanted.json": json.dumps(wanted)})


def _refused(outcome: Outcome, wanted: Sequence[Named]) -> list[Named]:
    """Return the object that may not be read, and the others of its kind and namespace. The key has its own right."""
    line = _LINE.search(outcome.stderr) if _FORBIDDEN.search(outcome.stderr) else None
    number = int(line[1]) - _HEAD.count("\n") - 1 if line else -1
    if not 0 <= number < len(wanted):
        return []
    first = wanted[number]
    return [
        it for it in wanted[number:] if it[:3] == first[:3] and (it.name == KEY_OBJECT) == (first.name == KEY_OBJECT)
    ]


def _found(session: Session, printed: bytes, denied: Mapping[Named, Reason]) -> Live | Reason:
    """Read what the chart rendered. A recording that is older than this reading has nothing: then nothing is known."""
    try:
        answers = map(JSON.decode, _FOUND.findall(printed.decode("utf-8", "replace")))
        trees = {Named(*answer["name"]): answer.get("object") for answer in answers}
        objects = {named: LiveObject({**tree}) if tree else None for named, tree in trees.items()}
    except (ValueError, TypeError, KeyError, RecursionError):
        trees, objects = {}, {}
    if printed and not trees:
        return unreadable(_DOING, "a line for each object")
    secrets = (live for live in objects.values() if live and live.is_secret)
    session.place.conceal(value for live in secrets for value in values_of_secret(live.tree))
    return Live(objects, frozenset(named for named, tree in trees.items() if tree is None), denied)
