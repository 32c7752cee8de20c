"""The reports of ``sluiceway-recorder mutate``."""

import ast
import os
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

from recorder.mutation.sources import Source
from recorder.mutation.trials import Trial

_CONTEXT: Final = 40
"""How many characters of unchanged code are printed on each side of a change."""
_WORST_FILES: Final = 10


def percent_caught(trials: Sequence[Trial]) -> float:
    """Return the share of the bugs that were caught. An unreached bug is not."""
    return 100 * sum(trial.outcome == "caught" for trial in trials) / len(trials)


def trial_lines(trials: Sequence[Trial], group_of: Callable[[Source], str]) -> Iterator[str]:
    """Yield each bug that was not caught, the files that have most of them, and the counts by directory."""
    escaped = [trial for trial in _in_order(trials) if trial.outcome != "caught"]
    for trial in escaped:
        yield f"{trial.bug.source.label}:{trial.bug.line}: {trial.outcome}: {_change(*trial.bug.texts)}"
    by_file = Counter(trial.bug.source.label for trial in escaped)
    if len(by_file) > 1:
        yield "\nFiles with the most bugs that were not caught:"
        yield from (f"{count:>6}  {label}" for label, count in by_file.most_common(_WORST_FILES))
    groups: dict[str, list[Trial]] = defaultdict(list)
    for trial in trials:
        groups[group_of(trial.bug.source)].append(trial)
    yield "\n  bugs  caught  missed  unreached  caught %"
    for group, members in [*sorted(groups.items()), ("total", list(trials))]:
        counts = Counter(trial.outcome for trial in members)
        yield (
            f"{len(members):>6}{counts['caught']:>8}{counts['missed']:>8}{counts['unreached']:>11}"
            f"{percent_caught(members):>10.1f}  {group}"
        )


def trials_document(trials: Sequence[Trial]) -> dict[str, Any]:
    """Return every trial, for ``--format json``."""
    bugs = [
        {"file": trial.bug.source.label, "line": trial.bug.line}
        | dict(zip(("old", "new"), trial.bug.texts, strict=True))
        | {"outcome": trial.outcome}
        | ({"caughtBy": trial.caught_by} if trial.caught_by else {})
        for trial in _in_order(trials)
    ]
    return {"version": 1, "percentCaught": round(percent_caught(trials), 1), "bugs": bugs}


def unreached_lines(statements: Mapping[Source, Sequence[ast.stmt]]) -> Iterator[str]:
    """Yield the unreached lines of each file, the file with the most first."""
    files = unreached_document(statements)["files"]
    for file in files:
        spans = ", ".join(
            f"{first}-{last}" if last > first else str(first) for first, last in file["spans"]
        )
        yield f"{file['lines']:>6}  {file['file']}: {spans}"
    yield f"{sum(file['lines'] for file in files):>6}  lines that no replay reaches"


def unreached_document(statements: Mapping[Source, Sequence[ast.stmt]]) -> dict[str, Any]:
    """Return the same, for ``--format json``."""
    spans_by_file = {
        source.label: _spans(unreached) for source, unreached in statements.items() if unreached
    }
    sizes = {
        file: sum(last - first + 1 for first, last in spans)
        for file, spans in spans_by_file.items()
    }
    ordered = sorted(sizes, key=lambda file: (-sizes[file], file))
    return {
        "version": 1,
        "files": [
            {"file": file, "lines": sizes[file], "spans": spans_by_file[file]} for file in ordered
        ],
    }


def _spans(statements: Iterable[ast.stmt]) -> list[list[int]]:
    spans: list[list[int]] = []
    for statement in statements:
        last = statement.end_lineno or statement.lineno
        if spans and statement.lineno <= spans[-1][1] + 1:
            spans[-1][1] = last
        else:
            spans.append([statement.lineno, last])
    return spans


def _in_order(trials: Iterable[Trial]) -> list[Trial]:
    return sorted(
        trials, key=lambda trial: (trial.bug.source.label, trial.bug.line, trial.bug.texts)
    )


def _change(old: str, new: str) -> str:
    """Return both texts, without what they share far from the change."""
    start = max(0, len(os.path.commonprefix([old, new])) - _CONTEXT)  # noqa: RUF071 - texts, not paths
    old, new = old[start:], new[start:]
    end = max(0, len(os.path.commonprefix([old[::-1], new[::-1]])) - _CONTEXT)  # noqa: RUF071 - as above
    old, new = (
        f"{'…' * bool(start)}{text[: len(text) - end]}{'…' * bool(end)}" for text in (old, new)
    )
    return f"{old}  →  {new}"
