"""Asks an adapter for its recording rules, and checks them before any tool runs."""

import re
from collections.abc import Iterator, Mapping
from itertools import chain
from pathlib import Path

from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.recording import (
    AnyOrder,
    Fixed,
    HasRecordingRules,
    Numbered,
    RecordingRules,
)
from sluiceway.adapters.registry import find_adapter
from sluiceway.recordings.paths import ROOT, TMP

UNDECLARED = RecordingRules(kubernetes=True)
"""The rules of an adapter that declares none, as those of kubectl and Helm."""

_LISTS: dict[str, tuple[type, ...]] = {
    "stand_ins": (Numbered, Fixed),
    "order": (AnyOrder,),
    **dict.fromkeys(("unordered_commands", "constants", "state_files"), (str,)),
}


def rules_of(tool: str) -> RecordingRules:
    """Return the rules of the adapter of ``tool``; raise :class:`ScenarioError` for the first mistake in them."""
    adapter = find_adapter(tool)
    if not isinstance(adapter, HasRecordingRules):
        return UNDECLARED
    rules = adapter.recording_rules() if callable(adapter.recording_rules) else None
    if not isinstance(rules, RecordingRules):
        raise ScenarioError(
            f"recording_rules() of {tool} must be a method that returns RecordingRules"
        )
    for mistake in chain(_mistakes(rules), _start_mistakes(rules)):
        raise ScenarioError(f"recording_rules() of {tool}: {mistake}")
    return rules


def declared_variables(rules: RecordingRules, state: Path) -> dict[str, str]:
    """Return the variables that ``rules`` give a tool whose state is in the directory ``state``."""
    return {name: value.replace("<state>", str(state)) for name, value in rules.environment.items()}


def _mistakes(rules: RecordingRules) -> Iterator[str]:
    for name, kinds in _LISTS.items():
        given = getattr(rules, name)
        if not isinstance(given, list | tuple) or not all(
            isinstance(each, kinds) for each in given
        ):
            yield f"{name} must be a list of {' or '.join(kind.__name__ for kind in kinds)}"
    for place, pattern in _patterns(rules):
        try:
            re.compile(pattern, re.MULTILINE).search("")
        except re.error as error:
            yield f"{place} is not a regular expression: {error}"
        except (TypeError, ValueError):
            yield f"{place} must be a str"
    for rule in rules.stand_ins:
        yield from (f"the stand-in {rule.name} {mistake}" for mistake in _stand_in_mistakes(rule))
    if any(rule.stream not in (None, "stdout", "stderr") for rule in rules.order):
        yield 'the stream of AnyOrder must be "stdout" or "stderr"; leave it out for both'
    if any(rule.items and (rule.lines or rule.group) for rule in rules.order):
        yield "an AnyOrder sorts either lines or items: declare one for each"


def _start_mistakes(rules: RecordingRules) -> Iterator[str]:
    if rules.program is not None and (
        not isinstance(rules.program, str) or re.search(r"[/\s]", rules.program)
    ):
        yield "program must be a name on PATH, without a directory or arguments"
    variables = rules.environment
    if not isinstance(variables, Mapping) or not all(
        isinstance(it, str) for it in chain(*variables.items())
    ):
        yield "environment must be a dict of str to str"
    if any("**" in part and part != "**" for glob in rules.state_files for part in glob.split("/")):
        yield "in state_files, ** must stand alone between slashes: **/*.state"
    if any(
        not glob.parts or glob.is_absolute() or ".." in glob.parts
        for glob in map(Path, rules.state_files)
    ):
        yield "state_files must be globs inside the repo"


def _patterns(rules: RecordingRules) -> Iterator[tuple[str, str]]:
    yield from (
        (f"the pattern of the stand-in {rule.name}", rule.pattern) for rule in rules.stand_ins
    )
    for index, rule in enumerate(rules.order):
        for name in ("command", "lines", "group", "items"):
            yield f"order[{index}].{name}", getattr(rule, name) or ""
    for name in ("unordered_commands", "constants"):
        yield from (
            (f"{name}[{index}]", pattern) for index, pattern in enumerate(getattr(rules, name))
        )


def _stand_in_mistakes(rule: Numbered | Fixed) -> Iterator[str]:
    if not re.fullmatch(r"[\w-]+", rule.name) or f"<{rule.name}>" in (ROOT, TMP):
        yield "needs another name: letters, digits and hyphens, and neither root nor tmp"
    if re.search(rule.pattern, ""):
        yield "has a pattern that matches the empty text"
    if type(rule.text) not in (str, type(None)):
        yield "needs a str as its text"
    if isinstance(rule, Numbered) and rule.text is not None and not _shows_number(rule.text):
        yield "needs {n} in its text, and no other field; Fixed gives every value the same text"


def _shows_number(text: str) -> bool:
    try:
        return text.format(n=1) != text.format(n=2)
    except (AttributeError, LookupError, TypeError, ValueError):
        return False
