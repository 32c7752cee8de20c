"""Which stacks commits touch: what the scan of a push previews, and what an old checkout may not speak for.

Where GitHub can't tell which files changed, all stacks count as touched (decisions 0109 and 0113).
"""

import os
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.base import ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.project import Project
from sluiceway.config.file import NAMES
from sluiceway.dashboard.body import Board, OpenReason, missing
from sluiceway.dashboard.step import Step
from sluiceway.model.globs import glob_matches
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import visible

SUPERSEDED = "A later commit, which touches this stack, was scanned while this run was at work"


@dataclass(frozen=True, slots=True)
class Scope:
    """The stacks to preview, and ``why`` in a sentence. A ``full`` scan drops the rows of all others.

    ``outdated``: a later commit was scanned already, and nothing is to be written.
    """

    stacks: tuple[str, ...]
    why: str
    full: bool = True
    outdated: bool = False


def scan_scope(step: Step, board: Board) -> Scope:
    """Return what a scan has to preview.

    A push is compared with the last commit that was scanned, since GitHub may drop the run of a push that waited.
    """
    run, everything = step.run, tuple(step.stacks)
    untouched = untouched_stacks(step, board, run.sha)
    if untouched is not None and board.root is not None:
        rest, later = tuple(stack for stack in everything if stack in untouched), board.root.scan_sha[:7]
        if run.event == "push" or not rest:
            return Scope((), f"A later commit ({later}) was scanned already.", outdated=True)
        scanned = f"{len(rest)} of {len(everything)} stacks are scanned"
        return Scope(rest, f"{scanned}: a later commit ({later}) touches the others.")
    if run.event != "push":
        return Scope(everything, "All stacks are scanned.")
    if run.payload.get("forced") is True:  # what was scanned may be later than what the branch has now
        return Scope(everything, "All stacks are scanned: the branch was moved by force.")
    if board.root is None or not (board.root.scan_sha and run.sha and board.root.full_scan_at):
        return Scope(everything, "All stacks are scanned: there was no scan to compare with.")
    changed = step.github.compare(board.root.scan_sha, run.sha)
    if changed is None or changed.files is None:
        return Scope(everything, "All stacks are scanned: GitHub can't tell what changed.")
    touched, shared = _touched_by(step, changed.files)
    if shared is not None:
        return Scope(everything, f"All stacks are scanned: {visible(shared)} belongs to none alone.")
    more = {*missing(board, everything), *_unreliable(board)}.intersection(everything) - touched
    why = f"The pushed files belong to {len(touched)} of {len(everything)} stacks; {len(more)} more need a look."
    return Scope(sorted_unique(touched | more), why, full=False)


def _unreliable(board: Board) -> Iterator[str]:
    """Yield the stacks whose row is not from a good preview."""
    for row in board.rows.values():
        if row.state != "in-sync" and (row.state not in ("pending", "drift") or row.hash is None):
            yield row.stack


def is_superseded(step: Step, board: Board, stack: str, sha: str | None = None) -> bool:
    """Tell whether a commit later than ``sha``, by default the run's, was scanned and touches ``stack``."""
    untouched = untouched_stacks(step, board, step.run.sha if sha is None else sha)
    return untouched is not None and stack not in untouched


def untouched_stacks(step: Step, board: Board, sha: str) -> frozenset[str] | None:
    """Return the stacks that no commit between ``sha`` and the last scan touches; None unless ``sha`` is the older."""
    scanned = board.root.scan_sha if board.root else ""
    if not sha or scanned in ("", sha):
        return None
    if (sha, scanned) not in step.untouched:
        step.untouched[sha, scanned] = _compared(step, sha, scanned)
    return step.untouched[sha, scanned]


def _compared(step: Step, sha: str, scanned: str) -> frozenset[str] | None:
    def leads(base: str, head: str) -> bool:
        found = step.github.compare(base, head)
        return found is not None and found.ahead

    # The branch may have been moved by force. So its tip is never the older, nor is any commit on it older than one
    # that is on it no more.
    branch = f"heads/{step.run.default_branch}"
    if step.github.commit(branch) == sha or (since := step.github.compare(sha, scanned)) is None:
        return None
    if (not since.ahead and leads(scanned, sha)) or (leads(sha, branch) and not leads(scanned, branch)):
        return None
    return frozenset() if since.files is None else frozenset(step.stacks) - _touched_by(step, since.files)[0]


def unknown_row(stack: str, tool: str, why: str, advice: str = "The next scan shows it.") -> Row:
    """Return the row of a stack whose state nobody knows: it has no hash, so nothing can be approved."""
    return Row(stack, tool, "preview-failed", reason=OpenReason("preparation-failed", why, advice))


def _touched_by(step: Step, files: Iterable[str]) -> tuple[set[str], str | None]:
    return touched_stacks([step.context.project], step.directory, files)


def touched_stacks(versions: Sequence[Project], directory: str, files: Iterable[str]) -> tuple[set[str], str | None]:
    """Return the stacks that files of the repository belong to; all of them, and the file, where one is shared.

    ``versions`` are those of the project in ``directory``, the newest last. A file that no stack of any claims is
    shared, unless ``scan.unrelated`` names it or it lies outside of the project.
    """
    claims: dict[str, list[str]] = {}
    for project in versions:
        for stack in project.stacks:
            claims.setdefault(stack.id, []).extend(_globs_of(stack, project.root))
    # What nobody asked for takes no file from the others: a project at the root would leave none shared.
    asked_for = {stack.id for project in versions for stack in project.stacks if stack.origin != "unasked"}
    unrelated = versions[-1].config.scan.unrelated
    touched: set[str] = set()
    for file in sorted(os.path.relpath(file, directory or ".") for file in files):
        is_outside = file.startswith("../")
        owners = {
            stack
            for stack, globs in claims.items()
            # A glob such as ``**/*.py`` means nothing above the project's root.
            if any(glob.startswith("../") == is_outside and glob_matches(glob, file) for glob in globs)
        }
        if file in NAMES or not (owners & asked_for or is_outside or any(glob_matches(g, file) for g in unrelated)):
            return set(claims), file
        touched |= owners
    return touched, None


def _globs_of(stack: Stack, root: Path) -> list[str]:
    """Return the globs of a stack's files: its path, its inputs, what its adapter reads and what its links lead to."""
    adapter, top, own = find_adapter(stack.tool), root.resolve(), (root / stack.path).resolve()
    globs = [*stack.inputs, *([stack.env_file] if stack.env_file else [])]
    if isinstance(adapter, ReadsElsewhere):
        globs += adapter.reads(stack, root)
    for path in (stack.path, os.path.relpath(own, top)):
        # Once a push took it away, nobody can tell whether it was a file or a directory.
        globs += ["**"] if path == "." else [path, f"{path}/**"]
    for at, folders, names in os.walk(own):
        entries = (Path(at, name) for name in (*folders, *names))
        for target in (Path(os.path.realpath(entry)) for entry in entries if entry.is_symlink()):
            if not target.is_relative_to(own):
                globs.append(os.path.relpath(target, top) + ("/**" if target.is_dir() else ""))
    return globs
