"""A root module of OpenTofu or Terraform, whose state lies outside of every clone."""

import json
from pathlib import Path
from typing import Any

from benchmarks.oracle.stacks.base import Code, Place, Stack, write_policy
from benchmarks.oracle.stacks.scripts import Script, read_runs
from benchmarks.oracle.stage import Stage
from benchmarks.oracle.world import LiveObject, World, flatten, set_leaf
from recorder import tools

_PROVIDERS = 'terraform {\n  required_providers {\n    shelf = { source = "example.test/acme/shelf" }\n  }\n}'
_STORE = "shelf_item.store"


class RootModule(Stack):
    """Objects of ``terraform_data``, or items of the test provider, which can be changed by hand."""

    def __init__(self, name: str, stage: Stage, *, is_new: bool) -> None:
        super().__init__(name, stage, is_new=is_new)
        self.state_file = stage.directory / f"{name}.tfstate"
        self.code |= {"count": stage.number(), "zone": stage.marker()}
        # A story with the provider takes three times as long.
        self.has_provider = self.has_trait("provider", 0.45)
        if self.has_provider:
            self.ignores_count = self.has_trait("ignore_changes", 0.2)
            self.places = {
                "count": Place(_STORE, ("size",)),
                "note": Place(_STORE, ("tags", "note")),
                "policy": Place(_STORE, ("tags", "policy")),
            }
        if self.has_trait("data file", 0.4):
            self.code |= {"banner": stage.marker()}
        if self.has_trait("data file behind an unknown", 0.35):
            self.code |= {"source": stage.marker(), "motto": stage.marker()}
        self.script = self.draw_script() if stage.happens(0.45) else None
        # Without a key, the environment is not covered.
        self.has_word_in_environment = bool(self.script) and not is_new and self.has_trait("word in environment", 0.3)

    def draw_script(self) -> Script:
        self.code |= {"migration": self.stage.marker()}
        return Script(self, "terraform_data.migration")

    # The code.

    def files(self, code: Code) -> dict[str, str]:
        backend = f'terraform {{\n  backend "local" {{\n    path = "{self.state_file}"\n  }}\n}}'
        data_files = {
            "banner": f'file("${{path.module}}/../../data/{self.name}-banner.txt")',
            "motto": f'file(format("%s/../../%s/%s-motto.txt", path.module, "data", "{self.name}"))',
        }
        blocks = [backend, *self.blocks(code, data_files)]
        if self.script:
            blocks += self._provisioner(code)
        return self.files_outside(code) | {
            f"{self.path}/main.tf": "\n".join(blocks) + "\n",
            f"{self.path}/terraform.tfvars": f"size = {code['count']}\n",
        }

    def files_outside(self, code: Code) -> dict[str, str]:
        data_files = {f"data/{self.name}-{key}.txt": code[key] for key in self.data_keys if key in code}
        return data_files | (self.script.files(code) if self.script else {})

    def blocks(self, code: Code, data_files: dict[str, str]) -> list[str]:
        """Return the module's blocks. ``data_files`` has the expression that reads each data file."""
        note, zone, policy = f'"{code["note"]}"', f'"{code["zone"]}"', f"jsonencode({write_policy(code)})"
        blocks = [f"# {code['comment']}", 'variable "size" { type = number }']
        if self.has_provider:
            lifecycle = "lifecycle { ignore_changes = [size] }" if self.ignores_count else ""
            tags = f"{{ note = {note}, policy = {policy} }}"
            blocks += [_PROVIDERS, self._item("store", lifecycle, size="var.size", zone=zone, tags=tags)]
        else:
            blocks.append(_data("note", input=note, triggers_replace=zone))
            blocks += [_data("policy", input=policy), _data("size", input="var.size")]
        if code["spare"]:
            blocks.append(self._item("spare") if self.has_provider else _data("spare"))
        if "banner" in code:
            blocks.append(_data("banner", input=data_files["banner"]))
        if "motto" in code:
            blocks.append(_data("source", input=f'"{code["source"]}"'))
            blocks.append(_data("motto", input=f'"${{terraform_data.source.output}} ${{{data_files["motto"]}}}"'))
        return blocks

    def _item(self, label: str, body: str = "", **arguments: str) -> str:
        return _resource("shelf_item", label, body, {"name": f'"{self.name}-{label}"', **arguments})

    def _provisioner(self, code: Code) -> list[str]:
        directory, words = self.script.command()
        command = f"cd {directory or '.'} && {' '.join(words)}".replace("TOP", "../..")
        default = "" if self.has_word_in_environment else f'default = "{code["word"]}"'
        provisioner = f'provisioner "local-exec" {{ command = "{command} ${{var.{self.name}_word}}" }}'
        return [
            f'variable "{self.name}_word" {{ {default} }}',
            _data("migration", provisioner, triggers_replace=f'"{code["migration"]}"'),
        ]

    def variables(self, code: Code) -> dict[str, str]:
        return {f"TF_VAR_{self.name}_word": code["word"]} if self.has_word_in_environment else {}

    # What an approval covers.

    def covers_all_files(self) -> bool:
        return self.is_new or not {"migration", "source"}.isdisjoint(self.changed_keys())

    def leaves_count_alone(self) -> bool:
        return self.ignores_count and "zone" not in self.changed_keys()

    def number_places(self) -> dict[str, Place]:
        return super().number_places() or {"count": Place("terraform_data.size", ("input",))}

    # The world.

    def apply(self, code: Code, checkout: Path) -> None:
        program = tools.get_tool(self.stage.toolbox.tool).program
        if not (checkout / self.path / ".terraform").exists():
            self.stage.run([program, "init"], checkout / self.path)
        self.stage.run([program, "apply", "-auto-approve"], checkout / self.path, self.variables(code))

    def read(self) -> World:
        objects = {}
        for file in self.stage.shelf.glob(f"{self.name}-*.json"):
            item = json.loads(file.read_bytes())
            del item["revision"]
            objects[f"shelf_item.{file.stem.partition('-')[2]}"] = LiveObject(flatten(item))

        state = json.loads(self.state_file.read_bytes() or "{}") if self.state_file.exists() else {}
        for resource in state.get("resources", ()):
            if resource["type"] == "terraform_data":
                attributes = resource["instances"][0]["attributes"]
                fields = {(key,): attributes[key]["value"] for key in ("input", "triggers_replace") if attributes[key]}
                objects[f"terraform_data.{resource['name']}"] = LiveObject(fields, attributes["id"])
        return World(objects, runs=read_runs(self))

    def change_by_hand(self, key: str, value: Any) -> None:
        address, path = self.places[key]
        item = json.loads(self._item_file(address).read_bytes())
        set_leaf(item, path, value)
        self._item_file(address).write_text(json.dumps(item), "utf-8")

    def deletable_addresses(self) -> list[str]:
        return sorted(address for address in self.read().objects if address.startswith("shelf_item."))

    def delete_by_hand(self, address: str) -> None:
        self._item_file(address).unlink()

    def _item_file(self, address: str) -> Path:
        return self.stage.shelf / f"{self.name}-{address.partition('.')[2]}.json"


def _data(label: str, body: str = "", **arguments: str) -> str:
    return _resource("terraform_data", label, body, arguments)


def _resource(kind: str, label: str, body: str, arguments: dict[str, str]) -> str:
    lines = [f"{key} = {value}" for key, value in arguments.items()] + ([body] if body else [])
    return "".join([f'resource "{kind}" "{label}" {{\n', *(f"  {line}\n" for line in lines), "}"])
