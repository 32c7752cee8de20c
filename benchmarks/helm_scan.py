"""One preview of many Helm releases, against ``helmfile diff`` or another checkout, in turn.

    python benchmarks/helm_scan.py [--against DIR] [--releases 20] [--rounds 5] [--minor 1.34]

``DIR`` holds the package ``sluiceway`` of the other checkout; without it, helmfile is taken from PATH. It makes its own
cluster. Aim: at most 0.8 of helmfile's time.
"""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
from functools import partial
from pathlib import Path

import yaml
from helm import HELMS, environment_of, print_ratio, write_chart

from recorder.clusters.start import open_cluster

OBJECTS = 5


def main() -> None:
    """Install the releases, and compare previews with none of them changed, a quarter, and all."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--against", type=Path)
    parser.add_argument("--releases", type=int, default=20)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--minor", choices=HELMS, default="1.34")
    asked = parser.parse_args()
    with open_cluster("local", asked.minor) as cluster, tempfile.TemporaryDirectory() as scratch:
        root, environment = Path(scratch), environment_of(cluster.environment(), asked.minor)
        run = partial(subprocess.run, cwd=root, capture_output=True, check=True, timeout=600)
        names = [f"bench-{number}" for number in range(asked.releases)]
        for name in names:
            write_chart(root / name, OBJECTS, "1")
            run(
                ["helm", "install", name, f"{name}/chart", f"--namespace={name}", "--create-namespace"], env=environment
            )
        stacks = [
            {"path": it, "tool": "helm", "options": {"release": it, "namespace": it, "chart": "./chart"}}
            for it in names
        ]
        (root / "sluiceway.yaml").write_text(json.dumps({"stacks": stacks}))
        releases = [{"name": it, "namespace": it, "chart": f"./{it}/chart"} for it in names]
        (root / "helmfile.yaml").write_text(yaml.safe_dump({"releases": releases}))
        preview, here = [sys.executable, "-m", "sluiceway", "preview"], Path(__file__).resolve().parents[1]
        ours = partial(run, preview, env={**environment, "PYTHONPATH": str(here)})
        if asked.against:
            theirs = partial(run, preview, env={**environment, "PYTHONPATH": str(asked.against.resolve())})
        else:
            theirs = partial(run, [shutil.which("helmfile") or "helmfile", "diff"], env=environment)
        for pending in (0, len(names) // 4, len(names)):
            for name in names[:pending]:
                write_chart(root / name, OBJECTS, "2")
            print_ratio(f"{pending} of {len(names)} releases pending", ours, theirs, asked.rounds)


if __name__ == "__main__":
    main()
