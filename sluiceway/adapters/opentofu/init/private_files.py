"""Writes the var files that must stay out of the checkout: decrypted ones, and that of ``set``."""

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import zip_longest
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.decryption import decrypt, is_encrypted
from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted
from sluiceway.adapters.opentofu.code.lexer import Token, text_value
from sluiceway.adapters.opentofu.code.modules import (
    NO_PRIVATE_FILES,
    Module,
    PrivateFiles,
    read_settings,
)
from sluiceway.adapters.opentofu.code.variables import (
    Flag,
    list_auto_loaded_files,
    list_plan_flags,
    read_flag,
)
from sluiceway.model.trees import convert_floats


@contextmanager
def write_private_files(workplace: Workplace) -> Iterator[PrivateFiles]:
    """Yield the stack's private files, with their secrets masked. They are removed on exit."""
    options = workplace.stack.options
    named = [*options.get("varFiles", ()), *options.get("backendConfigFiles", ())]
    names = dict.fromkeys([*list_auto_loaded_files(workplace.directory), *named])
    encrypted = [name for name in names if is_encrypted(workplace.directory / name, workplace.root)]
    if not encrypted and not workplace.settings:
        yield NO_PRIVATE_FILES
        return

    directory = workplace.private / "variables"
    directory.mkdir(mode=0o700)
    try:
        decrypted = {}
        secret_variables: set[str] = set()
        for number, name in enumerate(encrypted, start=1):
            decrypted[name] = _write_decrypted(workplace, name, directory / f"{number:03}.tfvars")
            if name not in named:
                _drop_overridden_variables(workplace, name, decrypted[name])
            secret_variables.update(_find_encrypted_names(workplace, name, decrypted[name]))

        set_file = _write_set_file(workplace, directory) if workplace.settings else None
        yield PrivateFiles(decrypted, set_file, frozenset(secret_variables))
    finally:
        shutil.rmtree(directory, ignore_errors=True)


def _write_set_file(workplace: Workplace, directory: Path) -> Path:
    """Write JSON, in which the tools take a string as it is, even one with ``${``."""
    values = {key: convert_floats(setting.value) for key, setting in workplace.settings.items()}
    return _write(directory / "set.tfvars.json", json.dumps(values, indent=2).encode())


def _write_decrypted(workplace: Workplace, name: str, file: Path) -> Path:
    """Write the plain text of the file ``name``. The tools choose its syntax by the suffix."""
    content = decrypt(workplace, workplace.directory / name)
    is_json = content.lstrip().startswith(b"{")
    return _write(file.with_name(f"{file.name}.json") if is_json else file, content)


def _find_encrypted_names(workplace: Workplace, name: str, plain_copy: Path) -> Iterator[str]:
    """Yield the settings that were encrypted, and mask those that sops saw as one long value."""
    stored_settings = read_settings(workplace.directory / name)
    for setting, expression in read_settings(plain_copy).items():
        if setting not in stored_settings or not name.endswith(".json"):
            workplace.conceal(_list_values(expression))
            yield setting
        elif stored_settings[setting] != expression:
            yield setting


def _list_values(expression: Expression) -> Iterator[str]:
    """Yield the strings and numbers of a constant expression, except the keys of its objects."""
    for token, following in zip_longest(expression, expression[1:]):
        if following in ("=", ":") and not isinstance(following, Quoted):
            continue
        if isinstance(token, Quoted):
            # A heredoc still has its escapes.
            yield from (str(token), text_value(Token("plain text", token)))
        elif token[0].isdigit():
            yield token


def _drop_overridden_variables(workplace: Workplace, name: str, plain_copy: Path) -> None:
    """Keep the precedence of an auto-loaded JSON file, although its copy is passed as a flag."""
    module = Module(workplace.directory, ())
    flags = list_plan_flags(workplace.stack, workplace.directory, workplace.environment)
    later_flags = flags[flags.index(Flag("-var-file", name)) + 1 :]
    overridden = {variable for flag in later_flags for variable, _ in read_flag(flag, module)}
    if overridden.isdisjoint(read_settings(plain_copy)):
        return

    variables = json.loads(plain_copy.read_bytes())
    kept = {variable: value for variable, value in variables.items() if variable not in overridden}
    plain_copy.write_text(json.dumps(kept, indent=2), "utf-8")


def _write(file: Path, content: bytes) -> Path:
    file.touch(mode=0o600, exist_ok=False)
    file.write_bytes(content)
    return file
