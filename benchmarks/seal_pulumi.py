"""Holds the approval hash of Pulumi stacks against what deploys really do, for generated pairs of programs.

    python benchmarks/seal_pulumi.py [--pairs 200] [--seed 1] [--version 3.274.1] [--progress]

It needs Pulumi and the Python of the test provider (``sluiceway-recorder tools --install``), git, and no cluster. The
two programs of a pair differ in one thing, and each is deployed from a copy of the same state. It checks that:

- if the two results differ, so do the hashes;
- a program that is in sync changes nothing, and a program that was just deployed is in sync;
- the first program's hash deploys in another job, which has another directory, stray files in git, a second stack,
  secrets that were encrypted anew, reformatted YAML, and the leftovers of an earlier preview.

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
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import count, islice
from pathlib import Path
from typing import Any

import yaml
from plain_host import PlainHost
from pulumi_programs import VALUES, Checkout, Program, draw, write

from recorder import tools
from recorder.providers import pulumi_home
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.job import Job
from sluiceway.runs.preview import preview_stack

STACK = Stack("app:dev", "app", "pulumi", name="dev")
STRAY_FILES = ("app/report.html", "app/gha-creds-5f3a.yml", "app/reports/junit.xml", "app/kubeconfig", "app/plan.out")
NOT_COMPARED = ("created", "modified", "sourcePosition", "stackTrace", "inputs", "provider")
"""Fields of the state that hold times, places and random ids. The items' files have what the inputs came to."""
NET_STATE = "backend/.pulumi/stacks/net/dev.json"


class Bench:
    """The tools, and a prepared backend that each job gets a copy of."""

    def __init__(self, scratch: Path, version: str) -> None:
        self.scratch, self._numbers = scratch, count()
        program, python = tools.need("pulumi", version).path, tools.need(tools.PULUMI_SDK).path
        self.environment = {"PATH": f"{program.parent}{os.pathsep}{os.environ['PATH']}", "HOME": str(scratch)}
        self.environment |= pulumi_home.set_up(scratch, python)
        self._ciphertexts: dict[tuple[int, bool], str] = {}
        self._net_states: dict[tuple[int, int], bytes] = {}
        self.base = self._plain_job(
            "app", {"resources": {"seed": {"type": "shelf:Item", "properties": {"text": "seed"}}}}
        )
        self.salt = self.base.stack_file()["encryptionsalt"]

    def new_directory(self) -> Path:
        """Return a directory for a job."""
        return self.scratch / f"job-{next(self._numbers)}"

    def ciphertext(self, value: int, *, anew: bool) -> str:
        """Return one of two ciphertexts of a value."""
        if (value, anew) not in self._ciphertexts:
            self.base.pulumi("config", "set", "--secret", "key", VALUES[value], "--stack=dev")
            self._ciphertexts[value, anew] = self.base.stack_file()["config"]["app:key"]["secure"]
        return self._ciphertexts[value, anew]

    def net_state(self, outputs: tuple[int, int]) -> bytes:
        """Return the state of the stack that programs refer to, with the values of these indexes as its outputs."""
        if outputs not in self._net_states:
            plain, hidden = (VALUES[index] for index in outputs)
            job = self._plain_job("net", {"outputs": {"plain": plain, "hidden": {"fn::secret": hidden}}})
            self._net_states[outputs] = (job.directory / NET_STATE).read_bytes()
        return self._net_states[outputs]

    def _plain_job(self, name: str, program: dict[str, Any]) -> "Workspace":
        job = Workspace(self, self.new_directory(), {})
        (job.directory / "backend").mkdir(parents=True)
        job.write("app/Pulumi.yaml", json.dumps({"name": name, "runtime": "yaml", **program}))
        job.pulumi("stack", "init", "dev")
        job.up()
        return job


@dataclass
class Workspace:
    """A job's checkout, backend and shelf."""

    bench: Bench
    directory: Path
    variables: dict[str, str]

    @classmethod
    def of(cls, before: "Workspace", program: Program, *, is_other_job: bool = False) -> "Workspace":
        """Check a program out beside a copy of the state and the shelf of ``before``."""
        bench, checkout = before.bench, write(program, other_layout=is_other_job)
        job = cls(bench, bench.new_directory(), checkout.environment)
        for part in ("backend", "shelf"):
            shutil.copytree(before.directory / part, job.directory / part)
        if any("reference" in flow.source for flow in program.flows):
            (job.directory / NET_STATE).parent.mkdir(exist_ok=True)
            (job.directory / NET_STATE).write_bytes(bench.net_state(checkout.referenced))
        job._check_out(checkout, has_git=program.has_git, is_other_job=is_other_job)
        return job

    def _check_out(self, checkout: Checkout, *, has_git: bool, is_other_job: bool) -> None:
        secrets = {
            key: {"secure": self.bench.ciphertext(value, anew=is_other_job)}
            for key, value in checkout.secret_config.items()
        }
        config = {f"app:{key}": value for key, value in (checkout.config | secrets).items()}
        self.write("app/Pulumi.dev.yaml", yaml.safe_dump({"encryptionsalt": self.bench.salt, "config": config}))
        self.write("app/Pulumi.prod.yaml", f"config: {{app:job: {self.directory.name}}}")
        for name, content in checkout.files.items():
            self.write(name, content)
        for name, target in checkout.links.items():
            (self.root / name).symlink_to(target)
        if has_git:
            excluded = (f":!{name}" for name in checkout.untracked)
            for words in (("init", "--quiet"), ("add", "--", ".", *excluded)):
                subprocess.run(("git", *words), cwd=self.root, env=self.environment, check=True)
        for name in STRAY_FILES if is_other_job and has_git else ():
            self.write(name, self.directory.name)

    @property
    def root(self) -> Path:
        """The top of the checkout."""
        return self.directory / "repo"

    @property
    def environment(self) -> dict[str, str]:
        """The job's variables."""
        own = {"PULUMI_BACKEND_URL": (self.directory / "backend").as_uri(), "SHELF_DIR": str(self.directory / "shelf")}
        return self.bench.environment | own | self.variables

    def write(self, name: str, content: str) -> None:
        """Write a file of the checkout."""
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(content, "utf-8")

    def stack_file(self) -> Any:
        """Return the parsed stack file."""
        return yaml.safe_load((self.root / "app/Pulumi.dev.yaml").read_bytes())

    def pulumi(self, *words: str) -> str:
        """Run Pulumi without Sluiceway."""
        argv = ("pulumi", *words, "--non-interactive")
        ran = subprocess.run(
            argv, cwd=self.root / "app", env=self.environment, capture_output=True, text=True, check=False
        )
        if ran.returncode:
            raise RuntimeError(f"pulumi {words[0]} failed:\n{ran.stdout}{ran.stderr}")
        return ran.stdout

    def up(self) -> None:
        """Deploy without Sluiceway."""
        self.pulumi("up", "--yes", "--skip-preview", "--stack=dev")

    def result(self) -> str:
        """Return all that deploys have left: the items, what hooks and dynamic providers wrote, and the state."""
        shelf = {file.name: json.loads(file.read_bytes()) for file in (self.directory / "shelf").iterdir()}
        stored = (self.directory / "backend/.pulumi/stacks/app/dev.json").read_text("utf-8")
        if "ciphertext" in stored:
            deployment = json.loads(self.pulumi("stack", "export", "--show-secrets", "--stack=dev"))["deployment"]
        else:
            deployment = json.loads(stored)["checkpoint"]["latest"]
        state = {
            resource["urn"]: {key: _sorted(value) for key, value in resource.items() if key not in NOT_COMPARED}
            for resource in deployment["resources"]
            if not resource["type"].startswith(("pulumi:providers:", "pulumi:pulumi:StackReference"))
        }
        for resource in state.values():
            resource.get("outputs", {}).pop("__provider", None)
        return re.sub(r"(random\d)-[0-9a-f]{7}", r"\1", json.dumps([shelf, state], sort_keys=True))

    def job(self) -> Job:
        """Return what Sluiceway runs in."""
        host = PlainHost(variables=self.environment, logs_messages=False)
        return Job(host=host, root=self.root, stacks=(STACK,), private=self.directory)

    def preview(self) -> Row:
        """Preview with Sluiceway, which must work."""
        row = preview_stack(self.job(), STACK)
        if row.reason:
            raise RuntimeError(f"the preview failed: {row.reason.text}")
        return row


def _sorted(value: Any) -> Any:
    if isinstance(value, dict) and all(isinstance(item, list) for item in value.values()):
        return {key: _sorted(item) for key, item in value.items()}
    return sorted(value, key=str) if isinstance(value, list) else value


def differences(bench: Bench, program: Program, most: int, counts: Counter[str]) -> Iterator[str]:
    """Hold a program against at most ``most`` of its mutants, and yield what is wrong."""
    before = bench.base
    if program.history != "nothing":
        before = Workspace.of(before, program if program.history == "same" else program.older())
        before.up()
    first = Workspace.of(before, program)
    row = first.preview()
    has_pickled_paths = any(flow.sink == "dynamic provider" for flow in program.flows)
    if program.history == "same" and row.state != "in-sync" and not has_pickled_paths:
        yield "not in sync after its deploy"
    other = Workspace.of(before, program, is_other_job=True)
    for leftovers in first.root.rglob("__pycache__"):
        shutil.copytree(leftovers, other.root / leftovers.relative_to(first.root), dirs_exist_ok=True)
    outcome = deploy_stack(other.job(), STACK, approve=lambda _row: Approved(row.hash or "")).outcome
    if outcome != ("in-sync" if row.state == "in-sync" else "deployed"):
        yield f"{outcome} in another job"
    if outcome != "deployed":
        other.up()
    result = other.result()
    if row.state == "in-sync" and result != before.result():
        yield "in sync, but a deploy writes something"
    for description, mutant in islice(program.mutants(), most):
        job = Workspace.of(before, mutant)
        mutant_row = job.preview()
        job.up()
        results_differ, hashes_differ = job.result() != result, mutant_row.hash != row.hash
        counts.update({"pairs": 1, f"in {program.runtime}": 1, "with different results": results_differ})
        counts["with equal results and different hashes"] += hashes_differ and not results_differ
        if results_differ and not hashes_differ:
            yield f"{description}: different results under one hash"


def main() -> int:
    """Generate programs until there are enough pairs, and print the differences and the counts."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pairs", type=int, default=200)
    parser.add_argument("--seed", type=int, default=1, help="of the first program; each next one adds 1")
    parser.add_argument("--version", default="3.274.1")
    parser.add_argument("--progress", action="store_true", help="print a line for each program")
    arguments = parser.parse_args()
    counts, began = Counter[str](), time.monotonic()
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(Path(scratch), arguments.version)
        for seed in count(arguments.seed):
            if counts["pairs"] >= arguments.pairs:
                break
            program = draw(seed)
            counts["programs"] += 1
            try:
                problems = list(differences(bench, program, arguments.pairs - counts["pairs"], counts))
            except RuntimeError as error:
                problems = [str(error)]
                counts["pairs"] += 1
            if arguments.progress:
                print(f"seed {seed}: {counts['pairs']} pairs so far", file=sys.stderr, flush=True)
            counts["differences"] += len(problems)
            for problem in problems:
                print(f"seed {seed} ({program.runtime}, history {program.history}): {problem}", flush=True)
    print(
        ", ".join(f"{number} {what}" for what, number in sorted(counts.items())), f"({time.monotonic() - began:.0f} s)"
    )
    return 1 if counts["differences"] else 0


if __name__ == "__main__":
    sys.exit(main())
