"""What a pending preview and a drift check of a root module cost beside bare ``init`` and ``plan``, as in a CI job.

    python benchmarks/opentofu.py [--objects 10 100] [--rounds 3] [--tool opentofu]

It needs the tool and the test provider (``sluiceway-recorder tools --install``), and no cluster. Every object has a
change. The provider is small, so this shows Sluiceway's own share; ``opentofu_aws.py`` has a large one.
"""

import argparse
import json
import os
import shlex
import sys
import tempfile
from pathlib import Path

from timing import Run, compare

from recorder import tools
from recorder.providers import mirror
from tests.live.opentofu.repo import LIVE, PROVIDERS


def main() -> None:
    """Deploy root modules of several sizes, change them, and compare."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--objects", type=int, nargs="+", default=[10, 100])
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--tool", choices=LIVE, default="opentofu")
    asked = parser.parse_args()
    for objects in asked.objects:
        with tempfile.TemporaryDirectory() as scratch:
            _compare(Path(scratch), asked.tool, objects, asked.rounds)


def _write(root: Path, tool: str, objects: int, size: int) -> None:
    """Write a stack of so many items of one ``size``."""
    (root / "app").mkdir(parents=True, exist_ok=True)
    stack = {"path": "app", "tool": tool, "options": {"localState": True}}
    (root / "sluiceway.yaml").write_text(json.dumps({"stacks": [stack]}))
    items = (
        f'resource "shelf_item" "i{n}" {{\n  name = "i{n}"\n  size = {size}\n  tags = {{ team = "shop" }}\n}}\n'
        for n in range(objects)
    )
    (root / "app" / "main.tf").write_text("\n".join([PROVIDERS, *items]))


def _compare(scratch: Path, tool: str, objects: int, rounds: int) -> None:
    tools.need("provider-shelf")
    program, root = tools.need(tool, LIVE[tool]).path, scratch / "repo"
    environment = {
        **os.environ,
        **mirror.set_up(scratch),
        "PATH": f"{program.parent}{os.pathsep}{os.environ['PATH']}",
        "CHECKPOINT_DISABLE": "1",
    }
    # The recorder has the tools work on one object at a time, and a user does not.
    environment = {name: value for name, value in environment.items() if not name.startswith("TF_CLI_ARGS")}
    data, plan = (shlex.quote(str(scratch / name)) for name in ("data", "plan"))

    def bare(name: str, *commands: str, before: str = "") -> Run:
        script = before + " && ".join(f"{program.name} {command}" for command in commands)
        return Run(name, ("sh", "-c", script), {**environment, "TF_DATA_DIR": str(scratch / "data")}, root / "app")

    def ours(command: str) -> Run:
        return Run(command, (sys.executable, "-m", "sluiceway", command, "--quiet"), environment, root)

    init = "init -input=false"
    _write(root, tool, objects, 1)
    bare("the first apply", init, "apply -input=false -auto-approve").take()
    _write(root, tool, objects, 2)
    theirs = bare("init and plan", init, f"plan -input=false -json -out={plan}", before=f"rm -r {data} && ")
    for mine in (ours("preview"), ours("drift")):
        compare(f"{tool} {LIVE[tool]}, {objects} objects: {mine.name} against {theirs.name}", mine, theirs, rounds, 0.0)


if __name__ == "__main__":
    main()
