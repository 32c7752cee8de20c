"""A Pulumi program in YAML, with a backend outside of every clone."""

import json
import shutil
from pathlib import Path
from typing import Any

import yaml

from benchmarks.oracle.stacks.base import Code, Place, Stack, write_policy
from benchmarks.oracle.stage import Stage, run_tool, write_files
from benchmarks.oracle.world import LiveObject, World, flatten, set_leaf

_COMPUTED_KEYS = ("revision", "length")


class PulumiStack(Stack):
    """Items of the test provider.

    Only a project with ``refresh: always`` is changed by hand. Without it, Pulumi reads no object, and the docs say
    that a deploy can overwrite such a change unseen.
    """

    checks_drift = False

    @classmethod
    def prepare(cls, stage: Stage) -> None:
        (stage.directory / "backend").mkdir()
        stage.environment["PULUMI_BACKEND_URL"] = (stage.directory / "backend").as_uri()

    def __init__(self, name: str, stage: Stage, *, is_new: bool) -> None:
        super().__init__(name, stage, is_new=is_new)
        self.id = f"{self.path}:dev"
        self.code |= {"zone": stage.marker()}
        self.refreshes = self.has_trait("refresh: always", 0.6)
        if self.refreshes:
            self.places = {
                "note": Place(self._address("store"), ("text",)),
                "policy": Place(self._address("store"), ("labels", "policy")),
            }
        if self.has_trait("data file", 0.4):
            self.code |= {"banner": stage.marker()}
        if self.has_trait("data file behind an unknown", 0.5):
            self.code |= {"source": stage.marker(), "motto": stage.marker()}

    def _address(self, label: str) -> str:
        return f"urn:pulumi:dev::{self.name}::shelf:index:Item::{self.name}-{label}"

    def _empty_stack(self) -> Path:
        """Return a directory with the stack file and the backend of a new stack. All stories share it."""
        toolbox = self.stage.toolbox
        directory = toolbox.directory / f"empty-{self.name}"
        if not directory.exists():
            write_files(directory, {"Pulumi.yaml": json.dumps({"name": self.name, "runtime": "yaml"})})
            (directory / "backend").mkdir()
            environment = toolbox.environment | {"PULUMI_BACKEND_URL": (directory / "backend").as_uri()}
            run_tool(["pulumi", "stack", "init", "dev", "--non-interactive"], directory, environment)
        return directory

    def set_up(self) -> None:
        shutil.copytree(self._empty_stack() / "backend", self.stage.directory / "backend", dirs_exist_ok=True)

    # The code.

    def entry(self) -> dict[str, Any]:
        return super().entry() | {"name": "dev"}

    def files(self, code: Code) -> dict[str, str]:
        items = {"store": {"text": "${note}", "shelf": code["zone"], "labels": {"policy": write_policy(code)}}}
        if code["spare"]:
            items["spare"] = {"text": "spare"}
        if "banner" in code:
            items["banner"] = {"text": {"fn::readFile": f"../../data/{self.name}-banner.txt"}}
        if "motto" in code:
            parts = [f"${{{self.name}-source.revision}}", {"fn::readFile": f"../../data/{self.name}-motto.txt"}]
            items |= {"source": {"text": code["source"]}, "motto": {"text": {"fn::toJSON": parts}}}

        program = {"name": self.name, "runtime": "yaml", "config": {"note": {"type": "string"}}}
        program["resources"] = {
            f"{self.name}-{label}": {"type": "shelf:Item", "properties": properties}
            for label, properties in items.items()
        }
        if self.refreshes:
            program["options"] = {"refresh": "always"}
        salt = (self._empty_stack() / "Pulumi.dev.yaml").read_text("utf-8")
        return {f"data/{self.name}-{key}.txt": code[key] for key in self.data_keys if key in code} | {
            f"{self.path}/Pulumi.yaml": f"# {code['comment']}\n{yaml.safe_dump(program)}",
            f"{self.path}/Pulumi.dev.yaml": f"{salt}config:\n  {self.name}:note: {code['note']}\n",
        }

    def covers_all_files(self) -> bool:
        return self.is_new or "source" in self.changed_keys()

    # The world.

    def apply(self, _code: Code, checkout: Path) -> None:
        argv = ["pulumi", "up", "--yes", "--skip-preview", "--stack=dev", "--non-interactive"]
        self.stage.run(argv, checkout / self.path)

    def read(self) -> World:
        objects = {}
        for address, file in self._item_files().items():
            item = {key: value for key, value in json.loads(file.read_bytes()).items() if key not in _COMPUTED_KEYS}
            objects[address] = LiveObject(flatten(item), file.stem)
        return World(objects)

    def change_by_hand(self, key: str, value: Any) -> None:
        address, path = self.places[key]
        file = self._item_files()[address]
        item = json.loads(file.read_bytes())
        set_leaf(item, path, value)
        file.write_text(json.dumps(item), "utf-8")

    def deletable_addresses(self) -> list[str]:
        # Without its source, an input would be unknown although the code has not changed.
        return sorted(self._item_files().keys() - {self._address("source")}) if self.refreshes else []

    def delete_by_hand(self, address: str) -> None:
        self._item_files()[address].unlink()

    def _item_files(self) -> dict[str, Path]:
        return {self._address(file.stem.split("-")[1]): file for file in self.stage.shelf.glob(f"{self.name}-*.json")}
