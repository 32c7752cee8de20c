"""Measures what concurrency gains for many stacks, as ratios within one run.

    python benchmarks/many_stacks.py deploys [--stacks 12] [--seconds 5] [--parallel 6] [--rounds 1]
    python benchmarks/many_stacks.py previews [--stacks 20] [--milliseconds 100] [--rounds 3]

``deploys`` needs OpenTofu. Each root module's deploy waits in a provisioner. Aim: ``--parallel 6`` takes at most 0.3 of
the time in turn.

``previews`` starts a cluster behind a proxy that delays each byte. Aim: with no option set, a preview takes at most 0.5
of the time with ``--concurrency 2``.
"""

import argparse
import json
import os
import statistics
import sys
import tempfile
from pathlib import Path

import stage
from latency import farther
from sets import deployments
from timing import Run, in_turn

from recorder import tools
from sluiceway.processes.capacity import count_usable_cores, default_concurrency
from tests.live.opentofu.repo import LIVE

ROOT_MODULE = """resource "terraform_data" "slow" {
  provisioner "local-exec" { command = "sleep SECONDS" }
}
"""


def main() -> None:
    """Run the chosen comparison."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    deploys = commands.add_parser("deploys")
    deploys.add_argument("--stacks", type=int, default=12)
    deploys.add_argument("--seconds", type=float, default=5)
    deploys.add_argument("--parallel", type=int, default=6)
    deploys.add_argument("--rounds", type=int, default=1)
    previews = commands.add_parser("previews")
    previews.add_argument("--stacks", type=int, default=20)
    previews.add_argument("--milliseconds", type=float, default=100)
    previews.add_argument("--rounds", type=int, default=3)
    previews.add_argument("--minor", default="1.34")

    options = parser.parse_args()
    if options.command == "deploys":
        _compare_deploys(options)
    else:
        _compare_previews(options)


def _compare_deploys(options: argparse.Namespace) -> None:
    pairs = [(_time_deploy(options, options.parallel), _time_deploy(options, 1)) for _ in range(options.rounds)]
    title = f"{options.stacks} deploys of {options.seconds:g} s"
    _print_ratio(title, f"--parallel {options.parallel}", "in turn", pairs)


def _time_deploy(options: argparse.Namespace, parallel: int) -> float:
    """Preview new root modules, and return the seconds that deploying that report takes."""
    tofu = tools.need("opentofu", LIVE["opentofu"]).path
    with tempfile.TemporaryDirectory() as scratch:
        root = Path(scratch, "repo")
        entries = []
        for number in range(options.stacks):
            directory = root / f"s{number}"
            directory.mkdir(parents=True)
            (directory / "main.tf").write_text(ROOT_MODULE.replace("SECONDS", str(options.seconds)))
            entries.append({"path": directory.name, "tool": "opentofu", "options": {"localState": True}})
        (root / "sluiceway.yaml").write_text(json.dumps({"stacks": entries}))

        environment = {**stage.product(Path(scratch)), "PATH": f"{tofu.parent}{os.pathsep}{os.environ['PATH']}"}
        program = (sys.executable, "-m", "sluiceway")
        report = Path(scratch, "preview.json")
        Run("preview", (*program, "preview", f"--output=json={report}"), environment, root).take()
        deploy = (*program, "deploy", f"--approved={report}", f"--parallel={parallel}")
        seconds = Run("deploy", deploy, environment, root).take().wall

        if len(list(root.glob("*/terraform.tfstate"))) != options.stacks:
            raise SystemExit("not every stack was deployed")
        return seconds


def _compare_previews(options: argparse.Namespace) -> None:
    with stage.opened(options.minor) as bench:
        bench.configure(options.stacks)
        for number in range(options.stacks):
            bench.write(deployments(1, "1").replace("web-0", f"web-{number}"), number)

        with farther(bench.cluster.kubeconfig, options.milliseconds, bench.root.parent / "farther") as kubeconfig:
            environment = {**bench.environment, "KUBECONFIG": str(kubeconfig)}
            by_default = bench.preview(environment=environment)
            two_at_once = bench.preview("--concurrency=2", environment=environment)
            pairs = [(first.wall, second.wall) for first, second in in_turn(by_default, two_at_once, options.rounds)]

    title = f"{options.stacks} stacks, {options.milliseconds:g} ms away"
    _print_ratio(title, f"by default ({default_concurrency()} at once)", "--concurrency 2", pairs)


def _print_ratio(title: str, first_name: str, second_name: str, pairs: list[tuple[float, float]]) -> None:
    first, second = (statistics.median(side) for side in zip(*pairs, strict=True))
    ratio = statistics.median(pair[0] / pair[1] for pair in pairs)
    print(
        f"{title}: {first_name} {first:.1f} s, {second_name} {second:.1f} s, ratio {ratio:.2f} "
        f"(medians of {len(pairs)}, {count_usable_cores()} cores)"
    )


if __name__ == "__main__":
    main()
