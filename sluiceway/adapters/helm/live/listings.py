"""Lists objects for ``kubernetes/collateral.py``, with helper charts like that of ``lookup.py``."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.manifests import decode_output
from sluiceway.adapters.kubernetes.collateral import Listing
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    api_group,
    is_built_in,
    is_cluster_scoped,
)
from sluiceway.processes import Outcome

_CONFIG_MAP = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: listing, annotations: {helm.sh/hook: test}}
data:
  found: |
"""

_KINDS_TEMPLATE = _CONFIG_MAP + '    kinds {{ .Capabilities.APIVersions | sortAlpha | join " " }}\n'
_KINDS_LINE = re.compile(r"^    kinds (.+)$", re.MULTILINE)

# Only identities are printed, and never the data of a Secret.
_LISTINGS_HEADER = (
    r"""{{- define "list" }}
{{- $listing := index .wanted .number }}
{{- if or (eq (first $listing) "v1") (.served.Has (slice $listing 0 2 | join "/")) }}
{{- range (lookup (index $listing 0) (index $listing 1) (index $listing 2) "").items }}
{{- $object := dict "metadata" (pick .metadata "name" "namespace" "uid" "ownerReferences" "deletionTimestamp") }}
{{- if and (eq (first $listing) "v1") (hasPrefix "PersistentVolume" (index $listing 1)) }}
{{- $_ := set $object "spec" (pick .spec "volumeName" "persistentVolumeReclaimPolicy") }}
{{- end }}
    item {{ $.number }} {{ toJson $object }}
{{- end }}
{{- end }}
{{- end }}
{{- $all := dict "wanted" (.Files.Get "wanted.json" | fromJsonArray) "served" .Capabilities.APIVersions -}}
"""
    + _CONFIG_MAP
    + "    listed\n"
)
_LISTINGS_LINE = '{{- include "list" (set $all "number" %d) }}\n'
_ITEM_LINE = re.compile(r"^    item ([0-9]{1,9}) (.*)$", re.MULTILINE)
_ERROR_LINE_NUMBER = re.compile(r"listings/templates/listings\.yaml:([0-9]{1,9}):")
_ACTION = "helm's dry run of the chart that lists objects"

_MAX_RUNS = 8
"""Each listing that fails costs another run of helm. After these, the rest counts as unreadable."""

_REQUEST_GROUPS = frozenset({"authentication.k8s.io", "authorization.k8s.io"})
_UNLISTABLE_KIND = re.compile(r"Binding|ComponentStatus|Eviction|TokenRequest|\w+Options")
"""Helm's capabilities also have these built-in kinds, which are requests or subresources."""


@dataclass(frozen=True, slots=True)
class HelmClusterReader:
    """Implements ``ClusterReader``."""

    client: HelmClient

    def list_namespaced_kinds(self) -> list[tuple[str, str]] | None:
        """Helm doesn't know the scope of a custom kind, so cluster-scoped ones are included."""
        outcome = self._render("served-kinds", {"templates/kinds.yaml": _KINDS_TEMPLATE})
        line = _KINDS_LINE.search(decode_output(outcome.stdout))
        if line is None:
            return None

        kinds: dict[tuple[str, str], tuple[str, str]] = {}
        for name in line[1].split():
            api_version, _, kind = name.rpartition("/")
            group = api_group(api_version)
            if kind[:1].isupper() and api_version and _may_be_in_namespace(group, kind):
                kinds.setdefault((group, kind), (api_version, kind))
        return list(kinds.values())

    def list_objects(self, listings: Sequence[Listing]) -> dict[Listing, list[LiveObject]]:
        """Return the listings that could be read."""
        remaining = list(listings)
        for _ in range(_MAX_RUNS):
            wanted = [(*listing[:2], listing.namespace or "") for listing in remaining]
            lines = "".join(_LISTINGS_LINE % number for number in range(len(remaining)))
            files = {
                "templates/listings.yaml": _LISTINGS_HEADER + lines,
                "wanted.json": json.dumps(wanted),
            }
            outcome = self._render("listings", files)
            if succeeded(outcome):
                return _parse_listings(outcome.stdout, remaining)

            line_number = _ERROR_LINE_NUMBER.search(outcome.stderr)
            failed = int(line_number[1]) - _LISTINGS_HEADER.count("\n") - 1 if line_number else -1
            if len(remaining) == 1 or not 0 <= failed < len(remaining):
                break
            del remaining[failed]
        return {}

    def _render(self, name: str, files: Mapping[str, str]) -> Outcome:
        client = self.client
        command = client.commands.lookup(client.write_helper_chart(name, files))
        outcome = client.run(replace(command, tried=True))
        if outcome.ended != "exited":
            client.require_success(outcome, _ACTION)
        return outcome


def _may_be_in_namespace(group: str, kind: str) -> bool:
    # Any kind can have the subresource scale.
    if kind == "Scale" or group in _REQUEST_GROUPS or is_cluster_scoped(group, kind):
        return False
    return not (is_built_in(group) and _UNLISTABLE_KIND.fullmatch(kind))


def _parse_listings(stdout: bytes, listings: Sequence[Listing]) -> dict[Listing, list[LiveObject]]:
    text = decode_output(stdout)
    if "\n    listed\n" not in text:
        raise UnreadableOutput(_ACTION, "a list of objects")

    objects: dict[Listing, list[LiveObject]] = {listing: [] for listing in listings}
    try:
        for number, item in _ITEM_LINE.findall(text):
            listing = listings[int(number)]
            identity = {"apiVersion": listing.api_version, "kind": listing.kind}
            objects[listing].append(LiveObject({**json.loads(item), **identity}))
    except (ValueError, TypeError, IndexError):
        raise UnreadableOutput(_ACTION, "a line for each object") from None
    return objects
