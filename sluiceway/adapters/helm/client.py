"""Runs helm for one stack, and keeps its values and Secrets out of the job log."""

import shutil
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.chart import encrypted
from sluiceway.adapters.helm.chart.charts import Chart, tree_of
from sluiceway.adapters.helm.chart.values import values_of, with_cause
from sluiceway.adapters.helm.commands import Commands
from sluiceway.adapters.helm.errors import failed
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Running


@dataclass(frozen=True, slots=True)
class HelmClient:
    """Helm, pointed at the release of one stack."""

    place: Workplace
    target: HelmTarget
    commands: Commands
    charts: Mapping[str, Chart]
    """The local chart and those that it depends on, by path."""

    @classmethod
    def at(cls, place: Workplace) -> "HelmClient":
        """Return the client for the stack of ``place``, and conceal what its values files hold."""
        target, tree = (
            HelmTarget.of(place.stack).waiting(wait=place.wait),
            tree_of(place.stack, place.root),
        )
        place.conceal(values_of(place, tree))
        place.spare((target.release, target.namespace))
        chart = str(place.built or target.chart)
        originals = {chart: target.chart} if place.built else {}
        commands = Commands(replace(target, chart=chart), place.directory, place.private, originals)
        return cls(place, target, commands, tree)

    @property
    def chart_directory(self) -> Path:
        """Where a local chart lies in the checkout."""
        return self.place.directory / self.target.chart

    def start(self, command: Command) -> Running:
        """Start a command."""
        return self.place.runner.start(command)

    def run(self, command: Command) -> Outcome:
        """Run a command to its end."""
        return self.place.runner.run(command)

    def read_render(self, outcome: Outcome) -> list[manifests.ChartManifest] | Reason:
        """Return the objects that ``helm template`` printed, and conceal what their Secrets hold."""
        if not succeeded(outcome):
            refusals = encrypted.in_chart_files(self.place.root, self.charts)
            is_about_sops = sops.MARKER in outcome.stderr or '"sops"' in outcome.stderr
            return (next(refusals, None) if is_about_sops else None) or self.failed(
                outcome, "helm template"
            )
        self.conceal_secrets(outcome.stdout)
        printed = manifests.decoded(outcome.stdout)
        items = manifests.parse(printed, self.target.namespace, "the render")
        if isinstance(items, Reason):
            return items
        return encrypted.in_render(items, printed, self.place.root, self.charts) or items

    def encrypted_values(self) -> Reason | None:
        """Return the refusal of the first values file that SOPS encrypted, or None."""
        return next(encrypted.in_values(self.place.stack, self.place.root, self.charts), None)

    def write_chart(self, name: str, files: Mapping[str, str]) -> Path:
        """Write a small chart into the private directory: what helm has no command for, it does for a chart."""
        chart = self.place.private / name
        shutil.rmtree(chart, ignore_errors=True)
        for path, text in {
            "Chart.yaml": f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n",
            **files,
        }.items():
            file = chart / path
            file.parent.mkdir(0o700, parents=True, exist_ok=True)
            file.touch(0o600)
            file.write_text(text, encoding="utf-8")
        return chart

    def conceal_secrets(self, printed: bytes) -> None:
        """Conceal what the Secrets of a printed text hold."""
        self.place.conceal(manifests.secret_values(printed, self.target.namespace))

    def spare_names(self, items: Iterable[manifests.ChartManifest]) -> None:
        """Keep the kinds, names and namespaces of objects readable in the job log, as they are on a row."""
        self.place.spare(
            name
            for it in (item.object for item in items)
            for name in (
                it.api_version,
                it.group,
                it.kind,
                f"{it.kind.lower()}s",
                it.namespace or "",
                it.name,
            )
        )

    def failed(self, outcome: Outcome, doing: str) -> Reason:
        """Return why a command of this stack failed."""
        reason = failed(
            outcome, doing, release=self.target.release, namespace=self.target.namespace
        )
        return with_cause(reason, self.place)
