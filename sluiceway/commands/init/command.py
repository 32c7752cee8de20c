"""``sluiceway init``: a workflow and a first ``sluiceway.yaml``. Writes two files, and commits nothing."""

import json
import os
import re
import shlex
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from importlib.resources import files
from pathlib import Path

import yaml

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.init.config_text import config_text
from sluiceway.commands.init.proposals import Proposed, proposed
from sluiceway.commands.output import Output, write_whole
from sluiceway.config.file import NAMES
from sluiceway.config.keys import REPOSITORY
from sluiceway.git_checkout import default_branch, origin_name, top_of
from sluiceway.model.text import number, visible

WORKFLOW = ".github/workflows/sluiceway.yml"
ACTION = "your-org/sluiceway@main"
"""What stands in the template for the repository that holds the action."""
BRANCH = "main"
"""What stands in the template for the default branch."""

_ACTION = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]*/[A-Za-z0-9._-]+@[A-Za-z0-9._/-]+")
_PLAIN_BRANCH = re.compile(r"[A-Za-z][A-Za-z0-9._/-]*")
_PATTERN = re.compile(r"[!+?*\[\]\\]")
"""What a filter of branches doesn't take as it is."""


def run(args: Arguments, output: Output, *, force: bool, action: str | None) -> int:
    """Write both files, or none: one that is there and no ``force`` raise :class:`UsageProblem`."""
    root = args.root or Path()
    if action is not None and not _ACTION.fullmatch(action):
        raise UsageProblem(f"--action {visible(action)}: it takes OWNER/NAME@REF")
    if not root.is_dir():
        raise UsageProblem(f"--root {visible(str(root))}: there is no such directory")
    top = top_of(root)
    workflow = Target(top or root, WORKFLOW)
    found = [target for target in (workflow, *(Target(root, name) for name in NAMES)) if target.exists]
    if found and not force:
        shown = " and ".join(target.shown for target in found)
        is_there, it = ("is there", "it") if len(found) == 1 else ("are there", "them")
        raise UsageProblem(f"{shown} {is_there} already: move {it} away, or write over {it} with --force")
    there = [target.name for target in found]
    if there[-len(NAMES) :] == [*NAMES]:
        raise UsageProblem(f"{' and '.join(NAMES)} are both there: keep one of the two")
    branch = default_branch(top) if top else None
    below = root.resolve().relative_to(top).as_posix() if top else "."
    origin = origin_name(top) if top else ""
    repository = origin if re.fullmatch(REPOSITORY, origin) else ""
    proposals = proposed(root)
    config = Target(root, next((name for name in NAMES if name in there), NAMES[0]))
    _write(
        {config: config_text(proposals, repository), workflow: workflow_text(action, branch or BRANCH, below)},
    )
    _say_what_was_written(output, [config, workflow], proposals, repository)
    _say_dashboard_steps(output, workflow.shown, root, named=action is not None, branch=branch)
    return Exit.DONE


@dataclass(frozen=True, slots=True)
class Target:
    """A file to be written: ``name`` below ``base``, which it must not lead out of."""

    base: Path
    name: str

    @property
    def path(self) -> Path:
        """Where it is."""
        return self.base / self.name

    @property
    def shown(self) -> str:
        """Where it is, from here."""
        return visible(os.path.relpath(self.path))

    @property
    def exists(self) -> bool:
        """Whether something is there, be it a link to nowhere."""
        return os.path.lexists(self.path)


def workflow_text(action: str | None = None, branch: str = BRANCH, root: str = ".") -> str:
    """Return the workflow; ``branch`` is the one whose pushes it scans, ``root`` where ``sluiceway.yaml`` is."""
    text = files("sluiceway.commands.init").joinpath("workflow.yml").read_text(encoding="utf-8")
    text = text.replace(f"branches: [{BRANCH}]", f"branches: [{_branch(branch)}]")
    if root != ".":
        # What a directory is called must not be an expression that GitHub fills in.
        quoted = json.dumps(root, ensure_ascii=False).replace("${{", "${{ '${{' }}")
        given = f"with:\n          root: {quoted}\n"
        text = text.replace(f"- uses: {ACTION}\n", f"- uses: {ACTION}\n        {given}")
    return text if action is None else text.replace(ACTION, action)


def _branch(name: str) -> str:
    """Return a branch as a filter of branches has it: a pattern that means no more than this name, in YAML."""
    if _PLAIN_BRANCH.fullmatch(name) and yaml.safe_load(name) == name:
        return name
    return json.dumps(_PATTERN.sub(r"\\\g<0>", name), ensure_ascii=False)


def _write(texts: Mapping[Target, str]) -> None:
    """Write all of ``texts`` or none; what was there before stands again where one of them can't be written."""
    before: dict[Path, bytes | None] = {}
    for target in texts:
        _check_place(target)
    for target, text in texts.items():
        path = target.path
        try:
            before[path] = path.read_bytes() if path.exists() else None
            write_whole(path, text.encode())
        except OSError as error:
            _undo(before)
            raise _unwritten(path, error) from None


def _check_place(target: Target) -> None:
    path = target.path
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise _unwritten(path, error) from None
    inside = Path(os.path.realpath(path)).is_relative_to(os.path.realpath(target.base))
    if (path.is_symlink() and not path.exists()) or not inside:
        raise UsageProblem(f"{visible(str(path))} is a link that leads nowhere, or out of the repo: remove it")
    if path.exists() and not path.is_file():
        raise UsageProblem(f"{visible(str(path))} is no file: move it away")


def _undo(before: Mapping[Path, bytes | None]) -> None:
    for path, content in before.items():
        with suppress(OSError):
            if content is None:
                path.unlink(missing_ok=True)
            elif path.read_bytes() != content:
                write_whole(path, content)


def _unwritten(path: Path, error: OSError) -> UsageProblem:
    return UsageProblem(f"{visible(str(path))} can't be written: {error.strerror}; nothing was written")


def _root_option(root: Path) -> str:
    way = os.path.relpath(root)
    return "" if way == "." else f" --root {shlex.quote(visible(way))}"


def _say_what_was_written(output: Output, targets: Sequence[Target], proposals: Proposed, repository: str) -> None:
    for target in targets:
        output.text(f"Wrote {target.shown}\n")
    shown, at = targets[0].shown, _root_option(targets[0].base)
    count = sum(not one.left_out for _tool, one in proposals)
    left_out = f"; {shown} says what was left out, and why" if count < len(proposals) else ""
    output.text(f"\n{number(count, 'stack')} found{left_out}.\n")
    first = "look through" if count else "declare your stacks in"
    output.text(f"Next: {first} {shown}, then run `sluiceway preview{at}`. It changes nothing.\n")
    if not repository and any(one.options.get("prune") for _tool, one in proposals if not one.left_out):
        output.text(f"Before you deploy, set `repository: OWNER/NAME` in {shown}: prune tells repos apart by it.\n")


def _say_dashboard_steps(output: Output, workflow: str, root: Path, *, named: bool, branch: str | None) -> None:
    unsure = f"Which branch is the default one can't be told here: if it isn't {BRANCH}, put its name in {workflow}."
    at = _root_option(root)
    output.text("\nFor the dashboard on GitHub:\n")
    steps = [
        *([] if named else [f"In {workflow}, put the repository that holds Sluiceway's action in place of {ACTION}."]),
        *([] if branch else [unsure]),
        f"Give the job in {workflow} its tools and their credentials.",
        f"Run `sluiceway check{at}`, and commit both files. The first run makes the dashboard issue.",
    ]
    output.text("".join(f"  {number}. {step}\n" for number, step in enumerate(steps, 1)))
