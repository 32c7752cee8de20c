"""``sluiceway init``: a workflow and a first ``sluiceway.yaml``. Writes two files, and commits nothing."""

import os
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.base import JobSteps
from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.init.config_text import config_text
from sluiceway.commands.init.proposals import Proposed, proposed, tools_in_use
from sluiceway.commands.init.workflow_text import ACTION, BRANCH, job_steps, workflow_text
from sluiceway.commands.output import Output, write_atomically
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.config.keys import REPOSITORY
from sluiceway.git_checkout import default_branch, find_checkout_top, origin_name
from sluiceway.model.text import format_count, make_visible
from sluiceway.repo_files import is_inside

WORKFLOW = ".github/workflows/sluiceway.yml"

_ACTION = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]*/[A-Za-z0-9._-]+@[A-Za-z0-9._/-]+")
_PROTECT = (
    "Protect the default branch. Under Settings > Environments, create `sluiceway-dashboard` and let only that branch "
    "deploy to it. Keep all credentials there, and none in the repository's secrets: any branch can read those. "
    "A private repository on GitHub Free can't have this: there, anyone who can push a branch can deploy, whatever "
    "`tickers` says."
)


def run(args: Arguments, output: Output, *, force: bool, action: str | None) -> int:
    """Write both files, or none: one that is there and no ``force`` raise :class:`UsageProblem`."""
    root = args.root or Path()
    if action is not None and not _ACTION.fullmatch(action):
        raise UsageProblem(f"--action {make_visible(action)}: it takes OWNER/NAME@REF")
    if not root.is_dir():
        raise UsageProblem(f"--root {make_visible(str(root))}: there is no such directory")
    top = find_checkout_top(root)
    workflow = Target(top or root, WORKFLOW)
    found = [
        target
        for target in (workflow, *(Target(root, name) for name in CONFIG_NAMES))
        if target.exists
    ]
    if found and not force:
        shown = " and ".join(target.shown for target in found)
        is_there, it = ("is there", "it") if len(found) == 1 else ("are there", "them")
        raise UsageProblem(
            f"{shown} {is_there} already: move {it} away, or write over {it} with --force"
        )
    there = [target.name for target in found]
    if there[-len(CONFIG_NAMES) :] == [*CONFIG_NAMES]:
        raise UsageProblem(f"{' and '.join(CONFIG_NAMES)} are both there: keep one of the two")
    branch = default_branch(top) if top else None
    below = root.resolve().relative_to(top).as_posix() if top else "."
    origin = origin_name(top) if top else ""
    repository = origin if re.fullmatch(REPOSITORY, origin) else ""
    proposals = proposed(root)
    config = Target(root, next((name for name in CONFIG_NAMES if name in there), CONFIG_NAMES[0]))
    steps = job_steps(top or root, _paths(proposals, below))
    _write(
        {
            config: config_text(proposals, repository),
            workflow: workflow_text(action, branch or BRANCH, below, steps),
        },
    )
    _say_what_was_written(output, [config, workflow], proposals, repository)
    _say_dashboard_steps(output, root, _left_to_do(workflow.shown, action, branch, steps.values()))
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
        return make_visible(os.path.relpath(self.path))

    @property
    def exists(self) -> bool:
        """Whether something is there, be it a link to nowhere."""
        return os.path.lexists(self.path)


def _paths(proposals: Proposed, below: str) -> dict[str, list[str]]:
    """Return the paths of each tool's stacks, from the top of the checkout."""
    paths: dict[str, list[str]] = {tool: [] for tool in tools_in_use(proposals)}
    for tool, one in proposals:
        if not one.left_out:
            paths[tool].append(Path(below, one.path).as_posix())
    return paths


def _write(texts: Mapping[Target, str]) -> None:
    """Write all of ``texts`` or none; what was there before stands again where one of them can't be written."""
    before: dict[Path, bytes | None] = {}
    for target in texts:
        _check_place(target)
    for target, text in texts.items():
        path = target.path
        try:
            before[path] = path.read_bytes() if path.exists() else None
            write_atomically(path, text.encode())
        except OSError as error:
            _undo(before)
            raise _unwritten(path, error) from None


def _check_place(target: Target) -> None:
    path = target.path
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise _unwritten(path, error) from None
    if (path.is_symlink() and not path.exists()) or not is_inside(path, target.base):
        raise UsageProblem(
            f"{make_visible(str(path))} is a link that leads nowhere, or out of the repo: remove it"
        )
    if path.exists() and not path.is_file():
        raise UsageProblem(f"{make_visible(str(path))} is no file: move it away")


def _undo(before: Mapping[Path, bytes | None]) -> None:
    for path, content in before.items():
        with suppress(OSError):
            if content is None:
                path.unlink(missing_ok=True)
            elif path.read_bytes() != content:
                write_atomically(path, content)


def _unwritten(path: Path, error: OSError) -> UsageProblem:
    return UsageProblem(
        f"{make_visible(str(path))} can't be written: {error.strerror}; nothing was written"
    )


def _root_option(root: Path) -> str:
    way = os.path.relpath(root)
    return "" if way == "." else f" --root {shlex.quote(make_visible(way))}"


def _say_what_was_written(
    output: Output, targets: Sequence[Target], proposals: Proposed, repository: str
) -> None:
    for target in targets:
        output.text(f"Wrote {target.shown}\n")
    shown, at = targets[0].shown, _root_option(targets[0].base)
    count = sum(not one.left_out for _tool, one in proposals)
    left_out = f"; {shown} says what was left out, and why" if count < len(proposals) else ""
    output.text(f"\n{format_count(count, 'stack')} found{left_out}.\n")
    for notice in dict.fromkeys(
        notice for _tool, proposal in proposals for notice in proposal.notices
    ):
        output.text(f"{make_visible(notice)}\n")
    first = "look through" if count else "declare your stacks in"
    output.text(f"Next: {first} {shown}, then run `sluiceway preview{at}`. It changes nothing.\n")
    if not repository and any(
        one.options.get("prune") for _tool, one in proposals if not one.left_out
    ):
        output.text(
            f"Before you deploy, set `repository: OWNER/NAME` in {shown}: prune tells repos apart by it.\n"
        )


def _left_to_do(
    workflow: str, action: str | None, branch: str | None, steps: Iterable[JobSteps]
) -> Iterator[str]:
    if not action:
        yield f"In {workflow}, put the repository that holds Sluiceway's action in place of {ACTION}."
    yield "If the action's repository is private, allow its use there: Settings > Actions > General > Access."
    if not branch:
        yield f"Which branch is the default one can't be told here: if it isn't {BRANCH}, put its name in {workflow}."
    yield _PROTECT
    yield from dict.fromkeys(one.to_do for one in steps if one.to_do)


def _say_dashboard_steps(output: Output, root: Path, to_do: Iterable[str]) -> None:
    last = f"Run `sluiceway check{_root_option(root)}`, and commit both files. The first run makes the dashboard issue."
    output.text("\nFor the dashboard on GitHub:\n")
    output.text("".join(f"  {number}. {step}\n" for number, step in enumerate([*to_do, last], 1)))
