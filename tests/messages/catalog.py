"""Builds ``catalog.md``: the messages in the source, and what Sluiceway prints for the inputs in ``cases.yaml``.

It fails on a reason without a next step, and on a problem or refusal that no case brings about.
"""

import ast
import io
import os
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

import yaml

from sluiceway.cli import run

ROOT = Path(__file__).resolve().parents[2]
WORKFLOW = ".github/workflows/sluiceway.yml"
CODE = ROOT / "sluiceway"
CASES = Path(__file__).with_name("cases.yaml")

PROBLEMS = (
    "adapters/helm/chart/check.py",
    "adapters/helm/chart/yaml_files.py",
    "adapters/helm/options.py",
    "adapters/kubectl/manifests/paths.py",
    "adapters/opentofu/code/checks.py",
    "adapters/opentofu/options.py",
    "adapters/options.py",
    "adapters/pulumi/project/discovery.py",
    "config/*.py",
    "workflows/*.py",
    "yaml_errors.py",
)
"""Globs of the modules that report problems in ``sluiceway.yaml``, the files that it names, and the workflows."""

REASONS = ("adapters", "commands", "model", "runs")
ELSEWHERE = ("commands/github_run.py", "commands/init")
"""What has no case here: it speaks of the dashboard."""

REPO = {
    "sluiceway.yaml": "stacks:\n- {path: web, tool: kubectl}\n- {path: old, tool: kubectl}\nignore: [old]\n",
    "web/a.yaml": "kind: ConfigMap\n",
    "old/a.yaml": "kind: ConfigMap\n",
}
"""Where the command lines that are refused are typed."""

_GAP = "\0"
_NAMED = re.compile(r"\0|\{[a-z_]+\}|<[a-z]+>")
_SENTENCE = re.compile(r"[a-z`]{2} [a-z`(]")
_DESCRIBING = {"re.compile", "Field"}


@dataclass(frozen=True)
class Message:
    """Words that the code can say, with gaps for what differs, and where it says them."""

    words: str
    place: str
    next_step: str = ""

    def appears_in(self, text: str) -> bool:
        """Look for the parts between the gaps in order. A regex would backtrack for minutes."""
        position = 0
        for part in _NAMED.split(self.words):
            position = text.find(part, position)
            if position < 0:
                return False
            position += len(part)
        return True


def problem_messages() -> list[Message]:
    """Return the sentences of the modules that say what is wrong with the config."""
    # A glob without a match is read as a path, so that a renamed module is an error and not a gap.
    paths = [path for glob in PROBLEMS for path in sorted(CODE.glob(glob)) or [CODE / glob]]
    return [message for path in paths for message in _sentences(path)]


def _sentences(path: Path) -> Iterator[Message]:
    tree = ast.parse(path.read_text(encoding="utf-8"))
    left_out = set(_left_out(tree))
    for node in ast.walk(tree):
        words = None if node in left_out else _words(node)
        if words is not None and words.count(" ") > 1 and _SENTENCE.search(words):
            yield Message(words, _place(path, node))


def _left_out(tree: ast.AST) -> Iterator[ast.AST]:
    """Give what is no message: docstrings, expressions, descriptions of keys, words of a parser, parts of a text."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            yield node.value
        elif isinstance(node, ast.JoinedStr):
            yield from node.values
        elif isinstance(node, ast.Dict):
            yield from filter(None, node.keys)
        elif isinstance(node, ast.Set):
            yield from node.elts
        elif isinstance(node, ast.Call) and ast.unparse(node.func) in _DESCRIBING:
            yield from ast.walk(node)


def _words(node: ast.AST | None) -> str | None:
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        return node.value
    if isinstance(node, ast.JoinedStr):
        return "".join(str(part.value) if isinstance(part, ast.Constant) else _GAP for part in node.values)
    return None


def _place(path: Path, node: Any) -> str:
    return f"{path.relative_to(ROOT).as_posix()}:{node.lineno}"


def refusals() -> list[Message]:
    """Return why a command line is refused."""
    calls = (item for item in _calls({"UsageProblem"}) if item[1].args)
    return [Message(words, _place(path, call)) for path, call in calls if (words := _words(call.args[0])) is not None]


def reasons() -> list[Message]:
    """Return why a stack fails, each with its next step. One without is an error."""
    messages = []
    for path, call in _calls({"Reason"}):
        values = dict(zip(("kind", "what", "next_step"), call.args, strict=False))
        if any(isinstance(part, ast.Starred) for part in call.args) or not call.args:
            continue
        step = values.get("next_step")
        if step is None or _words(step) == "":
            raise LookupError(f"{_place(path, call)}: this reason names no next step")
        if (words := _words(values["what"])) is not None:
            messages.append(Message(words, _place(path, call), _words(step) or ""))
    return messages


def _calls(names: set[str]) -> Iterator[tuple[Path, ast.Call]]:
    for path in sorted(path for room in REASONS for path in (CODE / room).rglob("*.py")):
        if path.relative_to(CODE).as_posix().startswith(ELSEWHERE):
            continue
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in names:
                yield path, node


def cases() -> dict[str, Any]:
    """Return the cases of ``cases.yaml``."""
    item: dict[str, Any] = yaml.safe_load(CASES.read_text(encoding="utf-8"))
    return item


def missing(messages: Iterable[Message], printed: str) -> list[str]:
    """Return the messages that ``said`` has no example of."""
    return [f"{message.place}: {message.words}" for message in messages if not message.appears_in(printed)]


def lay(files: dict[str, Any], root: Path) -> None:
    """Lay the files of a case: text, or a mapping with link, directory, pipe, hex (bytes) or repeat (text, times)."""
    for name, content in files.items():
        path = root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        match content:
            case str():
                path.write_text(content, encoding="utf-8")
            case {"link": to}:
                path.symlink_to(to)
            case {"hex": digits}:
                path.write_bytes(bytes.fromhex(digits))
            case {"repeat": parts}:
                pairs = zip(parts[::2], parts[1::2], strict=True)
                path.write_text("".join(text * times for text, times in pairs), encoding="utf-8")
            case {"pipe": True}:
                os.mkfifo(path)
            case _:
                path.mkdir()


@contextmanager
def without_github_variables() -> Iterator[None]:
    """Take out of the environment what a runner of GitHub's sets: the docs are the same wherever they are made."""
    with patch.dict(os.environ):
        for name in [name for name in os.environ if name.startswith("GITHUB_")]:
            del os.environ[name]
        yield


def typed(words: list[str], files: dict[str, Any] | None) -> str:
    """Return what ``sluiceway WORDS`` says in a repo of ``files``; None: where there is no repo."""
    printed = io.StringIO()
    with TemporaryDirectory() as directory:
        root = Path(directory, "repo")
        if files is not None:
            root.mkdir()
            lay(files, root)
        with redirect_stdout(printed), redirect_stderr(printed), without_github_variables():
            run([words[0], "--root", str(root), *words[1:]] if "--replay" not in words else words)
        return printed.getvalue().replace(f"{root}/", "").replace(str(root), ".")


def format_problems() -> str:
    """Return each case of a broken repo as it is written, and what ``check`` says of it."""
    parts = []
    for case in cases()["problems"]:
        printed = "".join(typed(["check"], case["files"]).splitlines(keepends=True)[-case.get("last", 0) :])
        files = case["files"] or {}
        shown = files.get("sluiceway.yaml", files.get(WORKFLOW))
        block = f"```text\n{shown}```\n\n" if isinstance(shown, str) else ""
        parts.append(f"{case['says']}\n\n{block}```text\n{printed}```\n")
    text = "\n".join(parts)
    return _require_examples(problem_messages(), text)


def format_refusals() -> str:
    """Return each command line that is refused, and what is said of it."""
    parts = []
    for case in cases()["refusals"]:
        words = case["typed"].split()
        values = case.get("environment", {})
        with patch.dict(os.environ, values):
            printed = typed(words, REPO | case.get("files", {}))
        before = "".join(f"{name}={value} " for name, value in values.items())
        parts.append(f"$ {before}sluiceway {case['typed']}\n{printed}")
    return f"```text\n{_require_examples(refusals(), ''.join(parts))}```\n"


def format_reasons() -> str:
    """Return each reason with its next step, with ``…`` for the parts that vary."""
    lines = {f"{message.words}. {message.next_step}".strip().replace(_GAP, "…") for message in reasons()}
    return "```text\n" + "".join(f"{line}\n" for line in sorted(lines)) + "```\n"


def _require_examples(messages: list[Message], text: str) -> str:
    unseen = cases()["unseen"]
    if uncovered := [message for message in missing(messages, text) if not any(words in message for words in unseen)]:
        raise LookupError("no example in tests/messages/cases.yaml of\n" + "\n".join(uncovered))
    return text
