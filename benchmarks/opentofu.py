"""What a preview of a root module costs beside bare ``plan`` and ``show``, and a drift check beside one plan.

    python benchmarks/opentofu.py [--objects 10 300] [--rounds 5] [--tool opentofu]

It needs the tool and the test provider (``sluiceway-recorder tools --install``), and no cluster. Every object has a
change. Sluiceway runs ``init`` in each run, so a preview is compared twice: with the bare commands in a directory that
is initialised already, and with ``init`` before them, as in a CI job. Aim: at most 1.05 times plus 0.2 s of wall time.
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

ALLOWED = 0.2
"""Seconds that a preview may take on top."""


def main() -> None:
    """Deploy root modules of several sizes, change them, and compare."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--objects", type=int, nargs="+", default=[10, 300])
    parser.add_argument("--rounds", type=int, default=5)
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
        **mirror.variables(scratch),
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

    init, show = "init -input=false", f"show -json {plan}"
    refreshing = f"plan -input=false -json -out={plan}"
    plain, fresh = f"{refreshing} -refresh=false", f"rm -r {data} && "
    _write(root, tool, objects, 1)
    bare("the first apply", init, "apply -input=false -auto-approve").take()
    _write(root, tool, objects, 2)
    for mine, theirs, allowed in (
        (ours("preview"), bare("plan and show", plain, show), ALLOWED),
        (ours("preview"), bare("init, plan and show", init, plain, show, before=fresh), ALLOWED),
        (ours("drift"), bare("one refreshing plan", refreshing), 0.0),
    ):
        compare(
            f"{tool} {LIVE[tool]}, {objects} objects: {mine.name} against {theirs.name}", mine, theirs, rounds, allowed
        )


if __name__ == "__main__":
    main()
