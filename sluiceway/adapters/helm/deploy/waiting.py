"""``--wait`` for a release: Sluiceway's own wait, which covers what helm's does not: Jobs, and a release in sync."""

import json
import re
from base64 import b64decode
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.manifests import Manifest
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import Readings
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, items, mapping
from sluiceway.adapters.kubernetes.waiting.patience import Patience
from sluiceway.adapters.kubernetes.waiting.readiness import has_readiness
from sluiceway.adapters.kubernetes.waiting.wait import until_running
from sluiceway.adapters.kubernetes.waiting.watch import Awaited, Watch
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Deployed, Failure

# A hook, as the chart in live/lookup.py. Without a name, `lookup` lists a kind with one request.
_LISTS = """apiVersion: v1
kind: ConfigMap
metadata: {name: status, annotations: {helm.sh/hook: test}}
data:
  found: |
{{- range .Files.Get "wanted.json" | fromJsonArray }}
    list {{ lookup (index . 0) (index . 1) (index . 2) "" | toJson | b64enc }}
{{- end }}
"""
_LIST = re.compile(rb"^    list ((?:[A-Za-z0-9+/]{4})*+[A-Za-z0-9+/=]{0,4})$", re.MULTILINE)
_FORBIDDEN = re.compile(r"error calling lookup: (?P<resource>[a-z0-9.-]{1,320}) is forbidden: ")
_DOING = "helm's dry run of the chart that reads the status"


def read_before(client: HelmClient, now: Readings) -> list[LiveObject] | Reason:
    """Read the objects that are waited for, before the upgrade: ``now.live`` has neither status nor generation."""
    # The kind of one that is not there may not be served yet.
    there = [item.object for item in _plain(now) if now.live.get(item.ref) or item.ref in now.live.denied]
    return _Reader(client, Patience(client.place.minutes)).read(there) if there else []


def wait_for(
    client: HelmClient, plan: HelmPlan, patience: Patience, before: Sequence[LiveObject] | None = None
) -> Deployed | Failure:
    """Wait until the objects of the release run; its hooks are over by then. ``before`` is None without an upgrade.

    An upgrade makes whatever is missing and may repair any object, whether the row names it or not.
    """
    upgraded, seen = before is not None, {live.address: live for live in before or ()}
    awaited = [
        Awaited(
            seen.get(item.address, item.object),
            new=item.address not in seen,
            changed=upgraded,
            stated=item.tree if item.object.deletes_itself else {},
            may_be_remade=True,
            may_be_over=not upgraded,
        )
        for item in _plain(plan.readings)
    ]
    if not awaited:
        return Deployed()
    watch = Watch(awaited, _Reader(client, patience), client.place.holds_secret, acts=upgraded)
    return until_running(client.place, watch, patience)


def _plain(readings: Readings) -> list[Manifest]:
    return [item for item in readings.items if not item.hook and has_readiness(item.object)]


@dataclass
class _Reader:
    """Reads through a chart of ours (a ``Cluster``)."""

    client: HelmClient
    patience: Patience
    look: int = 0
    replayed: bool = False

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject] | Reason:
        return self._lists((live.api_version, live.kind, live.namespace or "") for live in wanted)

    def listed(self, api_version: str, kind: str, namespaces: Collection[str | None]) -> list[LiveObject] | Reason:
        return self._lists((api_version, kind, namespace or "") for namespace in namespaces)

    def _lists(self, asked: Iterable[tuple[str, str, str]]) -> list[LiveObject] | Reason:
        wanted = sorted(set(asked))
        chart = self.client.write_chart("status", {"templates/status.yaml": _LISTS, "wanted.json": json.dumps(wanted)})
        command = self.client.commands.lookup(chart)
        outcome = self.client.run(replace(command, look=self.look, tried=True, seconds=self.patience.seconds_left))
        self.replayed = outcome.replayed
        if refused := _FORBIDDEN.search(outcome.stderr):
            what = f"this account may not list {refused['resource']}"
            return Reason("tool-error", what, "Give it that right.", detail="denied", names=refused.groupdict())
        if not succeeded(outcome):
            return self.client.failed(outcome, _DOING)
        try:
            lists = zip(
                wanted, (JSON.decode(b64decode(it).decode()) for it in _LIST.findall(outcome.stdout)), strict=True
            )
            return [_placed(tree, *name) for name, found in lists for tree in items(mapping(found).get("items"))]
        except (ValueError, RecursionError):
            return unreadable(_DOING, "a line for each kind")


def _placed(tree: object, api_version: str, kind: str, namespace: str) -> LiveObject:
    """Return a listed object as the render names it: that has a namespace also where a custom kind has none."""
    metadata = {**mapping(mapping(tree).get("metadata")), "namespace": namespace}
    return LiveObject({**mapping(tree), "apiVersion": api_version, "kind": kind, "metadata": metadata})
