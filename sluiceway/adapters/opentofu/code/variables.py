"""Reads the values of a root module's variables before the tool has run.

A plan that fails can print a secret without ever reporting it as sensitive, so the secrets must be
known for masking beforehand. Values come from defaults, ``TF_VAR_*``, var files, the flags in
``TF_CLI_ARGS*``, and ``set``.
"""

import json
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted, is_single_string, tokenize
from sluiceway.adapters.opentofu.code.json_syntax import parse_settings
from sluiceway.adapters.opentofu.code.modules import Module, list_file_names, read_settings
from sluiceway.job_log.masking import MaybeSecret
from sluiceway.model.stacks import Stack

# The flags whose value may be the next word, as in `-var-file prod.tfvars`.
_FLAGS_WITH_VALUE = ("-var", "-var-file", "-parallelism", "-backend-config")

# The end of an attribute name that suggests a secret. `_wo` marks a write-only attribute.
_SECRET_NAME = re.compile(
    r"(?:passw(?:or)?d|passphrase|secret|token|(?:private|access|api|secret)_?key)(?:_wo)?$"
)
# A file without any of these words is not searched for hard-coded secrets.
_SECRET_HINTS = ("sensitive", "passw", "passphrase", "secret", "token", "key")
_KEYWORD_LITERALS = frozenset({"true", "false", "null"})


class Flag(NamedTuple):
    """A command-line flag. Its name starts with a single dash."""

    name: str
    value: str | None


def read_assignments(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> Iterator[tuple[str, Expression]]:
    """Yield the name and value of every assignment to a variable. A later assignment wins."""
    yield from module.variable_defaults()

    for name, value in environment.items():
        if name.startswith("TF_VAR_"):
            yield from _parse_raw_assignment(name.removeprefix("TF_VAR_"), value)

    for flag in list_plan_flags(stack, module.directory, environment):
        yield from read_flag(flag, module)
    yield from _read_set_values(stack, module, environment).items()


def read_flag(flag: Flag, module: Module) -> Iterator[tuple[str, Expression]]:
    """Yield the assignments of a ``-var`` or ``-var-file`` flag."""
    if flag.name == "-var-file" and flag.value:
        yield from module.read_settings(flag.value).items()
    elif flag.name == "-var" and flag.value:
        name, _, value = flag.value.partition("=")
        yield from _parse_raw_assignment(name, value)


def _parse_raw_assignment(name: str, value: str) -> Iterator[tuple[str, Expression]]:
    """Yield a value both as HCL and as a string, since the variable's type decides which it is."""
    if value.lstrip().startswith(("{", "[")):
        yield name, tuple(tokenize(value))
    yield name, (Quoted(value),)


def _read_set_values(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> dict[str, Expression]:
    """Return the values of ``set``. Outside a run, one that is unknown is named by its source."""
    if set_file := module.private_files.set_file:
        return read_settings(set_file)
    if not stack.settings:
        return {}

    values = {}
    for setting in stack.settings:
        if setting.is_literal:
            values[setting.key] = setting.literal
        elif setting.env:
            values[setting.key] = environment.get(setting.env) or f"${setting.env}"
        else:
            values[setting.key] = f"{setting.output} of {setting.stack}"
    return parse_settings(json.dumps(values))


def list_auto_loaded_files(directory: Path) -> list[str]:
    """Return the var files that the tool reads without a flag, in its order."""
    names = list_file_names(directory)
    auto_loaded = [name for name in names if name in ("terraform.tfvars", "terraform.tfvars.json")]
    auto_loaded += [name for name in names if name.endswith((".auto.tfvars", ".auto.tfvars.json"))]
    return auto_loaded


def list_plan_flags(stack: Stack, directory: Path, environment: Mapping[str, str]) -> list[Flag]:
    """Return the flags of a plan in order, starting with the var files that the tool auto-loads."""
    flags = [Flag("-var-file", name) for name in list_auto_loaded_files(directory)]
    flags += parse_cli_args(environment, "TF_CLI_ARGS", "TF_CLI_ARGS_plan")
    flags += [Flag("-var-file", name) for name in stack.options.get("varFiles", ())]
    return flags


def list_var_files(flags: Iterable[Flag]) -> list[str]:
    return [flag.value for flag in flags if flag.name == "-var-file" and flag.value]


def parse_cli_args(environment: Mapping[str, str], *variables: str) -> list[Flag]:
    """Return the flags that the tool takes from these ``TF_CLI_ARGS*`` variables.

    If a variable can't be split into words, the result is a single flag with an empty name.
    """
    words = []
    try:
        for variable in variables:
            if value := environment.get(variable):
                words += shlex.split(value)
    except ValueError:
        return [Flag("", None)]

    flags = []
    remaining = iter(words)
    for word in remaining:
        name, equals, value = re.sub("^--", "-", word).partition("=")
        if equals:
            flags.append(Flag(name, value))
        elif name in _FLAGS_WITH_VALUE:
            flags.append(Flag(name, next(remaining, None)))
        else:
            flags.append(Flag(name, None))
    return flags


def collect_known_values(
    stack: Stack, modules: list[Module], environment: Mapping[str, str]
) -> tuple[set[str], set[str]]:
    """Return the strings that are secret, and the strings in all other variables.

    The first of ``modules`` is the root module.
    """
    sensitive_variables = find_sensitive_variables(modules)
    secrets: set[str] = set()
    other_strings: set[str] = set()
    for name, value in read_assignments(stack, modules[0], environment):
        if name in sensitive_variables:
            secrets.update(token for token in value if not _is_keyword_literal(token))
        else:
            other_strings.update(token for token in value if isinstance(token, Quoted))

    for name, value in _iter_suspect_attributes(stack, modules):
        secrets.update(_find_hard_coded_secrets(name, value))

    return set(map(str, secrets)), set(map(MaybeSecret, other_strings - secrets))


def find_sensitive_variables(modules: list[Module]) -> set[str]:
    """Return the names of the variables that any block declares as sensitive or ephemeral."""
    names = set()
    for module in modules:
        for block in module.blocks("variable"):
            if block.labels and "true" in (block.text("sensitive"), block.text("ephemeral")):
                names.add(block.labels[0])
    return names


def _is_keyword_literal(token: str) -> bool:
    return token in _KEYWORD_LITERALS and not isinstance(token, Quoted)


def _iter_suspect_attributes(
    stack: Stack, modules: list[Module]
) -> Iterator[tuple[str, Expression]]:
    """Yield the attributes of the backend files, and of the code that may contain a secret."""
    for module in modules:
        for body in module.bodies(*_SECRET_HINTS):
            yield from body.all_attributes()
    for name in stack.options.get("backendConfigFiles", ()):
        yield from modules[0].read_settings(name).items()


def _find_hard_coded_secrets(name: str, value: Expression) -> Iterator[str]:
    """Yield the strings in an attribute that look like secrets.

    This is a guess, because only a plan shows which attributes a provider marks as sensitive.
    """
    if is_single_string(value) and _SECRET_NAME.search(name):
        yield value[0]

    for index in range(2, len(value)):
        if isinstance(value[index], Quoted) and value[index - 2 : index] == ("sensitive", "("):
            yield value[index]
