"""``sluiceway init``: writes a first ``sluiceway.yaml`` and a workflow, and lists next steps."""

import os
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.base import JobSteps
from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.init.config_text import config_text
from sluiceway.commands.init.proposals import (
    Proposals,
    has_pruning_stack,
    list_stacks,
    list_tools_in_use,
    propose_stacks,
)
from sluiceway.commands.init.sops import SOPS_STEPS, needs_sops
from sluiceway.commands.init.workflow_text import ACTION, BRANCH, job_steps, workflow_text
from sluiceway.commands.output import Output, write_atomically
from sluiceway.config.key_types import REPOSITORY
from sluiceway.git_checkout import default_branch, find_checkout_top, origin_name
from sluiceway.model.text import format_count, make_visible
from sluiceway.repo_files import CONFIG_NAMES, is_inside

WORKFLOW = ".github/workflows/sluiceway.yml"

_ACTION_REFERENCE = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]*/[A-Za-z0-9._-]+@[A-Za-z0-9._/-]+")
_PROTECT_CREDENTIALS = (
    "Protect the default branch. Under Settings > Environments, create `sluiceway-dashboard` and "
    "let only that branch deploy to it. Keep all credentials there, and none in the repository's "
    "secrets: any branch can read those. Private repositories on GitHub Free lack these "
    "protections, so there anyone who can push a branch can deploy, whatever `tickers` says."
)


@dataclass(frozen=True, slots=True)
class _Target:
    """A file to write. It must stay inside ``base``, even through links."""

    base: Path
    name: str

    @property
    def path(self) -> Path:
        return self.base / self.name

    @property
    def label(self) -> str:
        """The path for messages, relative to the current directory."""
        return make_visible(os.path.relpath(self.path))

    @property
    def exists(self) -> bool:
        """True also for a broken link."""
        return os.path.lexists(self.path)


def run(args: Arguments, output: Output, *, force: bool, action: str | None) -> int:
    """Write both files or neither. Existing files are overwritten only with ``force``."""
    root = args.root or Path()
    if action is not None and not _ACTION_REFERENCE.fullmatch(action):
        raise UsageProblem(f"--action {make_visible(action)}: expected OWNER/NAME@REF")
    if not root.is_dir():
        raise UsageProblem(f"--root {make_visible(str(root))}: there is no such directory")

    top = find_checkout_top(root)
    workflow_file = _Target(top or root, WORKFLOW)
    config_files = [_Target(root, name) for name in CONFIG_NAMES]
    if not force:
        _refuse_to_overwrite([workflow_file, *config_files])
    config_file = _choose_config_file(config_files)

    branch = default_branch(top) if top else None
    root_from_top = root.resolve().relative_to(top).as_posix() if top else "."
    origin = origin_name(top) if top else ""
    repository = origin if re.fullmatch(REPOSITORY, origin) else ""

    proposals = propose_stacks(root)
    steps = job_steps(top or root, _group_paths_by_tool(proposals, root_from_top))
    with_sops = needs_sops(list_stacks(proposals), root)
    workflow = workflow_text(action, branch or BRANCH, root_from_top, steps, with_sops=with_sops)
    _write_all(
        {
            config_file: config_text(proposals, repository, root),
            workflow_file: workflow,
        }
    )

    output.text(f"Wrote {config_file.label}\nWrote {workflow_file.label}\n\n")
    for line in _describe_stacks(config_file, proposals, repository):
        output.text(f"{line}\n")

    output.text("\nFor the dashboard on GitHub:\n")
    all_steps = [*steps.values(), SOPS_STEPS] if with_sops else list(steps.values())
    tasks = _list_dashboard_tasks(root, workflow_file, action, branch, all_steps)
    for number, task in enumerate(tasks, 1):
        output.text(f"  {number}. {task}\n")
    return Exit.DONE


def _refuse_to_overwrite(targets: list[_Target]) -> None:
    existing = [target.label for target in targets if target.exists]
    if not existing:
        return
    verb, pronoun = ("exists", "it") if len(existing) == 1 else ("exist", "them")
    raise UsageProblem(
        f"{' and '.join(existing)} already {verb}: move {pronoun} away, "
        f"or overwrite {pronoun} with --force"
    )


def _choose_config_file(candidates: list[_Target]) -> _Target:
    """Return the config file that exists, or else the one with the usual name."""
    existing = [candidate for candidate in candidates if candidate.exists]
    if len(existing) > 1:
        raise UsageProblem(f"{' and '.join(CONFIG_NAMES)} both exist: keep one of the two")
    return existing[0] if existing else candidates[0]


def _group_paths_by_tool(proposals: Proposals, root_from_top: str) -> dict[str, list[str]]:
    """Return the paths of each tool's stacks, relative to the top of the checkout."""
    paths: dict[str, list[str]] = {tool: [] for tool in list_tools_in_use(proposals)}
    for tool, proposal in list_stacks(proposals):
        paths[tool].append(Path(root_from_top, proposal.path).as_posix())
    return paths


def _write_all(contents: Mapping[_Target, str]) -> None:
    """Write all files. If one fails, restore the others."""
    for target in contents:
        _prepare_target(target)

    backups: dict[Path, bytes | None] = {}
    for target, content in contents.items():
        path = target.path
        try:
            backups[path] = path.read_bytes() if path.exists() else None
            write_atomically(path, content.encode())
        except OSError as error:
            _restore(backups)
            raise _write_problem(path, error) from None


def _prepare_target(target: _Target) -> None:
    """Create the file's directory, and reject a path that is unsafe to write."""
    path = target.path
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise _write_problem(path, error) from None

    is_broken_link = path.is_symlink() and not path.exists()
    if is_broken_link or not is_inside(path, target.base):
        raise UsageProblem(
            f"{make_visible(str(path))} is a link that is broken or points outside the repo: "
            "remove it"
        )
    if path.exists() and not path.is_file():
        raise UsageProblem(f"{make_visible(str(path))} is not a regular file: move it away")


def _restore(backups: Mapping[Path, bytes | None]) -> None:
    for path, content in backups.items():
        with suppress(OSError):
            if content is None:
                path.unlink(missing_ok=True)
            elif path.read_bytes() != content:
                write_atomically(path, content)


def _write_problem(path: Path, error: OSError) -> UsageProblem:
    return UsageProblem(
        f"{make_visible(str(path))} can't be written: {error.strerror}; nothing was written"
    )


def _describe_stacks(config_file: _Target, proposals: Proposals, repository: str) -> Iterator[str]:
    """Yield the lines that say what was found, and what to do next."""
    file = config_file.label
    count = len(list_stacks(proposals))
    if count < len(proposals):
        yield f"{format_count(count, 'stack')} found; {file} says what was left out, and why."
    else:
        yield f"{format_count(count, 'stack')} found."

    notices = [notice for _tool, proposal in proposals for notice in proposal.notices]
    yield from map(make_visible, dict.fromkeys(notices))

    task = f"look through {file}" if count else f"declare your stacks in {file}"
    preview = _format_command("preview", config_file.base)
    yield f"Next: {task}, then run `{preview}`. It changes nothing."

    if not repository and has_pruning_stack(proposals):
        yield (
            f"Before you deploy, set `repository: OWNER/NAME` in {file}: "
            "prune uses it to recognise this repo's objects."
        )


def _list_dashboard_tasks(
    root: Path,
    workflow_file: _Target,
    action: str | None,
    branch: str | None,
    steps: Iterable[JobSteps],
) -> Iterator[str]:
    file = workflow_file.label
    if not action:
        yield f"In {file}, replace {ACTION} with the repository of Sluiceway's action."
    yield (
        "If the action's repository is private, allow its use there: "
        "Settings > Actions > General > Access."
    )
    if not branch:
        yield (
            f"The default branch could not be detected. If it isn't {BRANCH}, "
            f"put its name in {file}."
        )
    yield _PROTECT_CREDENTIALS
    yield from dict.fromkeys(tool_steps.to_do for tool_steps in steps if tool_steps.to_do)
    yield (
        f"Run `{_format_command('check', root)}`, and commit both files. "
        "The first run creates the dashboard issue."
    )


def _format_command(name: str, root: Path) -> str:
    relative_root = os.path.relpath(root)
    if relative_root == ".":
        return f"sluiceway {name}"
    return f"sluiceway {name} --root {shlex.quote(make_visible(relative_root))}"
