"""The course of a review: its questions, or the decisions that were given beforehand."""

import os
import sys
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path

import typer

from recorder.commands.review.changes import Change
from recorder.commands.review.decisions import Review
from recorder.commands.review.formatting import change_lines, rejection_lines
from recorder.commands.review.git import Index, ReviewError
from recorder.commands.review.pairs import group_by_recording
from sluiceway.commands.output import wants_colours
from sluiceway.job_log.escapes import make_encodable
from sluiceway.model.text import format_count, make_visible

_ALL = "all"
_HELP = """\
  a    accept: a recording is staged, with its snapshot, once all its changes are accepted
  r    reject: put back every recording that holds this change; they are named first
  s    skip: decide later
  f    full: show this change with nothing cut
  all  accept this change and all that come after it
  q    quit: what is decided stays decided"""


def run(
    home: Path, accept: Sequence[str], reject: Sequence[str], *, listing: bool, full: bool
) -> int:
    """Review the recordings in ``home``, and return the exit code: 1 if changes are listed or a recording is broken."""
    review = Review(Index(home.resolve()))
    if unknown := {*accept, *reject} - {_ALL, *(change.id for change in review.changes)}:
        raise ReviewError(f"there is no change {min(unknown)}; --list shows those there are")
    _say(_opening(review))
    if staged := group_by_recording(review.index.staged()):
        _say(f"Staged, and so taken as accepted: {format_count(len(staged), 'recording')}.")
        _say("To review what is staged, unstage it: git reset -- recordings scenarios")
    if listing:
        for at, change in enumerate(changes := review.open, 1):
            _say(*change_lines(change, f"{at}/{len(changes)}", full=full))
    elif review.waiting:
        try:
            if accept or reject:
                _decide(review, accept, reject)
            else:
                _ask_each(review, full)
        finally:
            _sum_up(review)
    return int(any(listing or pair.problem for pair in review.waiting))


def _opening(review: Review) -> str:
    if not review.waiting:
        return "Nothing to review: recordings and snapshots are as git has them."
    broken = sum(bool(pair.problem) for pair in review.waiting)
    altered = sum(pair.before != pair.after and not pair.problem for pair in review.waiting)
    return (
        f"{format_count(len(review.open), 'change')} to review in {format_count(len(review.waiting), 'recording')}; "
        f"{format_count(altered, 'snapshot')} would change{f', and {broken} could not be replayed' if broken else ''}."
    )


def _decide(review: Review, accept: Sequence[str], reject: Sequence[str]) -> None:
    """Decide the changes that are named first, so that ``all`` means all the others."""
    _reject(review, [change for change in review.changes if change.id in reject], ask=False)
    review.accept(change for change in review.changes if change.id in accept or _ALL in accept)
    if _ALL in reject:
        _reject(review, review.open, ask=False)


def _ask_each(review: Review, full: bool) -> None:
    changes = review.open
    with suppress(EOFError):
        for at, change in enumerate(changes):
            if review.is_open(change):
                _ask(review, changes[at:], f"{at + 1}/{len(changes)}", full)


def _ask(review: Review, changes: Sequence[Change], count: str, full: bool) -> None:
    """Ask about the first of ``changes`` until it is decided or skipped. Quitting raises ``EOFError``."""
    change = changes[0]
    _say(*change_lines(change, count, full=full), "")
    while review.is_open(change):
        match _answer(
            f"{'[a]ccept, ' if change.is_acceptable else ''}[r]eject, [s]kip, [f]ull, [all], [q]uit, [?]:"
        ):
            case "a" | "accept" | "y" if change.is_acceptable:
                review.accept([change])
                return
            case "all":
                review.accept(changes)
                return
            case "r" | "reject":
                _reject(review, [change], ask=True)
            case "s" | "skip":
                return
            case "f" | "full":
                _say(*change_lines(change, count, full=True), "")
            case "q" | "quit":
                raise EOFError
            case _:
                _say(_HELP)


def _reject(review: Review, changes: Collection[Change], *, ask: bool) -> None:
    held = sorted(
        {pair for change in changes for pair in change.places}, key=lambda pair: pair.name
    )
    if held:
        _say(*rejection_lines(review, set(changes), held))
        if not ask or _answer("Put them back? [y/N]:") in ("y", "yes"):
            review.reject(held)


def _sum_up(review: Review) -> None:
    _say("", f"{format_count(len(review.staged), 'recording')} staged, {review.put_back} put back.")
    if sources := review.unstaged_sources():
        _say(
            "These files belong in the same commit, and are not staged:",
            *(f"  {make_visible(it)}" for it in sources),
        )
    if review.put_back:
        _say(f"A copy of what was rejected is in {make_visible(str(review.rejected_copies))}")
    for pair in review.waiting:
        if pair.problem:
            _say(
                make_visible(
                    f"{pair.name} does not replay: mend the adapter, record it anew, or reject it."
                )
            )
    if review.waiting:
        _say(
            f"Left for the next review: {format_count(len(review.open), 'change')} "
            f"in {format_count(len(review.waiting), 'recording')}. Without questions: --list, --accept ID, --reject ID."
        )


def _answer(question: str) -> str:
    _say(typer.style(f"{question} ", bold=True), newline=False)
    answer = input().strip().lower()
    if not sys.stdin.isatty():
        _say(make_visible(answer))
    return answer


def _say(*lines: str, newline: bool = True) -> None:
    typer.echo(
        make_encodable("\n".join(lines), sys.stdout.encoding),
        nl=newline,
        color=wants_colours(sys.stdout, os.environ),
    )
