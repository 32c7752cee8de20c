"""The docs are true: what they take from the program is as it is now, and what they name exists."""

import re
import runpy
import shlex
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, get_args

import pytest
import typer
import yaml
from jsonschema import Draft202012Validator
from typer.models import ArgumentInfo

from recorder.cli import app as recorder_app
from sluiceway.cli import app
from sluiceway.config.schema import json_schema
from sluiceway.model.reasons import Detail, Kind

ROOT = Path(__file__).parents[1]
DOCS = ROOT / "docs"
DESIGN_INDEX = DOCS / "design" / "README.md"
DESIGN_PAGES = set(DESIGN_INDEX.parent.glob("*.md")) - {DESIGN_INDEX}
FILES = [*sorted(ROOT.glob("*.md")), *sorted(DOCS.rglob("*.md")), *sorted((ROOT / "examples").rglob("*.md"))]
PROGRAMS = {
    *("pulumi", "pip", "pytest", "python", "ruff", "mypy", "lint-imports", "mkdocs"),
    *("kubectl", "helm", "helm3", "kind", "jq", "less", "./make-secrets.sh"),
    *("cat", "chmod", "echo", "export", "ln", "mkdir", "mv", "rm", "touch", "xargs"),
}
"""What docs may show someone typing, beside what this package brings."""

_FENCED = re.compile(r"^ *```(\w*)[^\n]*\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)
_LINK = re.compile(r"(?<!!)\[[^\]]*\]\(([^)\s]+)\)")
_HEADING = re.compile(r"^#{1,6} (.+)$", re.MULTILINE)


def named(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


@cache
def prose(path: Path) -> str:
    return _FENCED.sub("", path.read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def generate() -> dict[str, Any]:
    return runpy.run_path(str(DOCS / "generate.py"))


@pytest.fixture(scope="module")
def pictures(generate: dict[str, Any]) -> dict[Path, str]:
    return generate["pictures"]()


@pytest.mark.slow
def test_every_generated_part_is_as_it_would_be_made_now(generate: dict[str, Any]) -> None:
    files: list[Path] = generate["files"]()
    texts = {named(path): path.read_text(encoding="utf-8") for path in files}

    stale = [name for name, text in texts.items() if generate["generated"](text) != text]

    assert sum(text.count("<!-- generated:") for text in texts.values()) > 20
    assert stale == [], "run python docs/generate.py"


@pytest.mark.slow
def test_every_picture_is_as_it_would_be_made_now_and_shown_somewhere(pictures: dict[Path, str]) -> None:
    assert set(pictures) == set((DOCS / "screens").iterdir())
    stale = [named(path) for path, svg in pictures.items() if path.read_text(encoding="utf-8") != svg]
    assert stale == [], "run python docs/generate.py"
    texts = [path.read_text(encoding="utf-8") for path in FILES]
    shown = [link for text in texts for link in re.findall(r"!\[[^\]]{40,}\]\(([^)]+)\)", text)]
    assert {Path(link).name for link in shown} == {path.name for path in pictures}


def description(svg: str) -> list[str]:
    """Return what a picture says to those who don't see it, by line."""
    found = ET.fromstring(svg).findtext("{*}desc")  # noqa: S314 - our own
    return (found or "").splitlines()


@pytest.mark.slow
def test_a_picture_holds_its_text_and_fetches_nothing(generate: dict[str, Any], pictures: dict[Path, str]) -> None:
    for path, svg in pictures.items():
        if path.stem in generate["PICTURES"]:
            assert description(svg)[0].startswith("$ sluiceway")
        assert set(re.findall(r"https?://[^\"]+", svg)) <= {
            "http://www.w3.org/2000/svg",
            "http://www.w3.org/1999/xhtml",
        }
        assert re.findall(r"@font-face|@import|url\((?!#)|href=\"(?!#)|src=|<!--|<script", svg) == []
        assert "prefers-color-scheme: dark" in svg


@pytest.mark.slow
def test_text_beside_a_picture_matches_the_row(generate: dict[str, Any], pictures: dict[Path, str]) -> None:
    said = {path.stem: description(svg) for path, svg in pictures.items() if path.stem in generate["ISSUES"]}
    whole = said.pop("issue-whole")
    for name, lines in said.items():
        row = next(line for line in lines if line.startswith("- "))
        stack, _, facts = row.removeprefix("- ").removeprefix("[ ] ").partition(": ")
        told = [fact for fact in (stack, *facts.split(", ")) if not re.fullmatch(r"full preview|.*\brun( \d+)?|", fact)]
        assert [fact for fact in told if fact not in generate["ISSUES"][name].alt] == []
    sections = {"Deploying", "Pending", "Drifted", "Preview failed", "In sync"}
    assert sections <= set(whole)
    assert {section for section in sections if section not in generate["ISSUES"]["issue-whole"].alt} == set()


def test_every_row_of_the_dashboard_has_its_picture() -> None:
    text = (DOCS / "dashboard.md").read_text(encoding="utf-8").partition("## What a row says")[2].partition("\n## ")[0]
    shown = [re.findall(r"\]\(screens/(issue-[\w-]+)\.svg\)", part) for part in text.split("\n### ")[1:]]
    drawn = {path.stem for path in (DOCS / "screens").glob("issue-*.svg")} - {"issue-whole"}

    assert sorted(shown) == [[name] for name in sorted(drawn)]


def test_every_command_has_its_part() -> None:
    text = (DOCS / "command-line.md").read_text(encoding="utf-8")
    commands = [info.name for info in app.registered_commands]

    assert commands
    assert [name for name in commands if f"<!-- generated: command {name} -->" not in text] == []


def test_every_mapping_of_the_file_has_its_table() -> None:
    text = "".join((DOCS / page).read_text(encoding="utf-8") for page in ("configuration.md", "rules.md"))
    # A variant that accepts variables has the same keys. The three small mappings are explained in prose.
    names = {name.removesuffix("WithVariables") for name in json_schema()["$defs"]}
    models = {"FileKeys", *names} - {"StackDrift", "SettingKeys", "UnitOptions"}

    assert {name for name in models if f"<!-- generated: keys {name}" not in text} == set()


def test_every_kind_and_detail_of_a_reason_is_told() -> None:
    text = (DOCS / "troubleshooting.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| `([a-z-]+)` \|", text.partition("## Details")[0], re.MULTILINE)
    headings = {word for heading in _HEADING.findall(text) for word in re.findall("`([a-z-]+)`", heading)}

    assert set(rows) - {"kind"} == set(get_args(Kind))
    assert headings == set(get_args(Detail))


def typed_commands() -> Iterator[tuple[str, str]]:
    """Give each command in a console block or in the examples of ``--help``, with its place."""
    for info in app.registered_commands:
        examples = (info.help or "").partition("Examples:\n")[2].strip().splitlines()
        yield from (("--help", part) for line in examples for part in parts(line))
    for path in FILES:
        for language, block in _FENCED.findall(path.read_text(encoding="utf-8")):
            lines = block.replace("\\\n", "").splitlines() if language == "console" else ()
            yield from ((named(path), part) for line in lines if line.startswith("$ ") for part in parts(line[2:]))


def parts(line: str) -> list[str]:
    """Return the commands of a line of a shell."""
    words = shlex.shlex(line, posix=True, punctuation_chars="|&;<>")
    words.whitespace_split, words.commenters = True, ""
    found: list[list[str]] = [[]]
    for word in words:
        if set(word) <= set("|&;"):
            found.append([])
        else:
            found[-1].append(word)
    return [shlex.join(command) for command in found if command]


def options_of(application: typer.Typer, words: list[str]) -> tuple[dict[str, bool], int] | None:
    """Return the flags of the command that ``words`` name (True where one takes a value) and how long its name is."""
    for group in application.registered_groups:
        if group.name == words[0] and group.typer_instance:
            found = options_of(group.typer_instance, words[1:])
            return (found[0], found[1] + 1) if found else None
    for info in application.registered_commands:
        name = info.name or (info.callback.__name__ if info.callback else "")
        if name == words[0] and info.callback:
            return dict(_flags(info.callback)), 1
    return None


def _flags(callback: Any) -> Iterator[tuple[str, bool]]:
    for name, annotation in callback.__annotations__.items():
        if name == "return":
            continue
        kind, info = get_args(annotation)[:2]
        if isinstance(info, ArgumentInfo):
            continue
        # typer takes the first name that is given for the default.
        written = [word for word in (info.default, *(info.param_decls or ())) if isinstance(word, str)]
        yield from ((flag, kind is not bool) for flag in written or [f"--{name.replace('_', '-')}"])


def test_every_command_that_is_shown_exists() -> None:
    shown = set(typed_commands())

    assert len([command for _file, command in shown if command.startswith("sluiceway ")]) > 10
    for file, command in sorted(shown):
        assert_exists(file, command)


def assert_exists(file: str, command: str) -> None:
    words = [word for word in shlex.split(command) if not re.fullmatch(r"[A-Z_]+=.*", word)]
    starts = {("sluiceway",): app, ("sluiceway-recorder",): recorder_app}
    start = next((start for start in starts if tuple(words[: len(start)]) == start), None)
    if start is None:
        assert words[0] in PROGRAMS, file
        return
    rest = words[len(start) :]
    found = options_of(starts[start], rest)
    assert found, f"{file}: {command}"
    flags, length = found
    given = [word.partition("=")[0] for word in rest[length:] if word.startswith("-")]
    assert set(given) <= {*flags, "--help"}, f"{file}: {command}"


def test_an_unknown_command_or_flag_is_not_found() -> None:
    assert options_of(app, ["nonsense"]) is None
    assert "--nonsense" not in (options_of(app, ["preview"]) or ({}, 0))[0]


def configurations() -> Iterator[tuple[str, Any]]:
    """Give each ``sluiceway.yaml`` that the docs show, whole or in part, with the file it stands in."""
    for path in FILES:
        for language, block in _FENCED.findall(path.read_text(encoding="utf-8")):
            if language == "yaml" and re.match("(stacks|ignore|drift|scan|dashboard):", block):
                yield named(path), yaml.safe_load(block)


@pytest.mark.slow
def test_every_configuration_that_is_shown_is_a_right_one() -> None:
    validator = Draft202012Validator(json_schema())
    shown = list(configurations())

    assert len(shown) > 10
    wrong = [(file, error) for file, tree in shown for error in validator.iter_errors(tree)]
    # Another package brings a tool of a name that the schema of this one does not know.
    assert [(file, error.message) for file, error in wrong if list(error.absolute_path)[-1:] != ["tool"]] == []


@cache
def anchors(path: Path) -> set[str]:
    """Return the anchors that GitHub gives the headings of a file."""
    plain = (re.sub(r"[`*]", "", heading).lower() for heading in _HEADING.findall(prose(path)))
    return {re.sub(r"[^\w\- ]", "", heading).replace(" ", "-") for heading in plain}


def leads_somewhere(path: Path, link: str) -> bool:
    file, _, anchor = link.partition("#")
    target = (path.parent / file).resolve() if file else path
    return target.exists() and target.is_relative_to(ROOT) and (not anchor or anchor in anchors(target))


def test_every_link_inside_leads_somewhere() -> None:
    links = [(path, link) for path in FILES for link in _LINK.findall(prose(path)) if not link.startswith("https://")]

    assert len(links) > 100
    assert [(named(path), link) for path, link in links if not leads_somewhere(path, link)] == []


def test_the_readme_links_to_every_page() -> None:
    pages = {named(path) for path in DOCS.rglob("*.md")} - {named(path) for path in DESIGN_PAGES}

    assert pages - set(_LINK.findall(prose(ROOT / "README.md"))) == set()


def test_the_design_index_links_to_every_design_page() -> None:
    assert set(_LINK.findall(prose(DESIGN_INDEX))) == {path.name for path in DESIGN_PAGES}


@pytest.mark.slow
def test_every_page_that_the_code_names_is_there() -> None:
    paths = [path for folder in ("sluiceway", "recorder", "benchmarks") for path in (ROOT / folder).rglob("*.py")]
    code = "\n".join(path.read_text(encoding="utf-8") for path in paths)
    pages = set(re.findall(r"docs/[\w/-]+\.md", code))

    assert pages
    assert pages <= {named(path) for path in FILES}
