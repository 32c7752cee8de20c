"""A repo of root modules on a machine that has OpenTofu or Terraform, and what is true of their objects."""

import json
import shlex
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from recorder import tools
from recorder.providers import mirror, shelf
from tests.live.repo import SECRET, Answer, Repo
from tests.recorded import VERSIONS

LIVE = {"opentofu": VERSIONS["opentofu"][0][1:], "terraform": VERSIONS["terraform"][-1][1:]}
"""One version of each tool, both of which conda-forge has. The recordings cover the others."""

NEEDED = [*(f"{tool}={version}" for tool, version in LIVE.items()), "provider-shelf"]
"""What ``.ci/run`` installs."""

PROVIDERS = 'terraform {\n  required_providers {\n    shelf = { source = "example.test/acme/shelf" }\n  }\n}\n'


def need(tool: str) -> Path:
    """Return the program of ``tool``. If it or the provider is missing the test fails: it was asked for."""
    try:
        tools.need("provider-shelf")
        return tools.need(tool, LIVE[tool]).path
    except tools.MissingToolError as error:
        pytest.fail(f"live tests were asked for, and can't run: {error}", pytrace=False)


def item(name: str, body: str = "", **attributes: Any) -> str:
    """Return the block of an item on the shelf. ``body`` is code, ``attributes`` are plain values."""
    lines = [f"{key} = {json.dumps(value)}" for key, value in ({"name": name} | attributes).items()]
    return "\n".join([f'resource "shelf_item" "{name}" {{', *lines, body, "}\n"])


class NoCluster:
    """What a repo asks of its cluster, where there is none."""

    def environment(self) -> dict[str, str]:
        return {}


@dataclass
class TofuRepo(Repo):
    """A repo whose stack ``app`` is a root module. On PATH stands a script that notes each call of the real tool."""

    tool: str = "opentofu"

    def __post_init__(self) -> None:
        super().__post_init__()
        self.environment |= mirror.set_up(self.machine)
        self.only()

    def stack(self, path: str = "app", entry: Mapping[str, Any] | None = None, **options: Any) -> dict[str, Any]:
        return {"path": path, "tool": self.tool, "options": {"localState": True, **options}, **(entry or {})}

    def module(self, *blocks: str) -> None:
        """Write the root module anew."""
        self.write("app/main.tf", "\n".join([PROVIDERS, *blocks]))

    def hook(self, script: str) -> None:
        """Have the tool on PATH do something of ours first; the script (sh) may read ``$@`` and run ``$tool``."""
        calls = shlex.quote(str(self.machine / "calls"))
        self.program(
            tools.get_tool(self.tool).program,
            f"tool={shlex.quote(str(need(self.tool)))}\n"
            f'(IFS=\'\037\'; printf \'%s\\n\' "$*" >> {calls})\n{script}\nexec "$tool" "$@"',
        )

    def ended(self, process: "subprocess.Popen[str]", before: int = 0, *, shows: bool = False) -> Answer:
        answer = super().ended(process, before, shows=shows)
        assert SECRET not in answer.out + answer.err
        assert [path for path in self.root.rglob("*") if path.is_file() and path.read_bytes()[:2] == b"PK"] == []
        return answer

    # Someone else.

    def someone(self, *arguments: str) -> "subprocess.Popen[bytes]":
        """Start the tool in the module, as a colleague does with a data directory of their own."""
        return subprocess.Popen(
            [need(self.tool), *arguments],
            cwd=self.root / "app",
            env={**self.environment, "TF_DATA_DIR": str(self.machine / "theirs"), "TMPDIR": str(self.machine)},
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
        )

    def on_shelf(self, verb: str, name: str, **fields: Any) -> None:
        """Change an item by hand."""
        shelf.change_item(self.machine / "shelf", [verb, name, *([json.dumps(fields)] if verb == "set" else [])])

    # What is true.

    @property
    def state_file(self) -> Path:
        return self.root / "app" / "terraform.tfstate"

    def items(self) -> dict[str, Any]:
        """Return what lies on the shelf, by name."""
        return {file.stem: json.loads(file.read_bytes()) for file in self.machine.glob("shelf/*.json")}

    def state(self, workspace: str = "") -> dict[str, Any]:
        """Return the attributes of each object in the state file, by address."""
        file = self.root / f"app/terraform.tfstate.d/{workspace}/terraform.tfstate" if workspace else self.state_file
        resources = json.loads(file.read_bytes() or "{}").get("resources", []) if file.exists() else []
        return {f"{it['type']}.{it['name']}": each["attributes"] for it in resources for each in it["instances"]}

    def locks(self) -> list[Path]:
        """Return the lock files of local states."""
        return list(self.root.rglob("*.lock.info"))
