"""A Helm preview against the plugin's diff, and what running the diffs of a drift check side by side saves.

    python benchmarks/helm.py [--objects 100] [--rounds 5] [--minor 1.34]

It makes its own cluster; the diff plugin is looked for in HELM_PLUGINS and the recorder's cache.
"""

import argparse
import os
import statistics
import tempfile
import time
from collections.abc import Callable, Mapping
from pathlib import Path

from sets import deployments

from recorder import tools
from recorder.clusters.start import open_cluster
from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import drift
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.diff_plugin.structured import parse_structured_diff
from sluiceway.adapters.helm.preview import row
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, ProcessRunner
from tests.recorded import HELMS

NAMESPACE = "bench"
STACK = Stack("chart", "chart", "helm", {"release": "bench", "namespace": NAMESPACE, "chart": "./"})


def main() -> None:
    """Make a cluster, deploy a chart, change it, and compare."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--objects", type=int, default=100)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--minor", choices=HELMS, default="1.34")
    asked = parser.parse_args()
    with open_cluster("local", asked.minor) as cluster, tempfile.TemporaryDirectory() as scratch:
        root = Path(scratch)
        (root / "private").mkdir()
        with _runner(cluster.environment(), asked.minor) as runner:
            place = Workplace(STACK, root, runner, root / "private")
            write_chart(root, asked.objects, "1")
            flags = ("--namespace=bench", "--create-namespace")
            runner.run(Command(("helm", "install", "bench", ".", *flags), root / "chart", writes=True))
            write_chart(root, asked.objects, "2")
            _compare(place, asked.objects, asked.rounds)


def _runner(cluster: Mapping[str, str], minor: str) -> ProcessRunner:
    return ProcessRunner(environment=environment_of(cluster, minor), relay=lambda _line: None, shown=lambda _line: None)


def environment_of(cluster: Mapping[str, str], minor: str) -> dict[str, str]:
    """Return the environment with the cluster, its helm and the plugin."""
    helm, plugin = tools.need("helm", HELMS[minor]).path, tools.need(tools.PLUGIN, tools.PLUGIN_WANTED).path
    path = f"{helm.parent}{os.pathsep}{cluster.get('PATH', os.environ['PATH'])}"
    return {**os.environ, **cluster, "PATH": path, "HELM_PLUGINS": str(plugin.parent)}


def write_chart(root: Path, objects: int, version: str) -> None:
    """Write a chart of so many Deployments."""
    templates = root / "chart" / "templates"
    templates.mkdir(parents=True, exist_ok=True)
    (root / "chart" / "Chart.yaml").write_text("apiVersion: v2\nname: bench\nversion: 0.1.0\n")
    (templates / "all.yaml").write_text(deployments(objects, version))


def _compare(place: Workplace, objects: int, rounds: int) -> None:
    client = HelmClient.for_stack(place)
    commands, run = client.commands, place.runner.run

    def diff_alone() -> None:
        parse_structured_diff(run(commands.diff()).stdout, NAMESPACE)

    def preview() -> row.HelmPreview:
        return row.preview_stack(place)

    def in_turn() -> None:
        for command in (commands.diff(), commands.three_way(), commands.three_way("diff")):
            run(command)

    found = preview()
    print_ratio(f"{objects} objects, a preview against the plugin's diff alone", preview, diff_alone, rounds)
    print_ratio(
        f"{objects} objects, drift side by side against in turn",
        lambda: drift.check_drift(place, found),
        in_turn,
        rounds,
    )


def print_ratio(title: str, ours: Callable[[], object], theirs: Callable[[], object], rounds: int) -> None:
    """Time both in turn, and print the median of the ratios."""
    pairs = [(_seconds(ours), _seconds(theirs)) for _ in range(rounds + 1)][1:]
    ratio = statistics.median(a / b for a, b in pairs)
    medians = ", ".join(f"{statistics.median(side):.3f} s" for side in zip(*pairs, strict=True))
    print(f"{title}: {medians}, ratio {ratio:.3f} (medians of {rounds})", flush=True)


def _seconds(step: Callable[[], object]) -> float:
    begun = time.perf_counter()
    step()
    return time.perf_counter() - begun


if __name__ == "__main__":
    main()
