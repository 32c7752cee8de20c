"""Opens the repo that a command works on, and looks up the stacks that the user named."""

import os
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.config import Config
from sluiceway.config.discovery import Discovered, discover
from sluiceway.git_checkout import find_checkout_top, origin_name
from sluiceway.job_log.log import JobLog, Level
from sluiceway.model.globs import glob_matches
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count, make_visible
from sluiceway.repo_files import CONFIG_NAMES

if TYPE_CHECKING:
    from sluiceway.recordings import Replay

_MAX_LISTED_IDS = 20


class ConfigProblems(Exception):
    """``sluiceway.yaml`` or the files of a stack are invalid, so nothing may run."""

    def __init__(self, problems: Sequence[Problem]) -> None:
        super().__init__(format_count(len(problems), "problem"))
        self.problems = tuple(problems)
        if any(problem.key or problem.file in CONFIG_NAMES for problem in problems):
            self.where = "sluiceway.yaml or the files that it names"
        else:
            self.where = "the files of stacks that were found"


@dataclass(frozen=True)
class Project:
    """A repo with a valid configuration."""

    root: Path
    repository: str
    """``owner/name``, or empty if it is unknown."""
    config: Config
    stacks: tuple[Stack, ...]
    warnings: tuple[Problem, ...]
    replay: "Replay | None"
    """With ``--replay``, the recording that answers instead of the tools."""
    remarks: tuple[Problem, ...] = ()
    """Minor warnings, which only ``check`` prints."""
    ignored: tuple[str, ...] = ()
    """The ids that ``ignore`` excludes."""
    ids_with_unknown_dependencies: tuple[str, ...] = ()
    """The stacks that may have further dependencies, which only their tool can find."""
    was_searched: bool = True
    """False if ``stacks`` has only those of the config file."""

    def list_all_stacks(self) -> tuple[Stack, ...]:
        """Search for the stacks that need no entry, unless that was done."""
        discovered = None if self.was_searched else discover(self.root)
        return discovered.stacks if isinstance(discovered, Discovered) else self.stacks

    @property
    def deploys_disabled_by(self) -> str:
        """The setting under which nothing is deployed by rule, or an empty string."""
        if not self.config.deploys:
            return "deploys: false"
        return "dashboard.readOnly" if self.config.dashboard.read_only else ""

    @cached_property
    def stacks_by_id(self) -> Mapping[str, Stack]:
        return {stack.id: stack for stack in self.stacks}

    def find_name(self) -> str:
        """Return the repository's name, or else that of its git remote. It may be empty."""
        if self.repository or self.replay:
            return self.repository
        top = find_checkout_top(self.root)
        return origin_name(top) if top else ""

    def select_stacks(self, names: Sequence[str]) -> tuple[Stack, ...]:
        """Return the stacks with these ids or globs, or all stacks if ``names`` is empty.

        Raises ``UsageProblem`` for a name that matches no stack.
        """
        if not names:
            return self.stacks

        selected: dict[str, Stack] = {}
        for name in names:
            stack_id = self.resolve_id(name)
            if stack_id in self.stacks_by_id:
                # A found stack that the user names must not be skipped, so it counts as declared.
                selected[stack_id] = replace(self.stacks_by_id[stack_id], origin="entry")
            elif "*" in name or "?" in name:
                for stack in self._match_glob(name):
                    selected.setdefault(stack.id, stack)
            else:
                raise UsageProblem(self._describe_unknown_stack(stack_id))
        return tuple(selected.values())

    def resolve_id(self, name: str) -> str:
        """Return the id that ``name`` means. Shell completion may have added ``./`` or ``/``."""
        path, colon, stack_name = name.rpartition(":")
        candidates = (name, _normalize_path(name), _normalize_path(path) + colon + stack_name)
        for candidate in candidates:
            if candidate in self.stacks_by_id or candidate in self.ignored:
                return candidate
        return name

    def why_no_stacks(self) -> str:
        """Return a sentence that explains why the project has no stacks."""
        if self.config.file is None:
            return self._describe_missing_config()

        if self.config.entries:
            cause = "all its stacks are ignored"
        elif self.ignored:
            cause = "all stacks that were found are ignored"
        else:
            cause = "it declares none"
        return f"No stacks in {self.config.file}: {cause}."

    def _match_glob(self, glob: str) -> list[Stack]:
        glob = _normalize_path(glob)
        matches = [stack for stack in self.stacks if glob_matches(glob, stack.id)]
        if matches:
            return matches

        problem = f"no stack matches {make_visible(glob)}"
        if any(glob_matches(f"**/{glob}", stack_id) for stack_id in self.stacks_by_id):
            raise UsageProblem(f"{problem}; did you mean {make_visible(f'**/{glob}')}?")
        raise UsageProblem(f"{problem}; `sluiceway stacks` lists their ids")

    def _describe_missing_config(self) -> str:
        if self.remarks:
            remark = self.remarks[0]
            cause = f"{make_visible(remark.file)} {make_visible(remark.problem)}"
            return f"No stacks: there is no sluiceway.yaml, and {cause}."

        root = self.root.absolute()
        if parent := _find_parent_with_config(root):
            advice = f"there is one in {parent}: pass that directory as --root"
        else:
            advice = "`sluiceway init` writes one"
        return f"No stacks: there is no sluiceway.yaml in {root}; {advice}."

    def _describe_unknown_stack(self, name: str) -> str:
        from difflib import get_close_matches  # noqa: PLC0415 - only a typo needs it

        if name in self.ignored:
            return (
                f"stack {make_visible(name)} is excluded by `ignore` in {self.config.file}: "
                "remove it from that list first"
            )

        problem = f"there is no stack {make_visible(name)}"
        ids = [stack.id for stack in self.stacks]
        if not ids:
            return f"{problem}. {self.why_no_stacks()}"
        if suggestions := get_close_matches(name, ids, n=3, cutoff=0.5):
            return f"{problem}; did you mean {' or '.join(map(make_visible, suggestions))}?"

        listed = ", ".join(map(make_visible, ids[:_MAX_LISTED_IDS]))
        if len(ids) > _MAX_LISTED_IDS:
            listed += f" and {len(ids) - _MAX_LISTED_IDS} more (`sluiceway stacks` lists them)"
        return f"{problem}; the stacks are: {listed}"


def open_project(args: Arguments, command: str = "", names: Sequence[str] = ()) -> Project:
    """Read the repo that ``args`` point to.

    ``command`` selects the step of a recording. If ``names`` are all declared in the config file,
    the project may lack the found stacks. Raises ``ConfigProblems`` for an invalid repo, and
    ``UsageProblem`` for an invalid ``--replay``.
    """
    replay = None
    root = args.root or Path()
    repository = args.repository
    if args.replay is not None:
        replay = _open_replay(args, args.replay, command)
        root = replay.root
        repository = replay.repository
    elif repository is None:
        repository = args.environ.get("GITHUB_REPOSITORY", "")

    discovered = discover(root, wanted=names)
    # A destroy has to see all living stacks, including those that only a search finds.
    if isinstance(discovered, Discovered) and _names_a_destroy(discovered, set(names)):
        discovered = discover(root)
    if not isinstance(discovered, Discovered):
        raise ConfigProblems(discovered)

    warnings = discovered.warnings
    if discovered.config.file is None and discovered.stacks and replay is None:
        warnings += _warn_of_config_in_parent(root)

    return Project(
        root=root,
        repository=repository or discovered.config.repository,
        config=discovered.config,
        stacks=discovered.stacks,
        warnings=warnings,
        replay=replay,
        remarks=discovered.remarks,
        ignored=discovered.ignored,
        ids_with_unknown_dependencies=discovered.ids_with_unknown_dependencies,
        was_searched=discovered.was_searched,
    )


def annotate_problems(
    log: JobLog, args: Arguments, level: Level, problems: Iterable[Problem]
) -> None:
    """Log each problem with its file and line, in a form that GitHub or an editor can link."""
    for problem in problems:
        message = f"{problem.key}: {problem.problem}" if problem.key else problem.problem
        log.annotate(level, message, _to_workspace_path(args, problem.file), problem.line or None)


def _names_a_destroy(discovered: Discovered, names: set[str]) -> bool:
    return any(stack.destroy and stack.id in names for stack in discovered.stacks)


def _open_replay(args: Arguments, recording: str, command: str) -> "Replay":
    if args.root is not None or args.repository is not None:
        raise UsageProblem(
            "--replay uses the recording's files and repository: leave out --root and --repository"
        )

    from sluiceway.recordings import RecordingError, Replay  # noqa: PLC0415 - only for replays

    try:
        return Replay.open(recording, action=command, timed=args.in_demo)
    except RecordingError as error:
        raise UsageProblem(f"--replay: {make_visible(str(error))}") from None


def _warn_of_config_in_parent(root: Path) -> tuple[Problem, ...]:
    parent = _find_parent_with_config(root)
    if parent is None:
        return ()
    warning = (
        f"is missing here, and the one in {parent} is not read: if it applies to these stacks, "
        "pass that directory as --root"
    )
    return (Problem(CONFIG_NAMES[0], 0, "", warning),)


def _find_parent_with_config(root: Path) -> Path | None:
    """Return the nearest parent of ``root`` in the same checkout that has a ``sluiceway.yaml``."""
    top = find_checkout_top(root)
    if top is None:
        return None
    for parent in root.resolve().parents:
        if parent.is_relative_to(top) and any((parent / name).is_file() for name in CONFIG_NAMES):
            return parent
    return None


def _normalize_path(path: str) -> str:
    return str(PurePosixPath(path)) if path else ""


def _to_workspace_path(args: Arguments, file: str) -> str:
    """In a GitHub job, make ``file`` relative to the workspace, as annotations require."""
    workspace = args.environ.get("GITHUB_WORKSPACE")
    if not args.github or not workspace:
        return file

    real_path = os.path.realpath((args.root or Path()).absolute() / file)
    relative_path = Path(os.path.relpath(real_path, os.path.realpath(workspace))).as_posix()
    is_outside = relative_path.startswith("../")
    return file if is_outside else relative_path
