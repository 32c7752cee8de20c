"""A Terragrunt unit with a local module. Its scripts run as hooks."""

import json
from pathlib import Path

from benchmarks.oracle.stacks.base import Code
from benchmarks.oracle.stacks.root_module import RootModule
from benchmarks.oracle.stacks.scripts import Script

_TOP = "${get_terragrunt_dir()}/../.."
_CONDITIONS = {
    "hook on apply": 'commands = ["apply"]',
    "hook with if": 'commands = ["plan", "apply"]\n    if = get_terraform_command() == "apply"',
}


class TerragruntUnit(RootModule):
    """A unit that reads its data files itself, and hands them to the module as inputs."""

    def draw_script(self) -> Script:
        self.hook_block = self.stage.chance.choice(("before_hook", "after_hook"))
        self.hook_condition = self.stage.chance.choice(list(_CONDITIONS))
        self.traits.append(self.hook_condition)
        self.has_shared_command = self.has_trait("read_terragrunt_config", 0.3)
        return Script(self, f"{self.hook_block}.migrate")

    def files(self, code: Code) -> dict[str, str]:
        data_keys = [key for key in self.data_keys if key in code]
        module = self.blocks(code, {key: f"var.{key}" for key in data_keys})
        module += [f'variable "{key}" {{ type = string }}' for key in data_keys]
        inputs = [f"size = {code['count']}"]
        inputs += [f'{key} = file("{_TOP}/data/{self.name}-{key}.txt")' for key in data_keys]
        unit = [
            "terraform {",
            f'  source = "../../modules/{self.name}"',
            *(self._hook(code) if self.script else ()),
            "}",
            "remote_state {",
            '  backend  = "local"',
            '  generate = { path = "backend.tf", if_exists = "overwrite" }',
            f'  config   = {{ path = "{self.state_file}" }}',
            "}",
            f"inputs = {{ {', '.join(inputs)} }}",
        ]
        files = self.files_outside(code) | {
            f"modules/{self.name}/main.tf": "\n".join(module) + "\n",
            f"{self.path}/terragrunt.hcl": "\n".join(unit) + "\n",
        }
        if self.script and self.has_shared_command:
            words = json.dumps(self.script.command().words).replace("TOP", "../..")
            files[f"shared/{self.name}.hcl"] = f"locals {{\n  words = {words}\n}}\n"
        return files

    def _hook(self, code: Code) -> list[str]:
        directory, words = self.script.command()
        execute = json.dumps(words).replace("TOP", _TOP)
        if self.has_shared_command:
            directory = directory or f"TOP/{self.path}"
            execute = f'read_terragrunt_config("{_TOP}/shared/{self.name}.hcl").locals.words'
        word = f'get_env("{self.name.upper()}_WORD")' if self.has_word_in_environment else f'"{code["word"]}"'
        return [
            f'  {self.hook_block} "migrate" {{',
            f"    {_CONDITIONS[self.hook_condition]}",
            f"    execute = concat({execute}, [{word}])",
            *([f'    working_dir = "{directory.replace("TOP", _TOP)}"'] if directory else ()),
            "  }",
        ]

    def variables(self, code: Code) -> dict[str, str]:
        return {f"{self.name.upper()}_WORD": code["word"]} if self.has_word_in_environment else {}

    def covers_all_files(self) -> bool:
        return bool(self.script) or super().covers_all_files()

    def apply(self, code: Code, checkout: Path) -> None:
        argv = ["terragrunt", "run", "--non-interactive", "--", "apply", "-auto-approve"]
        self.stage.run(argv, checkout / self.path, self.variables(code))
