"""Runs a review, by asking about each change or by applying ``--accept`` and ``--reject``."""

import os
import sys
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path

import typer

from recorder.commands.review.changes import Change
from recorder.commands.review.decisions import Review
from recorder.commands.review.formatting import ChangeFormatter, format_rejection
from recorder.commands.review.git import Index, ReviewError
from recorder.commands.review.pairs import group_by_recording
from sluiceway.commands.output import wants_colours
from sluiceway.job_log.escapes import make_encodable
from sluiceway.model.text import format_count, make_visible

_ALL = "all"
_HELP = """\
  a    accept: a recording is staged, with its snapshot, once all its changes are accepted
  r    reject: restore every recording that has this change, after a confirmation
  s    skip: decide later
  f    full: show this change without shortening it
  all  accept this change and all that come after it
  q    quit: keep the decisions made so far"""


def run(
    home: Path, *, accept: Sequence[str], reject: Sequence[str], list_only: bool, full: bool
) -> int:
    """Review the recordings in ``home``.

    Return the exit code, which is 1 if changes were listed or a recording does not replay.
    """
    review = Review(Index(home.resolve()))
    _check_ids(review, [*accept, *reject])
    _print_overview(review)
    if not review.pending:
        return 0

    if list_only:
        _list_changes(review, full=full)
        return 1

    try:
        if accept or reject:
            _apply_decisions(review, accept, reject)
        else:
            _ask_about_changes(review, full=full)
    finally:
        _print_summary(review)
    return 1 if any(pair.problem for pair in review.pending) else 0


def _check_ids(review: Review, change_ids: Sequence[str]) -> None:
    known_ids = {change.id for change in review.changes}
    unknown_ids = set(change_ids) - known_ids - {_ALL}
    if unknown_ids:
        raise ReviewError(f"there is no change {min(unknown_ids)}; run with --list to see the ids")


def _print_overview(review: Review) -> None:
    if review.pending:
        _print(_describe_pending(review))
    else:
        _print("Nothing to review: recordings and snapshots match git's index.")

    staged = group_by_recording(review.index.staged())
    if staged:
        _print(
            f"Already staged, and treated as accepted: {format_count(len(staged), 'recording')}."
        )
        _print("To review what is staged, unstage it: git reset -- recordings scenarios")


def _describe_pending(review: Review) -> str:
    broken = 0
    altered = 0
    for pair in review.pending:
        if pair.problem:
            broken += 1
        elif pair.old_snapshot != pair.new_snapshot:
            altered += 1

    changes = format_count(len(review.open_changes), "change")
    recordings = format_count(len(review.pending), "recording")
    snapshots = format_count(altered, "snapshot")
    sentence = f"{changes} to review in {recordings}; {snapshots} would change"
    if broken:
        sentence += f", and {broken} could not be replayed"
    return f"{sentence}."


def _list_changes(review: Review, *, full: bool) -> None:
    changes = review.open_changes
    for number, change in enumerate(changes, start=1):
        _print(*ChangeFormatter(change, full=full).format(f"{number}/{len(changes)}"))


def _apply_decisions(review: Review, accept: Sequence[str], reject: Sequence[str]) -> None:
    """Decide the changes with explicit ids first, so that ``all`` means all the others."""
    _reject(review, [change for change in review.changes if change.id in reject], confirm=False)
    review.accept(change for change in review.changes if change.id in accept or _ALL in accept)
    if _ALL in reject:
        _reject(review, review.open_changes, confirm=False)


def _ask_about_changes(review: Review, *, full: bool) -> None:
    changes = review.open_changes
    # EOFError means that the user quit, or that piped answers ran out.
    with suppress(EOFError):
        for index, change in enumerate(changes):
            # An earlier answer may have decided this change too.
            if review.is_open(change):
                position = f"{index + 1}/{len(changes)}"
                _ask_about_first(review, changes[index:], position, full=full)


def _ask_about_first(
    review: Review, remaining: Sequence[Change], position: str, *, full: bool
) -> None:
    """Ask about the first remaining change until it is decided or skipped."""
    change = remaining[0]
    question = "[r]eject, [s]kip, [f]ull, [all], [q]uit, [?]:"
    if change.is_acceptable:
        question = f"[a]ccept, {question}"

    _print(*ChangeFormatter(change, full=full).format(position), "")
    while review.is_open(change):
        match _prompt(question):
            case "a" | "accept" | "y" if change.is_acceptable:
                review.accept([change])
                return
            case "all":
                review.accept(remaining)
                return
            case "r" | "reject":
                _reject(review, [change], confirm=True)
            case "s" | "skip":
                return
            case "f" | "full":
                _print(*ChangeFormatter(change, full=True).format(position), "")
            case "q" | "quit":
                raise EOFError
            case _:
                _print(_HELP)


def _reject(review: Review, changes: Collection[Change], *, confirm: bool) -> None:
    affected = {pair for change in changes for pair in change.hunks_by_pair}
    if not affected:
        return

    pairs = sorted(affected, key=lambda pair: pair.name)
    _print(*format_rejection(review, set(changes), pairs))
    if confirm and _prompt("Restore them? [y/N]:") not in ("y", "yes"):
        return
    review.reject(pairs)


def _print_summary(review: Review) -> None:
    staged = format_count(len(review.staged), "recording")
    _print("", f"{staged} staged, {review.restored_count} restored.")

    sources = review.find_unstaged_sources()
    if sources:
        _print("These files belong in the same commit, and are not staged:")
        for path in sources:
            _print(f"  {make_visible(path)}")

    if review.restored_count:
        _print(f"Copies of the rejected files are in {make_visible(str(review.backup_directory))}")

    for pair in review.pending:
        if pair.problem:
            name = make_visible(str(pair.name))
            _print(f"{name} does not replay: fix the adapter, record it again, or reject it.")

    if review.pending:
        changes = format_count(len(review.open_changes), "change")
        recordings = format_count(len(review.pending), "recording")
        _print(
            f"Left for the next review: {changes} in {recordings}. "
            "To review without questions, use --list, --accept ID or --reject ID."
        )


def _prompt(question: str) -> str:
    _print(typer.style(f"{question} ", bold=True), newline=False)
    answer = input().strip().lower()
    # A terminal echoes the answer itself, but a pipe does not.
    if not sys.stdin.isatty():
        _print(make_visible(answer))
    return answer


def _print(*lines: str, newline: bool = True) -> None:
    text = make_encodable("\n".join(lines), sys.stdout.encoding)
    typer.echo(text, nl=newline, color=wants_colours(sys.stdout, os.environ))
