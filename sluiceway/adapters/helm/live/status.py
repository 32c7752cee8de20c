"""Reads live objects with their status, which ``lookup.py`` omits, with another helper chart."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import lookup_arguments
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_list, as_mapping
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome, Running

# This works like the chart in lookup.py. Without a name, `lookup` lists all objects of a kind.
# Metadata that would differ between two takes of a recording is left out.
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
_ANSWER_LINE = re.compile(rb"^    list (.*)$", re.MULTILINE)
_FORBIDDEN_ERROR = re.compile(
    r'error calling lookup: (?P<resource>[a-z0-9.-]{1,320})(?P<name> "[^\n]{1,253}")? is forbidden'
)
_ACTION = "helm's dry run of the chart that reads the status"


@dataclass(frozen=True, slots=True)
class StatusRead:
    """A run of helm that reads objects. A ref without a name lists its kind in its namespace."""

    client: HelmClient
    refs: list[ObjectRef]
    running: Running

    @classmethod
    def start(
        cls,
        client: HelmClient,
        chart_name: str,
        refs: Iterable[ObjectRef],
        *,
        poll_number: int = 0,
        seconds: float | None = None,
    ) -> "StatusRead":
        """Start helm. Recordings distinguish reads by ``chart_name`` and ``poll_number``."""
        sorted_refs = sorted(set(refs), key=lookup_arguments)
        files = {
            "templates/status.yaml": _TEMPLATE,
            "wanted.json": json.dumps([lookup_arguments(ref) for ref in sorted_refs]),
        }
        command = client.commands.lookup(client.write_helper_chart(chart_name, files))
        command = replace(command, look=poll_number, tried=True, seconds=seconds)
        return cls(client, sorted_refs, client.start(command))

    def parse(self, outcome: Outcome) -> list[LiveObject]:
        """Return the objects that exist, given the outcome of ``running``."""
        if forbidden := _FORBIDDEN_ERROR.search(outcome.stderr):
            verb = "get" if forbidden["name"] else "list"
            reason = Reason(
                "tool-error",
                f"this account is not allowed to {verb} {forbidden['resource']}",
                "Grant that permission.",
                detail="denied",
                names={"resource": forbidden["resource"]},
            )
            raise StepFailed(reason)
        self.client.require_success(outcome, _ACTION)
        if is_unrecorded(outcome):
            return []

        objects: list[LiveObject] = []
        try:
            for ref, line in zip(self.refs, _ANSWER_LINE.findall(outcome.stdout), strict=True):
                objects += _to_objects(ref, JSON.decode(line.decode()))
        except (ValueError, RecursionError):
            raise UnreadableOutput(_ACTION, "a line for each kind") from None
        return objects


def is_unrecorded(outcome: Outcome) -> bool:
    """Check for the empty answer of a replay whose recording lacks this command."""
    return outcome.replayed and succeeded(outcome) and not outcome.stdout


def _to_objects(ref: ObjectRef, answer: object) -> Iterator[LiveObject]:
    """Name the objects as the render does, which may give a cluster-scoped one a namespace."""
    items = [answer] if ref.name else as_list(as_mapping(answer).get("items"))
    for item in filter(None, items):
        tree = as_mapping(item)
        metadata = {**as_mapping(tree.get("metadata")), "namespace": ref.namespace or ""}
        identity = {"apiVersion": ref.api_version, "kind": ref.kind, "metadata": metadata}
        yield LiveObject({**tree, **identity})
