"""Passes the values of ``set`` to Pulumi, as config in a private copy of the stack file.

``--config`` would put them on the command line and write them into the checkout. A secret is
encrypted by Pulumi itself, because the stack's history keeps the config as the file has it.
"""

import json
import re
from pathlib import Path
from typing import Any

import yaml

from sluiceway.adapters.base import FileProblem, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import Tree, as_mapping, get_child
from sluiceway.adapters.private_files import create_plan_file
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.errors import run_or_fail
from sluiceway.adapters.pulumi.output.properties import plain_strings
from sluiceway.adapters.pulumi.project.config_copy import copy_with_config, full_config_key
from sluiceway.adapters.pulumi.project.project_file import (
    InvalidFile,
    Project,
    read_nodes,
    read_project,
)
from sluiceway.adapters.pulumi.project.stack_file import has_key, is_self_managed
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack

_CONFIG_KEY = re.compile(r"(?:\w[\w.-]*:(?:config:)?)?[^:\s\x00-\x1f]+")
_NOT_ENCRYPTED_YET = "not encrypted yet"


def check_settings(stack: Stack, root: Path) -> list[FileProblem]:
    project = read_project(root / stack.path)
    project_name = project.setting("name") if project else ""

    problems = []
    first_spellings: dict[str, str] = {}
    for setting in stack.settings:
        key = setting.key
        first_spelling = first_spellings.setdefault(full_config_key(key, project_name), key)
        if not _CONFIG_KEY.fullmatch(key):
            problem = (
                "is not a config key of Pulumi: write NAME or NAMESPACE:NAME, as in aws:region"
            )
            problems.append(FileProblem(key, problem))
        elif first_spelling != key:
            problems.append(FileProblem(key, f"is the same key as {first_spelling}: remove one"))
    return problems


def write_config_file(workplace: Workplace, project: Project) -> Path:
    """Return a private copy of the stack file that has the values of ``set``."""
    stack_file = project.stack_file(workplace.stack.name or "")
    if not has_key(stack_file) and not is_self_managed(workplace, project):
        _check_config_is_in_file(workplace)

    project_name = project.setting("name")
    declared_secrets = _list_declared_secrets(project)
    values: dict[str, Any] = {}
    secrets: dict[str, str] = {}
    for name, setting in workplace.settings.items():
        key = full_config_key(name, project_name)
        _check_is_unicode(name, setting.value)
        text = _to_text(setting.value)
        if isinstance(setting.value, str) and _is_json(text) and _decodes_strings(project, key):
            text = json.dumps(text, ensure_ascii=False)

        if setting.value is not None and (setting.is_secret or key in declared_secrets):
            secrets[key] = text
            values[key] = _NOT_ENCRYPTED_YET
            workplace.conceal([text, *plain_strings(setting.value)])
        elif isinstance(setting.value, dict | list | None):
            values[key] = setting.value
        else:
            values[key] = text

    config_file = copy_with_config(workplace, stack_file, project_name, values)
    for key, secret in secrets.items():
        run_or_fail(workplace, commands.set_secret(workplace, config_file, key, secret))
    return config_file


def _to_text(value: Any) -> str:
    """Return a value as Pulumi hands it to a program: a string as it is, anything else as JSON."""
    return value if isinstance(value, str) else json.dumps(value, sort_keys=True)


def _is_json(text: str) -> bool:
    try:
        json.loads(text, parse_int=str)
    except ValueError:
        return False
    except RecursionError:
        pass
    return True


def _decodes_strings(project: Project, key: str) -> bool:
    """Check whether the program would read the string ``1.10`` in this key as the number 1.1.

    A YAML program decodes every value that is valid JSON, even if it is declared as a string.
    That is only wanted for a key that is declared with another type.
    """
    project_name = project.setting("name")
    if project.runtime != "yaml" or not key.startswith(f"{project_name}:"):
        return False

    for program in map(_read_with_types, project.yaml_programs):
        for section in ("config", "configuration"):
            for name, declaration in as_mapping(program.get(section)).items():
                if full_config_key(str(name), project_name) == key:
                    return _declares_string(declaration)
    return True


def _read_with_types(file: Path) -> Tree:
    """Read a program so that a default of 2 differs from "2". Pulumi reports an invalid one."""
    try:
        root = read_nodes(file)
        return as_mapping(yaml.SafeLoader("").construct_document(root)) if root else {}
    except (InvalidFile, yaml.YAMLError, ValueError):
        return {}


def _declares_string(declaration: Any) -> bool:
    if not isinstance(declaration, dict):
        return isinstance(declaration, str | None)
    if "type" in declaration:
        return str(declaration["type"]).lower() == "string"
    return isinstance(declaration.get("default", declaration.get("value")), str | None)


def _list_declared_secrets(project: Project) -> set[str]:
    """Return the keys that the project file declares as secret. Pulumi wants those encrypted."""
    return {
        full_config_key(key, project.setting("name"))
        for key, declaration in as_mapping(project.settings.get("config")).items()
        if get_child(declaration, "secret") in (True, "true", "True", "TRUE")
    }


def _check_is_unicode(key: str, value: Any) -> None:
    try:
        json.dumps(value, ensure_ascii=False).encode()
    except UnicodeEncodeError:
        what = f"The value of {key} is not valid UTF-8, so Pulumi would change it"
        next_step = "Pass it in base64, and decode it in the program."
        reason = Reason("preparation-failed", what, next_step, names={"key": key})
        raise StepFailed(reason) from None


def _check_config_is_in_file(workplace: Workplace) -> None:
    """Fail if Pulumi Cloud keeps the stack's config, all of which a copy would replace.

    ``pulumi config set`` refuses such a stack, so it is tried on an empty file.
    """
    scratch_file = create_plan_file(workplace.private, "scratch.yaml")
    run_or_fail(workplace, commands.set_secret(workplace, scratch_file, "sluiceway:check", "-"))
