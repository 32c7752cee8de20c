"""Loads an adapter's recording rules, and validates them before any tool runs."""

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

DEFAULT_RULES = RecordingRules(kubernetes=True)
"""The rules of an adapter that declares none, such as the kubectl and Helm adapters."""

_ITEM_TYPES_BY_FIELD: dict[str, tuple[type, ...]] = {
    "stand_ins": (Numbered, Fixed),
    "order": (AnyOrder,),
    "unordered_commands": (str,),
    "constants": (str,),
    "state_files": (str,),
}


def load_rules(tool: str) -> RecordingRules:
    """Return the recording rules of ``tool``. Raises ``ScenarioError`` if they are invalid."""
    adapter = find_adapter(tool)
    if not isinstance(adapter, HasRecordingRules):
        return DEFAULT_RULES

    rules = adapter.recording_rules() if callable(adapter.recording_rules) else None
    if not isinstance(rules, RecordingRules):
        raise ScenarioError(
            f"recording_rules() of {tool} must be a method that returns RecordingRules"
        )

    first_mistake = next(_validate(rules), None)
    if first_mistake:
        raise ScenarioError(f"recording_rules() of {tool}: {first_mistake}")
    return rules


def declared_variables(rules: RecordingRules, state_directory: Path) -> dict[str, str]:
    """Return the environment variables of ``rules``, with ``<state>`` filled in."""
    return {
        name: value.replace("<state>", str(state_directory))
        for name, value in rules.environment.items()
    }


def _validate(rules: RecordingRules) -> Iterator[str]:
    """Yield mistakes. Take only the first, because each check relies on the earlier ones."""
    yield from _validate_list_types(rules)
    yield from _validate_patterns(rules)
    for rule in rules.stand_ins:
        for mistake in _validate_stand_in(rule):
            yield f"the stand-in {rule.name} {mistake}"
    yield from _validate_order(rules)
    yield from _validate_process(rules)
    yield from _validate_state_files(rules)


def _validate_list_types(rules: RecordingRules) -> Iterator[str]:
    for name, item_types in _ITEM_TYPES_BY_FIELD.items():
        items = getattr(rules, name)
        is_list = isinstance(items, list | tuple)
        if not is_list or not all(isinstance(item, item_types) for item in items):
            type_names = " or ".join(item_type.__name__ for item_type in item_types)
            yield f"{name} must be a list of {type_names}"


def _validate_patterns(rules: RecordingRules) -> Iterator[str]:
    for label, pattern in _list_patterns(rules):
        try:
            # The search fails for a pattern of bytes.
            re.compile(pattern, re.MULTILINE).search("")
        except re.error as error:
            yield f"{label} is not a regular expression: {error}"
        except (TypeError, ValueError):
            yield f"{label} must be a str"


def _list_patterns(rules: RecordingRules) -> Iterator[tuple[str, str]]:
    """Yield each pattern with the label that an error message uses for it."""
    for stand_in in rules.stand_ins:
        yield f"the pattern of the stand-in {stand_in.name}", stand_in.pattern
    for index, order_rule in enumerate(rules.order):
        for name in ("command", "lines", "group", "items"):
            yield f"order[{index}].{name}", getattr(order_rule, name) or ""
    for name in ("unordered_commands", "constants"):
        for index, pattern in enumerate(getattr(rules, name)):
            yield f"{name}[{index}]", pattern


def _validate_stand_in(rule: Numbered | Fixed) -> Iterator[str]:
    if not re.fullmatch(r"[\w-]+", rule.name) or f"<{rule.name}>" in (ROOT, TMP):
        yield "needs another name: letters, digits and hyphens, and neither root nor tmp"
    if re.search(rule.pattern, ""):
        yield "has a pattern that matches the empty text"
    if type(rule.text) not in (str, type(None)):
        yield "needs a str as its text"
    if isinstance(rule, Numbered) and rule.text is not None and not _uses_number(rule.text):
        yield "needs {n} in its text, and no other field; Fixed gives every value the same text"


def _uses_number(template: str) -> bool:
    try:
        return template.format(n=1) != template.format(n=2)
    except (AttributeError, LookupError, TypeError, ValueError):
        return False


def _validate_order(rules: RecordingRules) -> Iterator[str]:
    if any(rule.stream not in (None, "stdout", "stderr") for rule in rules.order):
        yield 'the stream of AnyOrder must be "stdout" or "stderr"; leave it out for both'
    if any(rule.items and (rule.lines or rule.group) for rule in rules.order):
        yield "an AnyOrder sorts either lines or items: declare one for each"


def _validate_process(rules: RecordingRules) -> Iterator[str]:
    program = rules.program
    if program is not None and (not isinstance(program, str) or re.search(r"[/\s]", program)):
        yield "program must be a name on PATH, without a directory or arguments"

    variables = rules.environment
    if not isinstance(variables, Mapping) or not all(
        isinstance(name_or_value, str) for name_or_value in chain(variables, variables.values())
    ):
        yield "environment must be a dict of str to str"


def _validate_state_files(rules: RecordingRules) -> Iterator[str]:
    for glob in rules.state_files:
        if any("**" in part and part != "**" for part in glob.split("/")):
            yield "in state_files, ** must stand alone between slashes: **/*.state"
    for path in map(Path, rules.state_files):
        if not path.parts or path.is_absolute() or ".." in path.parts:
            yield "state_files must be globs inside the repo"
