"""Finds the inputs that are made from a secret: a sensitive output, or a file that sops encrypts.

Terragrunt passes every input as plain text, so a plan marks only those of ``sensitive`` variables.
Locals and outputs are matched by name alone. If in doubt, a value is secret.
"""

import json
import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any

from sluiceway.adapters.opentofu.code.evaluator import Evaluator, find_calls, split_list
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles, is_known
from sluiceway.adapters.opentofu.terragrunt.origins import list_references
from sluiceway.model.sources import list_scalars

_DECRYPT = "sops_decrypt_file"
_ENCRYPTED_KEY = re.compile(r"""(?<![\w-])([\w-]++)"?\s*+[:=]""")
_MAX_DEPTH = 20


def list_secret_inputs(
    files: UnitFiles, secret_outputs: Collection[str], variables: Mapping[str, str]
) -> Iterator[str]:
    """Yield the secret strings in ``variables``, the environment that Terragrunt gives the tool."""
    if not secret_outputs and not files.mentions(_DECRYPT):
        return

    tracer = _Tracer(files, secret_outputs)
    entries: list[tuple[str, Expression]] = []
    has_untraced_secret = False
    for part in _list_merged_parts(files):
        literal = _read_literal(part)
        entries += literal.items()
        # An object that is not a plain literal, as in `a ? {…} : {}`, may have any entries.
        if not literal and "{" in part and tracer.is_secret(part):
            has_untraced_secret = True

    for name, expression in entries:
        if text := variables.get(f"TF_VAR_{name}"):
            yield from tracer.find_secrets(expression, _parse(text), text)

    # These names may become inputs without an entry, as in `inputs = merge(local.secrets, …)`.
    secret_names = {*tracer.secret_locals, *_list_encrypted_keys(files)}
    if has_untraced_secret:
        all_names = {variable.removeprefix("TF_VAR_") for variable in variables}
        secret_names |= all_names - {name for name, _ in entries}
    for name in secret_names:
        if text := variables.get(f"TF_VAR_{name}"):
            yield from (text, *list_scalars(_parse(text)))


class _Tracer:
    """Tells whether an expression of a unit leads to a secret."""

    def __init__(self, files: UnitFiles, secret_outputs: Collection[str]) -> None:
        self._secret_outputs = secret_outputs
        self.secret_locals: set[str] = set()

        # The locals that read each local. Those under the empty name take all locals of a file.
        readers: dict[str, list[str]] = {}
        pending = []
        for file in files.all_files:
            for name, expression in file.locals.items():
                if self.is_secret(expression):
                    pending.append(name)
                for word, path in list_references(expression):
                    if word in ("local", "locals"):
                        readers.setdefault(path[0] if path else "", []).append(name)
        while pending:
            name = pending.pop()
            self.secret_locals.add(name)
            pending += [*readers.pop(name, ()), *readers.pop("", ())]

    def find_secrets(
        self, expression: Expression, value: Any, text: str = "", depth: int = 0
    ) -> Iterator[str]:
        """Yield the secret parts of ``value``. ``text`` is the value before it was parsed."""
        if not self.is_secret(expression):
            return

        parts = _pair_parts(expression, value) if depth < _MAX_DEPTH else None
        if parts is None:
            yield from filter(None, (text, *list_scalars(value)))
        for part_expression, part_value in parts or ():
            yield from self.find_secrets(part_expression, part_value, depth=depth + 1)

    def is_secret(self, expression: Expression) -> bool:
        for word, path in list_references(expression):
            if word == _DECRYPT:
                return True
            if word == "dependency":
                names, secret_names = path[2:3], self._secret_outputs
            elif word in ("local", "locals"):
                names, secret_names = path[:1], self.secret_locals
            else:
                continue
            # A reference without a name takes all outputs or locals.
            if names[0] in secret_names if names else secret_names:
                return True
        return False


def _list_merged_parts(files: UnitFiles) -> Iterator[Expression]:
    """Yield what may make up the inputs, with each call of ``merge`` split into its arguments."""
    pending = []
    for file in files.all_files:
        # The entries of a local may be inputs too, as in `inputs = merge(local.common, …)`.
        expressions = (file.body.attributes.get("inputs", ()), *file.locals.values())
        pending += [(expression, 0) for expression in expressions]

    while pending:
        part, depth = pending.pop()
        if part[:2] == ("merge", "(") and depth < _MAX_DEPTH:
            pending += [(argument, depth + 1) for argument in next(find_calls(part, "merge"), [])]
        else:
            yield part


def _pair_parts(expression: Expression, value: Any) -> list[tuple[Expression, Any]] | None:
    """Pair the items of a literal with their values. Return None if they don't match."""
    if isinstance(value, list):
        items = split_list(expression) or []
        return list(zip(items, value, strict=True)) if len(items) == len(value) else None
    entries = _read_literal(expression)
    if isinstance(value, Mapping) and entries and entries.keys() == value.keys():
        return [(entries[key], value[key]) for key in entries]
    return None


def _read_literal(expression: Expression) -> dict[str, Expression]:
    is_literal = expression[:1] == ("{",) and expression[1:2] != ("for",)
    return Evaluator({}).read_object(expression) if is_literal else {}


def _list_encrypted_keys(files: UnitFiles) -> Iterator[str]:
    """Yield the keys in the files that are decrypted. sops encrypts only their values."""
    for file in files.all_files:
        for arguments in file.find_calls(_DECRYPT):
            for name in filter(is_known, file.evaluate(arguments[0])):
                for directory in {file.unit_directory, file.path.parent}:
                    # From this key on, a file has sops's own data.
                    keys = _ENCRYPTED_KEY.findall(read_text(directory / name))
                    yield from keys[: keys.index("sops")] if "sops" in keys else keys


def _parse(text: str) -> Any:
    """Return the value of an input. Terragrunt passes lists and objects as JSON."""
    if text.startswith(("[", "{")):
        with suppress(ValueError, RecursionError):
            return json.loads(text)
    return text
