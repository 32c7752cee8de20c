"""The uids for seals, as the recordings hold them. Build on ``lookup.py``, whose one read takes the place of this."""

import json
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.helm import own_chart
from sluiceway.adapters.helm.lookup import Named
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.ends import answered
from sluiceway.adapters.kubernetes.sealing import KEY_OBJECT
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Command, Running

# A hook, which helm holds against no schema and no owner. `lookup` fails for a kind that is no longer served.
_TEMPLATE = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: uids, annotations: {helm.sh/hook: test}}
data:
  found: |
{{- range .Files.Get "wanted.json" | fromJsonArray }}
{{- $live := dict }}
{{- if or (eq .apiVersion "v1") ($.Capabilities.APIVersions.Has (print .apiVersion "/" .kind)) }}
{{- $live = lookup .apiVersion .kind .namespace .name }}
{{- end }}
    uid: {{ dig "metadata" "uid" "" $live | quote }}
{{- end }}
"""
_UID = re.compile(r'^    uid: "([^"\n]*)"$', re.MULTILINE)
_FORBIDDEN = re.compile(r'error calling lookup: \S{1,320} "([^"\n]{1,253})" is forbidden: ')
_DOING = "helm template of the chart that reads uids"


@dataclass(frozen=True, slots=True)
class Denied:
    """The account may not read one of the objects; ``key``: it is the one whose uid is the key of the seals."""

    key: bool
    reason: Reason


@dataclass(frozen=True, slots=True)
class Lookup:
    """The reading of some uids, which runs."""

    session: Session
    wanted: Sequence[Named]
    command: Command
    running: Running

    @classmethod
    def start(cls, session: Session, wanted: Sequence[Named], *, validate: bool = False) -> "Lookup":
        """Begin to read. ``validate`` is for Helm 3, which else doesn't know what kinds the cluster serves."""
        names = [
            {"apiVersion": it.api_version, "kind": it.kind, "namespace": it.namespace, "name": it.name} for it in wanted
        ]
        own_chart.write(
            session.commands.uids_chart, {"templates/uids.yaml": _TEMPLATE, "wanted.json": json.dumps(names)}
        )
        command = session.commands.uids(validate=validate and any(it.api_version != "v1" for it in wanted))
        return cls(session, wanted, command, session.place.runner.start(replace(command, tried=True)))

    def wait(self) -> dict[Named, str] | Denied | Reason:
        """Return the uid of each object, empty for one that is not there."""
        outcome = self.running.wait()
        if outcome.ended == "exited" and not answered(outcome) and not _FORBIDDEN.search(outcome.stderr):
            outcome = self.session.place.runner.run(self.command)  # this time helm's words reach the job log
        if not answered(outcome):
            reason, denied = self.session.failed(outcome, _DOING), _FORBIDDEN.search(outcome.stderr)
            return Denied(denied[1] == KEY_OBJECT, reason) if denied else reason
        if not outcome.stdout:  # a recording that is older than this reading
            return dict.fromkeys(self.wanted, "")
        uids = _UID.findall(outcome.stdout.decode("utf-8", "replace"))
        if len(uids) != len(self.wanted):
            return unreadable(_DOING, "a uid for each object")
        return dict(zip(self.wanted, uids, strict=True))
