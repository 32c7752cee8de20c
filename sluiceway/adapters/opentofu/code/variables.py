"""The variables of a root module before the tool has run, so that a plan that fails can't print their secrets."""

import re
import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.encrypted_files import find_encrypted_files
from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted, tokens_of
from sluiceway.adapters.opentofu.code.modules import Module, names_in, settings_in
from sluiceway.job_log.masking import MaybeSecret
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack

_SECRET_NAME = re.compile(
    r"(?:passw(?:or)?d|passphrase|secret|token|(?:private|access|api|secret)_?key)(?:_wo)?$"
)
_SECRET_WORDS = ("sensitive", "passw", "passphrase", "secret", "token", "key")
_WORDS_OF_HCL = frozenset({"true", "false", "null"})


def parse_cli_args(environment: Mapping[str, str], *variables: str) -> list[tuple[str, str | None]]:
    """Return the flags that the tool adds from ``TF_CLI_ARGS*``, each with one dash and its value, if it has one.

    A text that can't be split into words is one flag without a name.
    """
    try:
        words = iter(
            [word for name in variables for word in shlex.split(environment.get(name, ""))]
        )
    except ValueError:
        return [("", None)]
    flags: list[tuple[str, str | None]] = []
    for word in words:
        name, equals, value = re.sub("^--", "-", word).partition("=")
        takes_next = name in ("-var", "-var-file", "-parallelism", "-backend-config")
        flags.append((name, value if equals else next(words, None) if takes_next else None))
    return flags


def read_assignments(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> Iterator[tuple[str, Expression]]:
    """Yield each value that a variable is given, with its name; of two for one name the later one counts."""
    for block in module.blocks("variable"):
        if block.labels and "default" in block.attributes:
            yield block.labels[0], block.attributes["default"]
    for name, value in environment.items():
        if name.startswith("TF_VAR_"):
            yield from _raw(name.removeprefix("TF_VAR_"), value)
    for flag, text in _plan_flags(stack, module.directory, environment):
        if flag == "-var-file" and text:
            yield from settings_in(Path(module.directory, text)).items()
        elif flag == "-var" and text:
            yield from _raw(*text.partition("=")[::2])


def find_encrypted_settings(
    stack: Stack, root: Path, environment: Mapping[str, str]
) -> Iterator[Reason]:
    """Yield a refusal for each var file or backend file that SOPS encrypted. The tool would take one in JSON as is."""
    directory = root / stack.path
    names = [
        text
        for flag, text in _plan_flags(stack, directory, environment)
        if flag == "-var-file" and text
    ]
    return find_encrypted_files(
        (directory / name for name in (*names, *stack.options.get("backendConfigFiles", ()))), root
    )


def _plan_flags(
    stack: Stack, directory: Path, environment: Mapping[str, str]
) -> list[tuple[str, str | None]]:
    """Return the flags of a plan in their order, with a ``-var-file`` for each file that the tool loads by itself."""
    names = names_in(directory)
    files = [name for name in names if name in ("terraform.tfvars", "terraform.tfvars.json")]
    files += [name for name in names if name.endswith((".auto.tfvars", ".auto.tfvars.json"))]
    return [
        *(("-var-file", name) for name in files),
        *parse_cli_args(environment, "TF_CLI_ARGS", "TF_CLI_ARGS_plan"),
        *(("-var-file", name) for name in stack.options.get("varFiles", ())),
    ]


def _raw(name: str, value: str) -> Iterator[tuple[str, Expression]]:
    """Yield a value from the environment both ways: the variable's type says whether it is HCL or a text."""
    if value.lstrip().startswith(("{", "[")):
        yield name, tuple(tokens_of(value))
    yield name, (Quoted(value),)


def collect_known_values(
    stack: Stack, modules: list[Module], environment: Mapping[str, str]
) -> tuple[set[str], set[str]]:
    """Return the texts that are secret, and those of all other variables. The first of ``modules`` is the root."""
    marked = {
        block.labels[0]
        for module in modules
        for block in module.blocks("variable")
        if block.labels and "true" in (block.text("sensitive"), block.text("ephemeral"))
    }
    secret, plain = set[str](), set[str]()
    for name, value in read_assignments(stack, modules[0], environment):
        if name in marked:
            secret.update(_texts(value))
        else:
            plain.update(token for token in value if isinstance(token, Quoted))
    stated = [
        pair
        for module in modules
        for body in module.bodies(*_SECRET_WORDS)
        for pair in body.all_attributes()
    ]
    for name in stack.options.get("backendConfigFiles", ()):
        stated += settings_in(modules[0].directory / name).items()
    for name, value in stated:
        secret.update(_written_secrets(name, value))
    return set(map(str, secret)), set(map(MaybeSecret, plain - secret))


def _texts(value: Expression) -> Iterator[str]:
    """Yield the keys and values of a constant."""
    return (token for token in value if isinstance(token, Quoted) or token not in _WORDS_OF_HCL)


def _written_secrets(name: str, value: Expression) -> Iterator[str]:
    """Yield texts in the code that look like secrets: which attributes a provider marks is known only after a plan."""
    if len(value) == 1 and isinstance(value[0], Quoted) and _SECRET_NAME.search(name):
        yield value[0]
    for at, token in enumerate(value):
        if isinstance(token, Quoted) and value[max(0, at - 2) : at] == ("sensitive", "("):
            yield token
