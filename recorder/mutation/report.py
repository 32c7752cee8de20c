"""Formats the reports of ``sluiceway-recorder mutate`` as text and as JSON."""

import ast
import os
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

from recorder.mutation.sources import Source
from recorder.mutation.trials import Trial

# How much unchanged code is printed on each side of a change.
_CONTEXT_CHARACTERS: Final = 40
_MAX_LISTED_FILES: Final = 10


def percent_caught(trials: Sequence[Trial]) -> float:
    """Return the share of caught bugs. An unreached bug counts as not caught."""
    return 100 * sum(trial.outcome == "caught" for trial in trials) / len(trials)


def format_trials(trials: Sequence[Trial], group_name: Callable[[Source], str]) -> Iterator[str]:
    """Yield each bug that was not caught, the worst files, and a table by directory."""
    uncaught = [trial for trial in _sort_trials(trials) if trial.outcome != "caught"]
    for trial in uncaught:
        bug = trial.bug
        change = _format_change(bug.old_code, bug.new_code)
        yield f"{bug.source.label}:{bug.line}: {trial.outcome}: {change}"

    counts_by_file = Counter(trial.bug.source.label for trial in uncaught)
    if len(counts_by_file) > 1:
        yield "\nFiles with the most bugs that were not caught:"
        for label, count in counts_by_file.most_common(_MAX_LISTED_FILES):
            yield f"{count:>6}  {label}"

    trials_by_group: dict[str, list[Trial]] = defaultdict(list)
    for trial in trials:
        trials_by_group[group_name(trial.bug.source)].append(trial)
    yield "\n  bugs  caught  missed  unreached  caught %"
    for group in sorted(trials_by_group):
        yield _format_table_row(group, trials_by_group[group])
    yield _format_table_row("total", trials)


def trials_to_json(trials: Sequence[Trial]) -> dict[str, Any]:
    entries = []
    for trial in _sort_trials(trials):
        bug = trial.bug
        entry = {
            "file": bug.source.label,
            "line": bug.line,
            "old": bug.old_code,
            "new": bug.new_code,
            "outcome": trial.outcome,
        }
        if trial.caught_by:
            entry["caughtBy"] = trial.caught_by
        entries.append(entry)
    return {"version": 1, "percentCaught": round(percent_caught(trials), 1), "bugs": entries}


def format_unreached(statements: Mapping[Source, Sequence[ast.stmt]]) -> Iterator[str]:
    """Yield the unreached lines of each file, starting with the file that has the most."""
    files = unreached_to_json(statements)["files"]
    for file in files:
        spans = [f"{first}-{last}" if last > first else str(first) for first, last in file["spans"]]
        yield f"{file['lines']:>6}  {file['file']}: {', '.join(spans)}"
    total = sum(file["lines"] for file in files)
    yield f"{total:>6}  lines that no replay reaches"


def unreached_to_json(statements: Mapping[Source, Sequence[ast.stmt]]) -> dict[str, Any]:
    files: list[dict[str, Any]] = []
    for source, unreached in statements.items():
        if spans := _merge_line_spans(unreached):
            line_count = sum(last - first + 1 for first, last in spans)
            files.append({"file": source.label, "lines": line_count, "spans": spans})
    files.sort(key=lambda file: (-file["lines"], file["file"]))
    return {"version": 1, "files": files}


def _format_table_row(name: str, trials: Sequence[Trial]) -> str:
    counts = Counter(trial.outcome for trial in trials)
    return (
        f"{len(trials):>6}{counts['caught']:>8}{counts['missed']:>8}{counts['unreached']:>11}"
        f"{percent_caught(trials):>10.1f}  {name}"
    )


def _merge_line_spans(statements: Iterable[ast.stmt]) -> list[tuple[int, int]]:
    """Return the first and last line of each run of adjacent statements."""
    spans: list[tuple[int, int]] = []
    for statement in statements:
        first_line = statement.lineno
        if spans and first_line <= spans[-1][1] + 1:
            first_line, _ = spans.pop()
        spans.append((first_line, statement.end_lineno or statement.lineno))
    return spans


def _sort_trials(trials: Iterable[Trial]) -> list[Trial]:
    def position(trial: Trial) -> tuple[str, int, str, str]:
        bug = trial.bug
        return bug.source.label, bug.line, bug.old_code, bug.new_code

    return sorted(trials, key=position)


def _format_change(old: str, new: str) -> str:
    """Return the old and new code, with ``…`` for what they share far from the change."""
    prefix_length = _common_prefix_length(old, new) - _CONTEXT_CHARACTERS
    if prefix_length > 0:
        old, new = f"…{old[prefix_length:]}", f"…{new[prefix_length:]}"
    suffix_length = _common_prefix_length(old[::-1], new[::-1]) - _CONTEXT_CHARACTERS
    if suffix_length > 0:
        old, new = f"{old[:-suffix_length]}…", f"{new[:-suffix_length]}…"
    return f"{old}  →  {new}"


def _common_prefix_length(first: str, second: str) -> int:
    return len(os.path.commonprefix([first, second]))  # noqa: RUF071 - these are not paths
