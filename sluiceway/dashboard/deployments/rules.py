"""Who may deploy, and whether at all, as the default branch says now. A job's checkout can be any age."""

import posixpath
from collections.abc import Iterable
from dataclasses import dataclass

from pydantic import ValidationError

from sluiceway.config.document import parse
from sluiceway.config.file import CONFIG_NAMES, decode
from sluiceway.config.keys import FileKeys
from sluiceway.config.model import Entry, Tickers, build_config, build_entry
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.text import make_visible
from sluiceway.runs.dependencies import transitive_dependencies

DEPLOYS_OFF = "Deploys are turned off (`deploys: false`)."
READ_ONLY = "The dashboard is read-only (`dashboard.readOnly`)."


@dataclass(frozen=True, slots=True)
class Rules:
    """The rules for the stacks of a checkout: ``tickers`` by id, without the stacks that are gone or ignored now.

    ``outdated`` are the stacks whose ``environment`` or ``dependsOn`` has changed. Only a newer run can honour those.
    """

    deploys: bool
    read_only: bool
    tickers: dict[str, Tickers]
    outdated: frozenset[str] = frozenset()

    def why_closed(self, stack: str) -> str | None:
        """Return why nobody may deploy ``stack``, or None."""
        if stack not in self.tickers:
            return f"There is no stack {make_visible(stack)} any more."
        if not self.deploys:
            return DEPLOYS_OFF
        return READ_ONLY if self.read_only else None


def checkout_rules(step: Step) -> Rules:
    """Return the rules of the job's own checkout. They can refuse a deploy, but never suffice for one."""
    tickers = {stack: step.tickers(stack) for stack in step.stacks}
    return Rules(step.config.deploys, step.config.dashboard.read_only, tickers)


def current_rules(step: Step) -> Rules:
    """Read the rules from the default branch. Raises :class:`DashboardError` if they can't be told."""
    for name in sorted(CONFIG_NAMES, key=lambda name: name != step.config.file):
        content = step.github.file(posixpath.join(step.directory, name))
        if content is not None:
            return _rules_in(step, name, content)
    if step.config.file is not None and _may_be_removed(step, step.config.file):
        raise DashboardError(
            f"The default branch has no {step.config.file} any more: who may deploy can't be told."
        )
    return checkout_rules(step)


def _may_be_removed(step: Step, name: str) -> bool:
    """Tell a file that later commits took away from one that was never committed, but made by a step of the job."""
    comparison = step.github.compare(step.run.sha, f"heads/{step.run.default_branch}")
    return (
        comparison is None
        or comparison.files is None
        or posixpath.join(step.directory, name) in comparison.files
    )


def _rules_in(step: Step, name: str, content: bytes) -> Rules:
    if name == step.config.file and content == (step.context.project.root / name).read_bytes():
        return checkout_rules(step)
    keys = _keys(content)
    if keys is None:
        raise DashboardError(
            f"{name} of the default branch has problems: who may deploy can't be told. `sluiceway check` lists them."
        )
    config = build_config(name, keys)
    entries = [build_entry(index, entry, "", {}, keys) for index, entry in enumerate(keys.stacks)]
    by_place = {(entry.stack.path, entry.stack.name): entry.tickers for entry in entries}
    by_id = {entry.stack.id: entry.tickers for entry in entries}
    removed = {entry.stack.id for entry in step.config.entries} - by_id.keys()
    tickers = {
        stack.id: by_id.get(stack.id) or by_place.get((stack.path, stack.name)) or config.tickers
        for stack in step.stacks.values()
        if stack.id not in removed and not config.ignores(stack.id)
    }
    # A checkout with deploys turned off draws rows without boxes, and can't compare them with what was ticked.
    read_only = config.dashboard.read_only or step.config.dashboard.read_only
    old, new = _gates(step.config.entries), _gates(entries)
    changed = {stack for stack in old.keys() | new.keys() if old.get(stack) != new.get(stack)}
    known = list(step.stacks.values())
    outdated = (
        stack.id
        for stack in known
        if changed and changed & {stack.id, *transitive_dependencies(stack, known)}
    )
    return Rules(config.deploys and step.config.deploys, read_only, tickers, frozenset(outdated))


def _gates(entries: Iterable[Entry]) -> dict[str, tuple[str | None, set[str]]]:
    """Return the ``environment`` and ``dependsOn`` of each entry that has one."""
    gates = {entry.stack.id: (entry.environment, set(entry.stack.depends_on)) for entry in entries}
    return {stack: gate for stack, gate in gates.items() if any(gate)}


def _keys(content: bytes) -> FileKeys | None:
    """Return the keys of a config file; None if any is wrong. Its stacks' files are not here, and are not checked."""
    text = decode(content)
    root, findings = parse(text) if isinstance(text, str) and text else (None, [])
    try:
        return None if root is None or findings else FileKeys.model_validate(root.data)
    except ValidationError:
        return None
