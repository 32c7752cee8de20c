"""What Sluiceway costs with HashiCorp's AWS provider, in CPU time against bare ``init`` and ``plan``, and on disk.

    python benchmarks/opentofu_aws.py [--rounds 1] [--tool opentofu]

It needs the tool, the provider and moto (``sluiceway-recorder tools --install opentofu provider-aws moto``), and 4 GB
in the temporary directory. The provider comes as a zip, as from a registry, and every run starts without it, as a CI
job does. CPU time is user and system time of a command and all its children, without moto's. Aims: a preview in sync
1.1, a drift check without drift 1.2, a deploy one plan, and five stacks one copy of the provider.
"""

import argparse
import json
import re
import shlex
import shutil
import statistics
import sys
import tempfile
import zipfile
from dataclasses import dataclass
from pathlib import Path

from timing import Run

from recorder import tools
from tests.live.opentofu import moto
from tests.live.opentofu.repo import LIVE

OBJECTS = 10
STACKS = 5


def main() -> None:
    """Deploy a root module to moto, and measure each command on it."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--tool", choices=LIVE, default="opentofu")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, moto.running(Path(directory)) as aws:
        scratch = Path(directory)
        for name in ("bin", "tmp"):
            (scratch / name).mkdir()
        environment = {
            "PATH": f"{scratch / 'bin'}:/usr/bin:/bin",
            "HOME": str(scratch),
            "TMPDIR": str(scratch / "tmp"),
            "CHECKPOINT_DISABLE": "1",
            **aws.environment,
            **moto.use_mirror(scratch, _packed_mirror(scratch / "mirror")),
        }
        bench = _Bench(scratch, arguments.tool, environment)
        print(f"{arguments.tool} {LIVE[arguments.tool]}, aws {tools.FLOORS[tools.AWS_PROVIDER]}, {OBJECTS} objects")
        _measure_time(bench, arguments.rounds)
        _measure_disk(bench)


def _packed_mirror(mirror: Path) -> Path:
    program = moto.provider()
    version, platform = program.parents[1].name, program.parent.name
    package = mirror / "registry.terraform.io/hashicorp/aws" / f"terraform-provider-aws_{version}_{platform}.zip"
    package.parent.mkdir(parents=True)
    with zipfile.ZipFile(package, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        archive.write(program, program.name)
    return mirror


@dataclass(frozen=True)
class _Bench:
    """A repo in ``scratch``, and a machine on which a script notes each call of the tool."""

    scratch: Path
    tool: str
    environment: dict[str, str]

    @property
    def root(self) -> Path:
        return self.scratch / "repo"

    def wrap_tool(self, script: str = "") -> None:
        """Put the tool on PATH, behind ``script``."""
        program = tools.need(self.tool, LIVE[self.tool]).path
        wrapper = self.scratch / "bin" / program.name
        wrapper.write_text(f'#!/bin/sh\necho "$1" >> "$HOME/calls"\n{script}\nexec {shlex.quote(str(program))} "$@"\n')
        wrapper.chmod(0o755)

    def write(self, stacks: dict[str, str]) -> None:
        """Write a root module for each stack, and ``sluiceway.yaml``."""
        for name, code in stacks.items():
            (self.root / name).mkdir(parents=True, exist_ok=True)
            (self.root / name / "main.tf").write_text(moto.root_module(name) + code)
        entries = [{"path": name, "tool": self.tool} for name in stacks]
        (self.root / "sluiceway.yaml").write_text(json.dumps({"stacks": entries}))

    def bare(self, *commands: str) -> float:
        """Return the CPU seconds of ``init`` and ``commands`` in a new data directory."""
        program, data = tools.get_tool(self.tool).program, self.scratch / "data"
        script = " && ".join(f"{program} {command} -input=false" for command in ("init", *commands))
        environment = {**self.environment, "TF_DATA_DIR": str(data)}
        seconds = Run(script, ("sh", "-c", script), environment, self.root / "app").take().cpu
        shutil.rmtree(data)
        return seconds

    def sluiceway(self, *words: str) -> float:
        """Return the CPU seconds of a command, whose report is then in :meth:`rows`."""
        (self.scratch / "calls").write_text("")
        argv = (sys.executable, "-m", "sluiceway", *words, f"--output=json={self.scratch / 'report.json'}")
        return Run(words[0], argv, self.environment, self.root).take().cpu

    def rows(self) -> list[dict[str, str]]:
        """Return the rows of the last command."""
        return list(json.loads((self.scratch / "report.json").read_text())["stacks"])

    def calls(self) -> str:
        """Return what the last command asked of the tool."""
        return " ".join((self.scratch / "calls").read_text().split())


def _parameters(description: str) -> str:
    return f"""
resource "aws_ssm_parameter" "setting" {{
  count       = {OBJECTS}
  name        = "/app/${{count.index}}"
  type        = "String"
  value       = "a value"
  description = "{description}"
}}
"""


def _measure_time(bench: _Bench, rounds: int) -> None:
    bench.wrap_tool()
    bench.write({"app": _parameters("first")})
    bench.bare("apply -auto-approve")
    seconds: dict[str, list[tuple[float, float]]] = {}
    calls: dict[str, str] = {}

    def measure(title: str, bare: float, outcome: str, *words: str) -> None:
        seconds.setdefault(title, []).append((bench.sluiceway(*words), bare))
        calls[title] = bench.calls()
        (row,) = bench.rows()
        if row.get("outcome", row.get("state")) != outcome:
            raise SystemExit(f"{title}: expected {outcome}, got {row}")

    for number in range(rounds):
        bare = bench.bare("plan")
        measure("preview in sync", bare, "in-sync", "preview")
        measure("drift without drift", bare, "in-sync", "drift")
        bench.write({"app": _parameters(f"round {number}")})
        bare = bench.bare("plan")
        measure("pending preview", bare, "pending", "preview")
        measure("deploy with a hash", bare, "deployed", "deploy", "app", f"--hash={bench.rows()[0]['hash']}")
    for title, pairs in seconds.items():
        ours, bare = map(statistics.median, zip(*pairs, strict=True))
        print(f"  {title}: {ours:.1f} s, bare init and plan {bare:.1f} s, ratio {ours / bare:.2f} ({calls[title]})")


def _measure_disk(bench: _Bench) -> None:
    """Note the size of the checkout and the temporary directory before each plan. ``du`` counts a file only once."""
    bench.wrap_tool('[ "$1" != plan ] || du -smc "$HOME/repo" "$HOME/tmp" 2>/dev/null | tail -n 1 >> "$HOME/sizes"')
    names = [f"stack{number}" for number in range(STACKS)]
    bench.write(dict.fromkeys(names, ""))
    for name in names:
        shutil.copy(bench.root / "app" / ".terraform.lock.hcl", bench.root / name)
    bench.sluiceway("preview")
    peak = max(map(int, re.findall(r"\d+", (bench.scratch / "sizes").read_text())))
    one_copy = moto.provider().stat().st_size / 2**20
    print(f"  {STACKS} stacks: {peak} MiB on disk at most, {peak / one_copy:.2f} copies of the provider")


if __name__ == "__main__":
    main()
