"""One Helm stack at work: its target and its commands."""

import shutil
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.chart.values import values_of, with_cause
from sluiceway.adapters.helm.commands import Commands
from sluiceway.adapters.helm.errors import failed
from sluiceway.adapters.helm.target import Target
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome


def write_chart(chart: Path, files: Mapping[str, str]) -> None:
    """Write a chart anew, which is called as its directory."""
    shutil.rmtree(chart, ignore_errors=True)
    for name, text in {"Chart.yaml": f"apiVersion: v2\nname: {chart.name}\nversion: 1.0.0\n", **files}.items():
        file = chart / name
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
        file.touch(0o600)
        file.write_text(text, encoding="utf-8")


@dataclass(frozen=True, slots=True)
class HelmClient:
    """What every step of one stack needs."""

    place: Workplace
    target: Target
    commands: Commands

    @classmethod
    def at(cls, place: Workplace) -> "HelmClient":
        """Open a session for the stack of ``place``, and conceal what its values files hold."""
        target = Target.of(place.stack)
        place.conceal(values_of(place))
        place.spare((target.release, target.namespace))
        chart = str(place.built or target.chart)
        originals = {chart: target.chart} if place.built else {}
        return cls(place, target, Commands(replace(target, chart=chart), place.directory, place.private, originals))

    def conceal_secrets(self, printed: bytes) -> None:
        """Conceal what the Secrets of a printed text hold."""
        self.place.conceal(manifests.secret_values(printed, self.target.namespace))

    def spare_names(self, items: Iterable[manifests.Manifest]) -> None:
        """Keep the kinds, names and namespaces of objects readable in the job log, as they are on a row."""
        self.place.spare(
            name
            for it in (item.object for item in items)
            for name in (it.api_version, it.group, it.kind, f"{it.kind.lower()}s", it.namespace or "", it.name)
        )

    def failed(self, outcome: Outcome, doing: str) -> Reason:
        """Return why a command of this stack failed."""
        reason = failed(outcome, doing, release=self.target.release, namespace=self.target.namespace)
        return with_cause(reason, self.place)
