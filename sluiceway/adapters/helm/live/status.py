"""Reads live objects with their status, which ``lookup.py`` leaves out, through another small chart."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import lookup_arguments
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_list, as_mapping
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Running

# A hook, and JSON that YAML can hold, as the chart in lookup.py. `lookup` fails for a kind that is not served;
# without a name it lists the kind. What differs from take to take is left out, for recordings.
_TEMPLATE = r"""apiVersion: v1
kind: ConfigMap
metadata: {name: status, annotations: {helm.sh/hook: test}}
data:
  found: |
{{- range .Files.Get "wanted.json" | fromJsonArray }}
{{- $found := dict }}
{{- if or (eq (first .) "v1") ($.Capabilities.APIVersions.Has (slice . 0 2 | join "/")) }}
{{- $found = lookup (index . 0) (index . 1) (index . 2) (index . 3) }}
{{- end }}
{{- range $found.items | default (list $found) }}{{ with .metadata }}
{{- $_ := unset (unset . "managedFields") "resourceVersion" }}
{{- end }}{{ end }}
{{- $text := toJson (ternary (pick $found "items") $found (eq (last .) "")) }}
{{- range $code := concat (untilStep 127 160 1) (list 65279 65534 65535) }}
{{- $text = replace (printf "%c" $code) (printf "\\u%04x" $code) $text }}
{{- end }}
    list {{ $text }}
{{- end }}
"""
_ANSWER = re.compile(rb"^    list (.*)$", re.MULTILINE)
_FORBIDDEN = re.compile(
    r'error calling lookup: (?P<resource>[a-z0-9.-]{1,320})(?P<name> "[^\n]{1,253}")? is forbidden'
)
_DOING = "helm's dry run of the chart that reads the status"


@dataclass(frozen=True, slots=True)
class StatusRead:
    """One run of helm that reads objects. A reference without a name stands for all of its kind and namespace."""

    client: HelmClient
    wanted: list[ObjectRef]
    running: Running

    @classmethod
    def start(
        cls,
        client: HelmClient,
        name: str,
        refs: Iterable[ObjectRef],
        *,
        look: int = 0,
        seconds: float | None = None,
    ) -> "StatusRead":
        """Begin to read. Recordings tell readings apart by ``name``. ``look`` and ``seconds`` are the command's."""
        wanted = sorted(set(refs), key=lookup_arguments)
        chart = client.write_chart(
            name,
            {
                "templates/status.yaml": _TEMPLATE,
                "wanted.json": json.dumps([lookup_arguments(ref) for ref in wanted]),
            },
        )
        command = replace(client.commands.lookup(chart), look=look, tried=True, seconds=seconds)
        return cls(client, wanted, client.start(command))

    def finish(self) -> "StatusAnswer":
        """Wait for helm, and return what it read."""
        outcome = self.running.wait()
        if refused := _FORBIDDEN.search(outcome.stderr):
            what = (
                f"this account may not {'get' if refused['name'] else 'list'} {refused['resource']}"
            )
            names = {"resource": refused["resource"]}
            denied = Reason(
                "tool-error", what, "Give it that permission.", detail="denied", names=names
            )
            return StatusAnswer(denied, outcome.replayed)
        if not succeeded(outcome):
            return StatusAnswer(self.client.failed(outcome, _DOING), outcome.replayed)
        if outcome.replayed and not outcome.stdout:
            return StatusAnswer([], replayed=True, is_unrecorded=True)
        try:
            answers = (JSON.decode(line.decode()) for line in _ANSWER.findall(outcome.stdout))
            pairs = zip(self.wanted, answers, strict=True)
            return StatusAnswer(
                [live for ref, answer in pairs for live in _objects(ref, answer)], outcome.replayed
            )
        except (ValueError, RecursionError):
            return StatusAnswer(unreadable(_DOING, "a line for each kind"), outcome.replayed)


@dataclass(frozen=True, slots=True)
class StatusAnswer:
    """The ``objects`` that are there, or why they can't be read. ``is_unrecorded``: an older recording lacks them."""

    objects: list[LiveObject] | Reason
    replayed: bool
    is_unrecorded: bool = False


def _objects(ref: ObjectRef, answer: object) -> Iterator[LiveObject]:
    """Yield the objects as the render names them: that has a namespace also if a custom kind has none."""
    for tree in map(
        as_mapping, filter(None, [answer] if ref.name else as_list(as_mapping(answer).get("items")))
    ):
        metadata = {**as_mapping(tree.get("metadata")), "namespace": ref.namespace or ""}
        yield LiveObject(
            {**tree, "apiVersion": ref.api_version, "kind": ref.kind, "metadata": metadata}
        )
