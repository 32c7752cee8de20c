"""What a preview of a tree of Terragrunt units costs beside ``terragrunt run --all plan``, as in a CI job.

    python benchmarks/terragrunt.py [--units 20] [--rounds 3] [--parallelism 2]

It needs Terragrunt and OpenTofu (``sluiceway-recorder tools --install``), and no provider. Each unit but the first
reads an output of another. The tree is previewed in sync, and with a change in every unit.
"""

import argparse
import os
import shutil
import sys
import tempfile
from pathlib import Path

from timing import Run, compare

from recorder import tools

EXAMPLE = Path(__file__).parents[1] / "examples" / "terragrunt-basic"


def main() -> None:
    """Deploy a tree, and compare before and after a change."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--units", type=int, default=20)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--parallelism", type=int, default=2)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        _write_tree(Path(scratch, "repo"), arguments.units)
        _compare(Path(scratch, "repo"), arguments.parallelism, arguments.rounds)


def _write_tree(root: Path, units: int) -> None:
    """Write units of which each has up to four dependents."""
    shutil.copytree(EXAMPLE, root, ignore=shutil.ignore_patterns("app", "database", "states"))
    (root / "live" / "network").rename(root / "live" / "unit0")
    template = (EXAMPLE / "live" / "database" / "terragrunt.hcl").read_text()
    for number in range(1, units):
        text = template.replace("../network", f"../unit{(number - 1) // 4}")
        directory = root / "live" / f"unit{number}"
        directory.mkdir()
        (directory / "terragrunt.hcl").write_text(text)


def _compare(root: Path, parallelism: int, rounds: int) -> None:
    directories = [str(tools.need(name).path.parent) for name in ("terragrunt", "opentofu")]
    environment = {
        **{name: value for name, value in os.environ.items() if not name.startswith(("TF_", "TG_"))},
        "PATH": os.pathsep.join([*directories, os.environ["PATH"]]),
        "HOME": str(root.parent),
        "TG_NON_INTERACTIVE": "true",
        "TG_DOWNLOAD_DIR": str(root.parent / "cache"),
    }

    def run_all(command: str) -> Run:
        script = f'rm -rf "$TG_DOWNLOAD_DIR" && terragrunt run --all --parallelism {parallelism} -- {command}'
        return Run(f"run --all {command}", ("sh", "-c", script), environment, root)

    argv = (sys.executable, "-m", "sluiceway", "preview", "--quiet", f"--concurrency={parallelism}")
    preview = Run("preview", argv, environment, root)

    run_all("apply").take()
    compare("in sync: preview against run --all plan", preview, run_all("plan"), rounds)
    included = root / "root.hcl"
    included.write_text(included.read_text().replace('"shop"', '"sales"'))
    compare("all pending: preview against run --all plan", preview, run_all("plan"), rounds)


if __name__ == "__main__":
    main()
