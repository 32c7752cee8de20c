"""Runs helm for one stack, and keeps the stack's values and Secrets out of the job log."""

import shutil
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace, working_directory
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import errors
from sluiceway.adapters.helm.chart import encrypted
from sluiceway.adapters.helm.chart.charts import Chart, find_stack_charts
from sluiceway.adapters.helm.chart.private_values import PrivateValues
from sluiceway.adapters.helm.chart.values import add_yaml_problem, find_values_to_mask
from sluiceway.adapters.helm.commands import Commands
from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    decode_output,
    find_secret_values,
    parse_manifests,
)
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Running


@dataclass(frozen=True, slots=True)
class HelmClient:
    """Helm, pointed at the release of one stack."""

    workplace: Workplace
    target: HelmTarget
    commands: Commands
    charts: Mapping[str, Chart]
    """The stack's chart and its local dependencies, by path. It is empty for a remote chart."""
    private_values: PrivateValues = field(default_factory=PrivateValues)

    @classmethod
    def for_stack(cls, workplace: Workplace) -> "HelmClient":
        """Create the client, and mask the stack's values before any command can print them."""
        target = HelmTarget.from_stack(workplace.stack).with_wait(wait=workplace.wait)
        workplace.spare((target.release, target.namespace))
        if workplace.stack.destroy:
            # A destroy needs neither the chart nor its values, and even its directory may be gone.
            directory = working_directory(workplace.stack, workplace.root)
            return cls(workplace, target, Commands(target, directory, workplace.private), {})

        charts = find_stack_charts(workplace.stack, workplace.root)
        private_values = PrivateValues.write(workplace, target)
        private_documents = [file.documents for file in private_values.files]
        workplace.conceal(find_values_to_mask(workplace, charts, private_documents))

        # Helm gets a private copy if the chart was downloaded, or its dependencies were built.
        chart = str(workplace.built or target.chart)
        commands = Commands(
            target=replace(target, chart=chart, values_files=private_values.list_arguments(target)),
            directory=workplace.directory,
            private=workplace.private,
            originals={chart: target.chart} if workplace.built else {},
        )
        return cls(workplace, target, commands, charts, private_values)

    @property
    def chart_directory(self) -> Path:
        """The directory of a local chart in the checkout."""
        return self.workplace.directory / self.target.chart

    def start(self, command: Command) -> Running:
        return self.workplace.runner.start(command)

    def run(self, command: Command) -> Outcome:
        return self.workplace.runner.run(command)

    def require_success(self, outcome: Outcome, action: str) -> None:
        """Raise ``StepFailed`` if a command failed. ``action`` names the command for the user."""
        if not succeeded(outcome):
            raise StepFailed(self.explain_failure(outcome, action))

    def explain_failure(self, outcome: Outcome, action: str) -> Reason:
        reason = errors.explain_failure(
            outcome, action, release=self.target.release, namespace=self.target.namespace
        )
        return add_yaml_problem(reason, self.workplace)

    def read_render(self, outcome: Outcome) -> list[ChartManifest]:
        """Parse the output of ``helm template``, mask its Secrets, and refuse ciphertext."""
        root = self.workplace.root
        mentions_sops = sops.MARKER in outcome.stderr or '"sops"' in outcome.stderr
        if mentions_sops and not succeeded(outcome):
            encrypted.check_chart_files(root, self.charts)
        self.require_success(outcome, "helm template")

        self.mask_secrets(outcome.stdout)
        render = decode_output(outcome.stdout)
        manifests = parse_manifests(render, self.target.namespace, "the render")
        encrypted.check_render(manifests, render, root, self.charts)
        return manifests

    def refuse_encrypted_values(self) -> None:
        encrypted.check_values(self.workplace.root, self.charts)

    def write_helper_chart(self, name: str, files: Mapping[str, str]) -> Path:
        """Write a small chart into the private directory.

        Helm has no command for some things that it does for a chart, such as reading a live
        object. A helper chart makes it do them.
        """
        chart = self.workplace.private / name
        shutil.rmtree(chart, ignore_errors=True)

        metadata = f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n"
        for path, content in {"Chart.yaml": metadata, **files}.items():
            file = chart / path
            file.parent.mkdir(0o700, parents=True, exist_ok=True)
            file.touch(0o600)
            file.write_text(content, encoding="utf-8")
        return chart

    def mask_secrets(self, output: bytes) -> None:
        """Mask the values of every Secret in helm's output."""
        self.workplace.conceal(find_secret_values(output, self.target.namespace))

    def exempt_names(self, manifests: Iterable[ChartManifest]) -> None:
        """Keep the names of objects readable in the job log. A row shows them anyway."""
        names: list[str] = []
        for manifest in manifests:
            obj = manifest.object
            plural = f"{obj.kind.lower()}s"
            names += (obj.api_version, obj.group, obj.kind, plural, obj.namespace or "", obj.name)
        self.workplace.spare(names)
