"""A repo with a Pulumi project and no sluiceway.yaml, on a machine that has Pulumi, and what is true of its objects."""

import json
import os
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from recorder import tools
from recorder.providers import pulumi_home, shelf
from tests.live.repo import SECONDS, SECRET, Answer, Repo, documents
from tests.recorded import VERSIONS

LIVE = os.environ.get("LIVE_PULUMI", VERSIONS["pulumi"][-1]).removeprefix("v")
"""The newest version, unless the variable names another. The recordings cover the others."""

NEEDED = [f"pulumi={LIVE}", tools.PULUMI_SDK]
"""What ``.ci/run`` looks for."""

STACK = "app:dev"

PYTHON = """import os, sys, uuid, pulumi
def item(name, **properties):
    return pulumi.CustomResource("shelf:index:Item", name, {"revision": None, **properties})
"""


def need() -> tuple[Path, Path]:
    """Return Pulumi, and the Python of its plugins. If one is missing the test fails: it was asked for."""
    try:
        return tools.need("pulumi", LIVE).path, tools.need(tools.PULUMI_SDK, tools.FLOORS[tools.PULUMI_SDK]).path
    except tools.MissingToolError as error:
        pytest.fail(f"live tests were asked for, and can't run: {error}", pytrace=False)


def item(options: Any = None, **properties: Any) -> dict[str, Any]:
    """Return a resource of a program in YAML."""
    return {"type": "shelf:Item", "properties": properties, **({"options": options} if options else {})}


def urn(name: str) -> str:
    return f"urn:pulumi:dev::app::shelf:index:Item::{name}"


def shown(answer: Answer, part: str = "changes") -> dict[str, Any]:
    """Return what a row shows by name: the op or else the tracking, and the keys."""
    return {
        it["name"]: (it["tracking"] if it["op"] == "none" else it["op"], *it["changedKeys"]) for it in answer.row[part]
    }


@dataclass
class PulumiRepo(Repo):
    """A repo whose stack ``app:dev`` is found. On PATH stands a script that notes each call of the real tool."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.environment |= pulumi_home.set_up(self.machine, need()[1])
        self.project()
        self.pulumi("stack", "init", "dev")

    def project(self, outputs: Any = None, **resources: Any) -> None:
        """Write the program anew, in YAML."""
        program = {"name": "app", "runtime": "yaml", "resources": resources, "outputs": outputs or {}}
        self.write("app/Pulumi.yaml", documents(program))

    def python(self, *lines: str) -> None:
        """Write the program anew, in Python."""
        self.write("app/Pulumi.yaml", documents({"name": "app", "runtime": "python"}))
        self.write("app/__main__.py", PYTHON + "\n".join(lines))

    def set_secret(self, value: str) -> None:
        """Give the stack the secret ``password``."""
        self.pulumi("config", "set", "--secret", "--stack=dev", "password", value)

    def hook(self, script: str) -> None:
        """Have the tool on PATH do something of ours first; the script (sh) may read ``$@`` and run ``$tool``."""
        calls = shlex.quote(str(self.machine / "calls"))
        self.program(
            "pulumi",
            f"tool={shlex.quote(str(need()[0]))}\n"
            f'(IFS=\'\037\'; printf \'%s\\n\' "$*" >> {calls})\n{script}\nexec "$tool" "$@"',
        )

    def ended(self, process: "subprocess.Popen[str]", before: int = 0, *, shows: bool = False) -> Answer:
        answer = super().ended(process, before, shows=shows)
        assert SECRET not in answer.out + answer.err
        return answer

    def own_lines(self, err: str) -> str:
        return "\n".join(line for line in err.splitlines() if not line.startswith(f"{STACK} | "))

    def deploy(self, digest: str | None, *more: str, stack: str = STACK, **environment: str) -> Answer:
        return super().deploy(digest, *more, stack=stack, **environment)

    def put_out(self, *more: str, stack: str = STACK, **environment: str) -> Answer:
        return super().put_out(*more, stack=stack, **environment)

    # Someone else.

    def someone(self, *arguments: str, **environment: str) -> "subprocess.Popen[str]":
        """Start Pulumi in the project, as a colleague does."""
        return subprocess.Popen(
            [need()[0], *arguments, "--non-interactive"],
            cwd=self.root / "app",
            env={**self.environment, "TMPDIR": str(self.machine), **environment},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
        )

    def pulumi(self, *arguments: str, code: int = 0, **environment: str) -> None:
        """Run Pulumi as a colleague does; it must end with ``code``."""
        with self.someone(*arguments, **environment) as process:
            _, err = process.communicate(timeout=SECONDS)
        assert process.returncode == code, err

    def up(self, code: int = 0, **environment: str) -> None:
        """Deploy without Sluiceway."""
        self.pulumi("up", "--yes", "--skip-preview", "--stack=dev", code=code, **environment)

    def on_shelf(self, verb: str, name: str, **fields: Any) -> None:
        """Change an item by hand."""
        shelf.change_item(self.machine / "shelf", [verb, name, *([json.dumps(fields)] if verb == "set" else [])])

    # What is true.

    @property
    def state_file(self) -> Path:
        return self.machine / "backend/.pulumi/stacks/app/dev.json"

    def items(self) -> dict[str, Any]:
        """Return what lies on the shelf, by id."""
        return {file.stem: json.loads(file.read_bytes()) for file in self.machine.glob("shelf/*.json")}

    def state(self) -> dict[str, Any]:
        """Return each resource in the backend's file by name, without the default provider."""
        resources = json.loads(self.state_file.read_bytes())["checkpoint"].get("latest", {}).get("resources", [])
        return {it["urn"].split("::", 3)[3]: it for it in resources if not it["type"].startswith("pulumi:providers:")}

    def locks(self) -> list[Path]:
        return list(self.machine.glob("backend/.pulumi/locks/**/*.json"))

    def busy(self) -> list[Path]:
        """Return the files that hold a slow write back until they are removed. Each has the provider's process id."""
        return [file for file in self.machine.glob("shelf/*.busy") if file.stat().st_size]
