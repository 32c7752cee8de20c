"""Writes what the docs take from the program: tables, screens, pictures, and the schemas in ``schema/``.

    python docs/generate.py

It fills the space between ``<!-- generated: WHAT -->`` and ``<!-- /generated -->``, where WHAT is one of:

- ``keys MODEL [PREFIX]``: the keys of one mapping of ``sluiceway.yaml``
- ``shared``, ``command NAME``: options and help from the command line
- ``fields OBJECT``: one object of the JSON output
- ``api MODULE``: a module's public names
- ``screen RECORDING COMMAND STACK [--values]``: what the command prints on that recording
- ``picture NAME FOLDER``: a link to a picture, which is drawn into ``docs/screens/``
- ``file PATH``, ``versions``: a file of the repo, and the versions in ``scenarios/versions.yaml``
- ``messages KIND``: a section of ``tests/messages/catalog.md``

``pytest -m slow`` fails if any of it is out of date.
"""

import ast
import inspect
import io
import json
import re
import sys
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import redirect_stderr
from dataclasses import dataclass
from functools import cache
from importlib import import_module
from itertools import chain, pairwise
from pathlib import Path
from types import ModuleType
from typing import Any, Literal, get_args, get_origin

from typer.models import ArgumentInfo

from sluiceway.cli import app
from sluiceway.commands import preview
from sluiceway.commands.arguments import Arguments
from sluiceway.commands.context import missing_answer_reason
from sluiceway.config.schema import json_schema
from sluiceway.reports.lines import Line
from sluiceway.reports.result_file import result_schema
from sluiceway.reports.schema import output_schema

ROOT = Path(__file__).resolve().parents[1]
sys.path[:0] = [str(ROOT / "docs"), str(ROOT)]  # the modules beside this one, and the tests'
from issues import ISSUES, pictured  # noqa: E402 - a module beside this one, whoever runs it
from pictures import PICTURES, Lines, drawn  # noqa: E402 - a module beside this one, whoever runs it

from tests.messages.catalog import format_problems, format_reasons, format_refusals  # noqa: E402 - the same
from tests.recorded import VERSIONS, minor_of, recorded  # noqa: E402 - the same

SHARED_BY = 3
"""An option that so many commands have is described once."""

_PART = re.compile(r"(<!-- generated: ([^>]+?) -->\n).*?(<!-- /generated -->)", re.DOTALL)
_SECONDS = re.compile(r"(?<=\()\d+\.\d(?= s\))")


def files() -> list[Path]:
    """Return the Markdown files that may have generated parts."""
    return [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md")), ROOT / "tests/messages/catalog.md"]


def generated(text: str) -> str:
    """Return ``text`` with every generated part as it is now."""
    return _PART.sub(lambda part: f"{part[1]}{_made(part[2].split())}{part[3]}", text)


def _made(words: list[str]) -> str:
    kinds: dict[str, Callable[..., str]] = {
        "keys": keys,
        "versions": versions,
        "shared": shared,
        "command": command,
        "screen": screen,
        "fields": fields,
        "picture": picture,
        "api": api,
        "file": file,
        "messages": lambda what: {"reasons": format_reasons, "refusals": format_refusals, "problems": format_problems}[
            what
        ](),
    }
    return kinds[words[0]](*words[1:])


def keys(model: str, prefix: str = "") -> str:
    """Return a table of the keys of one mapping of ``sluiceway.yaml``; ``FileKeys`` is the file itself."""
    schema = json_schema()
    mapping = schema if model == "FileKeys" else schema["$defs"][model]
    required = mapping.get("required", ())
    rows = [
        (f"`{prefix}{name}`", _type(key), "required" if name in required else _default(key), _meaning(key, schema))
        for name, key in mapping["properties"].items()
    ]
    return _table(("key", "type", "default", "meaning"), rows)


def _type(key: dict[str, Any]) -> str:
    if forms := key.get("oneOf") or key.get("anyOf"):
        return " or ".join(dict.fromkeys(_type(form) for form in forms))
    if "const" in key:
        return f"`{key['const']}`"
    if "enum" in key:
        return ", ".join(f"`{word}`" for word in key["enum"])
    if "minimum" in key:
        return f"{key['minimum']} to {key['maximum']}"
    if key.get("type") == "array":
        if {"$ref", "oneOf", "if", "enum"} & key["items"].keys():
            return "list"
        return f"list of {_type(key['items'])}s"
    return {"string": "string", "boolean": "boolean"}.get(key.get("type", ""), "mapping")


def _default(key: dict[str, Any]) -> str:
    default = key.get("default")
    if default is None or isinstance(default, dict):
        return "none" if default is None and "$ref" not in key else ""
    written = {"True": "true", "False": "false"}.get(str(default), str(default))
    return f"`{written}`"


def _meaning(key: dict[str, Any], schema: dict[str, Any]) -> str:
    described = key if "description" in key else schema["$defs"].get(key.get("$ref", "").rpartition("/")[2], {})
    return str(described.get("description", ""))


def fields(name: str) -> str:
    """Return a table of the fields of one object that ``--format json`` prints."""
    schema = output_schema()["$defs"][name]
    rows = [
        (f"`{key}`" + ("" if key in schema["required"] else "?"), _form(field), field["description"])
        for key, field in schema["properties"].items()
    ]
    return f"{schema['description']}\n\n{_table(('field', 'type', 'meaning'), rows)}"


def _form(field: dict[str, Any]) -> str:
    if "$ref" in field:
        name = field["$ref"].rpartition("/")[2]
        return f"[{name}](#{name.lower()})"
    if "enum" in field:
        return ", ".join(f"`{word}`" for word in field["enum"])
    if "const" in field:
        return f"`{field['const']}`"
    if field["type"] == "array":
        form = _form(field["items"])
        return f"list of {form}" if form.startswith("[") else f"list of {form}s"
    return {"integer": "number"}.get(field["type"], field["type"])


def shared() -> str:
    """Return a table of the options that several commands have."""
    return _table(("option", "meaning"), [(option.shown, option.help) for option in _shared()])


def command(name: str) -> str:
    """Return what the command line says of one command: usage, description and options."""
    text = (_commands()[name].help or "").partition("\b\nExamples:\n")[0]
    arguments = "".join(f" {parameter.shown}" for parameter in _parameters(name) if not parameter.flags)
    own = [option for option in _parameters(name) if option.flags and option not in _shared()]
    parts = [
        f"`sluiceway {name}{' [OPTIONS]' if own or _taken(name) else ''}{arguments}`",
        " ".join(text.split()),
        _table(("option", "meaning"), [(option.shown, option.help) for option in own]).strip() if own else "",
    ]
    return "\n\n".join(part for part in parts if part) + "\n"


def screen(recording: str, act: str, stack: str, *flags: str) -> str:
    """Return what ``sluiceway preview STACK`` or ``sluiceway drift STACK`` prints on a recording."""
    shown = "".join(f"{line.text}\n" for line in _printed(recording, act, stack, values="--values" in flags))
    return f"```console\n$ sluiceway {' '.join((act, stack, *flags))}\n{shown}```\n"


def versions() -> str:
    """Return a table of the versions that are recorded."""
    rows = [(tool, version, minor_of(tool, version)) for tool, listed in VERSIONS.items() for version in listed]
    return _table(
        ("tool", "version", "on Kubernetes"), [(*row, minor.replace("None", "no cluster")) for *row, minor in rows]
    )


def file(path: str) -> str:
    """Return a file of the repo as a block of code."""
    languages = {".py": "python", ".toml": "toml", ".yaml": "yaml"}
    return f"```{languages[Path(path).suffix]}\n{(ROOT / path).read_text(encoding='utf-8')}```\n"


def api(name: str) -> str:
    """Return a table of what a module makes public."""
    module = import_module(name)
    return _table(("name", "is"), [(f"`{each}`", _said_of(module, each)) for each in sorted(module.__all__)])


def _said_of(module: ModuleType, name: str) -> str:
    value = getattr(module, name)
    if inspect.isclass(value) or inspect.isfunction(value):
        return _plain((inspect.getdoc(value) or "").partition("\n\n")[0])
    if get_origin(value) is Literal:
        return "One of " + ", ".join(f"`{word}`" for word in get_args(value)) + "."
    # The text that follows an assignment is what it means.
    sources = [module, *(each for key, each in sys.modules.items() if key.startswith(f"{module.__name__}."))]
    for one, following in pairwise(each for source in sources for each in ast.parse(inspect.getsource(source)).body):
        targets = [*getattr(one, "targets", ()), getattr(one, "target", None)]
        if any(isinstance(target, ast.Name) and target.id == name for target in targets):
            meaning = getattr(following, "value", None)
            if isinstance(meaning, ast.Constant) and isinstance(meaning.value, str):
                return _plain(meaning.value)
    raise LookupError(f"nothing says what {module.__name__}.{name} is")


def _plain(text: str) -> str:
    """Return a docstring as Markdown."""
    return re.sub(r":[a-z]+:(?=`)", "", " ".join(text.split()).replace("``", "`"))


def picture(name: str, folder: str) -> str:
    """Return the link to a picture from a page from which ``docs/screens`` is ``folder``."""
    shown = ISSUES[name] if name in ISSUES else PICTURES[name]
    return f"![{shown.alt}]({folder}/{name}.svg)\n"


def pictures() -> dict[Path, str]:
    """Return the pictures of terminals and of the dashboard, by file."""
    made = {
        name: drawn(name, _printed(shown.recording, shown.act, shown.stack, values=shown.values))
        for name, shown in PICTURES.items()
    }
    made |= {name: pictured(name) for name in ISSUES}
    return {ROOT / "docs" / "screens" / f"{name}.svg": svg for name, svg in made.items()}


def _printed(recording: str, act: str, stack: str, *, values: bool = False) -> list[Line]:
    arguments = Arguments(replay=recorded(recording), quiet=True, in_demo=True, values=values)
    lines = Lines(lambda text: _SECONDS.sub("0.4", text))
    with redirect_stderr(io.StringIO()):
        preview.run(arguments, lines, [stack] if stack else [], drift=act == "drift", exit_code=False)
    text = "".join(line.text for line in lines.kept)
    if not text or missing_answer_reason().what in text or "Sluiceway itself failed" in text:
        raise LookupError(f"{recording} does not answer sluiceway {act} {stack}: record it again")
    return lines.kept


def _table(head: tuple[str, ...], rows: Sequence[tuple[str, ...]]) -> str:
    lines = [head, ("---",) * len(head), *rows]
    return "".join("| " + " | ".join(cell.replace("|", "\\|") for cell in line) + " |\n" for line in lines)


@dataclass(frozen=True)
class Parameter:
    """An option or, without ``flags``, an argument; ``shown`` is how it is written, ``help`` what it is for."""

    flags: tuple[str, ...]
    shown: str
    help: str


@cache
def _commands() -> dict[str, Any]:
    return {found.name: found for found in app.registered_commands if found.name}


@cache
def _parameters(name: str) -> tuple[Parameter, ...]:
    signature = inspect.signature(_commands()[name].callback)
    return tuple(_parameter(name, parameter) for name, parameter in signature.parameters.items())


def _parameter(name: str, parameter: inspect.Parameter) -> Parameter:
    kind, info = get_args(parameter.annotation)[:2]
    word = info.metavar or "|".join(getattr(kind, "__members__", {name: ""})).lower()
    text = str(info.help or "")
    if isinstance(info, ArgumentInfo):
        shown = word if parameter.default is inspect.Parameter.empty else f"[{word}]"
        return Parameter((), shown, text)
    # typer takes the first name that is given for the default.
    written = (*([info.default] if isinstance(info.default, str) else []), *(info.param_decls or ()))
    flags = written or (f"--{name.replace('_', '-')}",)
    alone = bool in {kind, *get_args(kind)}
    return Parameter(flags, ", ".join(f"`{flag}`" if alone else f"`{flag} {word}`" for flag in flags), text)


@cache
def _shared() -> tuple[Parameter, ...]:
    every = Counter(option for name in _commands() for option in _parameters(name) if option.flags)
    return tuple(option for option, count in every.items() if count >= SHARED_BY)


def _taken(name: str) -> list[Parameter]:
    return [option for option in _parameters(name) if option in _shared()]


def schemas() -> dict[Path, str]:
    """Return the files of ``schema/``, as ``sluiceway schema`` prints them."""
    made = {"sluiceway": json_schema(), "output": output_schema(), "result": result_schema()}
    return {
        ROOT / "schema" / f"{name}.schema.json": json.dumps(schema, indent=2, ensure_ascii=False) + "\n"
        for name, schema in made.items()
    }


def main() -> None:
    """Rewrite the files that are out of date, and print their names."""
    texts = ((path, generated(path.read_text(encoding="utf-8"))) for path in files())
    for path, new in chain(schemas().items(), pictures().items(), texts):
        if not path.exists() or path.read_text(encoding="utf-8") != new:
            path.parent.mkdir(exist_ok=True)
            path.write_text(new, encoding="utf-8")
            print(path.relative_to(ROOT))


if __name__ == "__main__":
    main()
