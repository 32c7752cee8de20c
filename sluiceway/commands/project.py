"""Opens the repo that a command works on, and finds its stacks by what a person typed."""

import os
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.config import Config
from sluiceway.config.discovery import Discovered, discover
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.git_checkout import find_checkout_top
from sluiceway.job_log.log import JobLog, Level
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count, make_visible

_LISTED = 20


class ConfigProblems(Exception):
    """The repo's ``sluiceway.yaml``, or what it names, has problems: nothing runs."""

    def __init__(self, problems: Sequence[Problem]) -> None:
        super().__init__(format_count(len(problems), "problem"))
        self.problems = tuple(problems)
        is_ours = any(problem.key or problem.file in CONFIG_NAMES for problem in problems)
        self.where = (
            "what sluiceway.yaml says" if is_ours else "the files of stacks that were found"
        )


@dataclass(frozen=True, slots=True)
class Project:
    """A repo whose ``sluiceway.yaml`` has no problem. ``repository`` is its ``owner/name``, or empty."""

    root: Path
    repository: str
    config: Config
    stacks: tuple[Stack, ...]
    warnings: tuple[Problem, ...]
    replay: "Replay | None"
    """What answers in the place of the tools, with ``--replay``."""
    remarks: tuple[Problem, ...] = ()
    ignored: tuple[str, ...] = ()

    def chosen(self, names: Sequence[str]) -> tuple[Stack, ...]:
        """Return the stacks with these ids, all where none is named; an unknown one raises :class:`UsageProblem`.

        Who names a stack that was found asks for it, as an entry does.
        """
        known = {stack.id: stack for stack in self.stacks}
        names = [self.id_of(name) for name in names]
        for name in names:
            if name not in known:
                raise UsageProblem(self._unknown(name))
        return (
            tuple(replace(known[name], origin="entry") for name in dict.fromkeys(names))
            if names
            else self.stacks
        )

    def id_of(self, name: str) -> str:
        """Return the id that is meant by ``name``: itself, else without the ``./`` and ``/`` that a shell adds."""
        path, colon, second = name.rpartition(":")
        spellings = (name, _as_path(name), f"{_as_path(path)}{colon}{second}")
        ids = {stack.id for stack in self.stacks}
        return next((one for one in spellings if one in ids or one in self.ignored), name)

    def _unknown(self, name: str) -> str:
        from difflib import get_close_matches  # noqa: PLC0415 - only for a slip

        said = f"there is no stack {make_visible(name)}"
        ids = [stack.id for stack in self.stacks]
        if name in self.ignored:
            return f"stack {make_visible(name)} is left out by `ignore` in {self.config.file}: take it out of there first"  # noqa: E501
        if not ids:
            return f"{said}. {self.why_no_stacks()}"
        if near := get_close_matches(name, ids, n=3, cutoff=0.5):
            return f"{said}; did you mean {' or '.join(map(make_visible, near))}?"
        more = (
            ""
            if len(ids) <= _LISTED
            else f" and {len(ids) - _LISTED} more (`sluiceway stacks` lists them)"
        )
        return f"{said}; there are: {', '.join(map(make_visible, ids[:_LISTED]))}{more}"

    def why_no_stacks(self) -> str:
        """Return a sentence that says why there are no stacks."""
        if self.config.file is None and self.remarks:
            first = self.remarks[0]
            return f"No stacks: there is no sluiceway.yaml, and {make_visible(first.file)} {make_visible(first.problem)}."  # noqa: E501
        if self.config.file is None:
            root = self.root.absolute()
            above = _above(root)
            way = (
                f"there is one in {above}: name that with --root"
                if above
                else "`sluiceway init` writes one"
            )
            return f"No stacks: there is no sluiceway.yaml in {root}; {way}."
        ignored = "all that it declares are ignored" if self.config.entries else "it declares none"
        if self.ignored and not self.config.entries:
            ignored = "all that were found are ignored"
        return f"No stacks in {self.config.file}: {ignored}."


def _as_path(typed: str) -> str:
    return typed and str(PurePosixPath(typed))


def _above(root: Path) -> Path | None:
    """Return the next directory above ``root`` that has a ``sluiceway.yaml``, in the same checkout."""
    top = find_checkout_top(root)
    places = [place for place in root.resolve().parents if top and place.is_relative_to(top)]
    return next(
        (place for place in places if any((place / name).is_file() for name in CONFIG_NAMES)), None
    )


def open_project(args: Arguments, command: str = "", names: Sequence[str] = ()) -> Project:
    """Return the project that ``args`` name; ``command`` is the step that is looked for in a recording.

    A command that works on the stacks ``names`` alone may get a project without those that are found.
    Raises :class:`Problems` with all that is wrong with it, and :class:`UsageProblem` for a wrong ``--replay``.
    """
    replay = None if args.replay is None else _open_replay(args, args.replay, command)
    given = (
        args.environ.get("GITHUB_REPOSITORY", "") if args.repository is None else args.repository
    )
    root, name = (replay.root, replay.repository) if replay else (args.root or Path(), given)
    found = discover(root, wanted=names)
    if not isinstance(found, Discovered):
        raise ConfigProblems(found)
    config, warnings = found.config, found.warnings
    if config.file is None and found.stacks and replay is None and (above := _above(root)):
        said = f"is not here, and the one in {above} is not read: if it is for these stacks, name that with --root"
        warnings += (Problem(CONFIG_NAMES[0], 0, "", said),)
    return Project(
        root,
        name or config.repository,
        config,
        found.stacks,
        warnings,
        replay,
        found.remarks,
        found.ignored,
    )


def _open_replay(args: Arguments, recording: str, command: str) -> "Replay":
    if args.root is not None or args.repository is not None:
        raise UsageProblem(
            "--replay brings its own files and repository: leave out --root and --repository"
        )
    from sluiceway.recordings import RecordingError, Replay  # noqa: PLC0415 - only a replay needs them

    try:
        return Replay.open(recording, action=command, timed=args.in_demo)
    except RecordingError as error:
        raise UsageProblem(f"--replay: {make_visible(str(error))}") from None


def annotate_problems(
    log: JobLog, args: Arguments, level: Level, problems: Iterable[Problem]
) -> None:
    """Write each problem so that GitHub Actions shows it at its line, or elsewhere so that an editor links it."""
    for problem in problems:
        key = f"{problem.key}: " if problem.key else ""
        log.annotate(
            level,
            f"{key}{problem.problem}",
            _workspace_path(args, problem.file),
            problem.line or None,
        )


def _workspace_path(args: Arguments, file: str) -> str:
    """Return ``file`` of the root as GitHub knows it: from the top of the checkout. One elsewhere stays as it is."""
    top = args.environ.get("GITHUB_WORKSPACE")
    if not args.github or not top:
        return file
    place = (args.root or Path()).absolute() / file
    known = Path(os.path.relpath(os.path.realpath(place), os.path.realpath(top))).as_posix()
    return file if known.startswith("../") else known


if TYPE_CHECKING:
    from sluiceway.recordings import Replay
