"""Holds the approval hash of root modules against what deploys really do, for generated pairs of programs.

    python benchmarks/seal_opentofu.py [--tool opentofu] [--pairs 500] [--seed 1] [--version 1.12.6]

It needs the tool and the test provider (``sluiceway-recorder tools --install``), git, and no cluster. The two programs
of a pair differ in one thing, and each is deployed from a copy of the same state. It checks that:

- if the two results differ, so do the hashes;
- the first program has the same hash in another job, which has another directory, stray files, other comments and
  layout, another stack's files, and the leftovers of the user's own ``init`` and ``plan``.

Differences are printed with their seed, and end the run with exit code 1.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import zipfile
from collections import Counter
from collections.abc import Iterator
from itertools import count
from pathlib import Path

from plain_host import PlainHost
from root_modules import DEPLOYED, DEPLOYED_ITEM, PROVIDERS, Checkout, generate

from recorder import tools
from recorder.providers import mirror, shelf
from sluiceway.model.stacks import Stack
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.job import Job
from sluiceway.runs.preview import preview_stack

STRAY_FILES = ("report.html", "rows.json", "gha-creds-5f3a.json", "reports/junit.xml", "kubeconfig", "notes.txt")
UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)


class Bench:
    """The tool, and the deployed states that each job gets a copy of."""

    def __init__(self, scratch: Path, tool: str, version: str) -> None:
        self.scratch, self.tool, self._numbers = scratch, tool, count()
        self.program = tools.need(tool, version).path
        self.environment = {"PATH": f"{self.program.parent}{os.pathsep}{os.environ['PATH']}", "HOME": str(scratch)}
        self.environment |= mirror.set_up(scratch)
        self.remote = scratch / "remote.zip"
        self.bases = {uses_shelf: self._deploy_base(uses_shelf=uses_shelf) for uses_shelf in (False, True)}

    def _deploy_base(self, *, uses_shelf: bool) -> Path:
        blocks = [*DEPLOYED.values(), *((PROVIDERS, DEPLOYED_ITEM) if uses_shelf else ())]
        job = Workspace(self, Checkout(self.tool, "", 0, blocks=blocks), base=None, has_git=False)
        job.run_tool("init")
        job.run_tool("apply", "-auto-approve")
        return job.directory

    def new_directory(self) -> Path:
        """Return a directory for a job."""
        return self.scratch / f"job-{next(self._numbers)}"

    def workspace(self, seed: int, turned: int = 0, *, is_other_job: bool = False) -> "Workspace":
        """Check out the program of a seed. Every third one has no git."""
        checkout = generate(seed, self.tool, self.remote.as_uri(), turned)
        base = self.bases[checkout.uses_shelf]
        return Workspace(self, checkout, base, has_git=bool(seed % 3), is_other_job=is_other_job)


class Workspace:
    """A job's checkout, state and shelf."""

    def __init__(
        self, bench: Bench, checkout: Checkout, base: Path | None, *, has_git: bool, is_other_job: bool = False
    ) -> None:
        self.bench, self.checkout, self.directory = bench, checkout, bench.new_directory()
        self.root = self.directory / ("another checkout" if is_other_job else "repo")
        self.results = self.directory / "results"
        self.environment = bench.environment | checkout.environment
        self.environment |= {"SHELF_DIR": str(self.results), "RESULTS": str(self.results)}
        self.log: list[str] = []
        self.inputs = () if has_git else ("scripts/**",)
        self._write_code(is_other_job=is_other_job)
        self.results.mkdir()
        if base is not None:
            shutil.copytree(base / "results", self.results, dirs_exist_ok=True)
            shutil.copy(base / "repo/app/terraform.tfstate", self.root / "app")
        for name, fields in checkout.items.items():
            shelf.change_item(self.results, ["set", name, json.dumps(fields)])
        if has_git:
            excluded = (f":!{name}" for name in (*checkout.untracked, "*.tfstate"))
            for words in (("init", "--quiet"), ("add", "--", ".", *excluded)):
                subprocess.run(("git", *words), cwd=self.root, env=self.environment, check=True)
        if is_other_job:
            # Without git, a command covers all of the stack's directory.
            for name in STRAY_FILES if has_git else ():
                self._write(f"app/{name}", self.directory.name)
            self.run_tool("init")
            self.run_tool("plan", "-out=tfplan", "-var-file=own.tfvars")

    def _write_code(self, *, is_other_job: bool) -> None:
        checkout = self.checkout
        if is_other_job:
            blocks = [re.sub(r"(?m)^( +\w+) = ", r"\t\1   = /* why */ ", block) for block in checkout.blocks]
            self._write("app/main.tf", "\n# A comment.\n\n".join(reversed(blocks[1:])) + "\n")
            self._write("app/first.tf", f"{blocks[0]}\n")
        else:
            self._write("app/main.tf", "\n".join(checkout.blocks) + "\n")
        self._write("app/own.tfvars", f"# {self.directory.name}\n{checkout.var_file}")
        self._write("neighbour/main.tf", f'locals {{ job = "{self.directory.name}" }}\n')
        for name, content in checkout.files.items():
            self._write(name, content)
        for name, target in checkout.links.items():
            (self.root / name).symlink_to(target)
        with zipfile.ZipFile(self.bench.remote, "w") as archive:
            for name, content in checkout.remote_files.items():
                archive.writestr(name, content)

    def _write(self, name: str, content: str) -> None:
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(content, "utf-8")

    def run_tool(self, *words: str) -> None:
        """Run the tool without Sluiceway."""
        argv = (self.bench.program, *words, "-no-color")
        process = subprocess.run(argv, cwd=self.root / "app", env=self.environment, capture_output=True, check=False)
        if process.returncode:
            raise RuntimeError(f"{words[0]} failed:\n{process.stderr.decode()}")

    def _job(self) -> Job:
        tool = self.bench.tool
        return Job(
            host=PlainHost(variables=self.environment, log=self.log.append),
            root=self.root,
            stacks=(
                Stack("app", "app", tool, {"varFiles": ["own.tfvars"]}, inputs=self.inputs),
                Stack("other", "neighbour", tool),
            ),
            private=self.directory,
        )

    def preview(self) -> str | None:
        """Return the hash of a preview."""
        job = self._job()
        return preview_stack(job, job.stacks[0]).hash

    def deploy(self) -> tuple[str | None, str]:
        """Deploy whatever the row shows. Return its hash, and all that the deploy left."""
        job = self._job()
        row = deploy_stack(job, job.stacks[0], approve=lambda fresh: Approved(fresh.hash or ""))
        if row.outcome != "deployed":
            raise RuntimeError("\n".join([f"{row.outcome}: {row.reason and row.reason.text}", *self.log]))
        state = json.loads((self.root / "app/terraform.tfstate").read_bytes())
        objects = {
            f"{resource.get('module')}.{resource['name']}": [part["attributes"] for part in resource["instances"]]
            for resource in state["resources"]
            if resource["mode"] == "managed" and resource["name"] != "by_hand"
        }
        files = {
            str(file.relative_to(self.results)): sorted(file.read_text("utf-8").splitlines())
            for file in self.results.rglob("*")
            if file.is_file() and file.stem != "by-hand"
        }
        replace_order = [line for line in self.log if line.startswith("terraform_data.db: ") and "still" not in line]
        return row.hash, UUID.sub("id", json.dumps([objects, state["outputs"], files, replace_order], sort_keys=True))


def differences(bench: Bench, seed: int, most: int, counts: Counter[str]) -> Iterator[str]:
    """Hold the program of a seed against at most ``most`` of its mutants, and yield what is wrong."""
    first = bench.workspace(seed)
    first_hash, first_result = first.deploy()
    if bench.workspace(seed, is_other_job=True).preview() != first_hash:
        yield "another hash in another job"
    for turned, knob in enumerate(first.checkout.knobs[:most], 1):
        mutant_hash, result = bench.workspace(seed, turned).deploy()
        counts.update({"pairs": 1, "with different results": int(result != first_result)})
        if result != first_result and mutant_hash == first_hash:
            yield f"{knob}: different results under one hash"


def main() -> int:
    """Generate programs until there are enough pairs, and print the differences and the counts."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tool", choices=mirror.TOOLS, default="opentofu")
    parser.add_argument("--pairs", type=int, default=500)
    parser.add_argument("--seed", type=int, default=1, help="of the first program; each next one adds 1")
    parser.add_argument("--version", default="", help="of the tool; by default any that is installed")
    arguments = parser.parse_args()
    counts, began = Counter[str](), time.monotonic()
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(Path(scratch), arguments.tool, arguments.version)
        for seed in count(arguments.seed):
            if counts["pairs"] >= arguments.pairs:
                break
            try:
                problems = list(differences(bench, seed, arguments.pairs - counts["pairs"], counts))
            except RuntimeError as error:
                problems = [str(error)]
                counts["pairs"] += 1
            counts.update({"programs": 1, "differences": len(problems)})
            for problem in problems:
                print(f"seed {seed}: {problem}", flush=True)
            for directory in set(Path(scratch).glob("job-*")) - set(bench.bases.values()):
                shutil.rmtree(directory)
    totals = ", ".join(f"{number} {what}" for what, number in sorted(counts.items()))
    print(f"{totals} ({time.monotonic() - began:.0f} s)")
    return 1 if counts["differences"] else 0


if __name__ == "__main__":
    sys.exit(main())
