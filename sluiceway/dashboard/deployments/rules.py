"""Decides whether a stack may be deployed, and by whom.

A job's checkout can be of any age, since old runs can be re-run. So the rules that allow a deploy
are read from ``sluiceway.yaml`` on the default branch, and the ticker's role from GitHub.
"""

import posixpath
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cache

from sluiceway.config import Config
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.config.model import Entry, Tickers
from sluiceway.config.reading import read_other_version
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import AccountKind, Role
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.text import make_visible


@dataclass(frozen=True, slots=True)
class Rules:
    """The rules for the stacks of a checkout."""

    deploys: bool
    read_only: bool
    tickers: dict[str, Tickers]
    """Who may deploy each stack. Stacks that have been removed or ignored since are missing."""
    outdated: frozenset[str] = frozenset()
    """Stacks with a changed ``environment`` or ``dependsOn``. Only a newer run can obey those."""

    def check_stack(self, stack: str) -> str | None:
        """Return why nobody may deploy the stack, or None."""
        if stack not in self.tickers:
            return f"There is no stack {make_visible(stack)} any more."
        if not self.deploys:
            return "Deploys are turned off (`deploys: false`)."
        if self.read_only:
            return "The dashboard is read-only (`dashboard.readOnly`)."
        return None


class TickerCheck:
    """Checks users against the rules, and asks GitHub for each user's role only once."""

    def __init__(self, step: Step, rules: Rules) -> None:
        self._rules = rules
        self._get_permission = cache(step.github.get_permission)

    def check(self, login: str, stack: str) -> str | None:
        """Return why the account may not deploy the stack now, or None."""
        permission = self._get_permission(login)
        if permission is None:
            return f"There is no account {login} any more."
        if permission.user.kind is not AccountKind.PERSON:
            return f"{login} is not a user; only users can approve."
        if permission.role < Role.WRITE:
            return f"{login} has no write access to this repository."

        tickers = self._rules.tickers[stack]
        if isinstance(tickers, str):
            if permission.role < Role[tickers.upper()]:
                return f"{login} lacks the role `{tickers}`, which `tickers` requires."
        elif login.lower() not in {name.lower() for name in tickers}:
            return f"{login} is not among the `tickers` of this stack."
        return None


def get_checkout_rules(step: Step) -> Rules:
    """Return the rules of the job's checkout. They can refuse a deploy, but never allow one."""
    tickers = {stack: step.get_tickers(stack) for stack in step.stacks}
    return Rules(step.config.deploys, step.config.dashboard.read_only, tickers)


def read_current_rules(step: Step) -> Rules:
    """Read the rules from the default branch. Raises ``DashboardError`` if that is not possible."""
    checkout_file = step.config.file
    # The checkout's own file name comes first, which usually saves a request.
    for name in sorted(CONFIG_NAMES, key=lambda name: name != checkout_file):
        content = step.github.read_file(posixpath.join(step.directory, name))
        if content is None:
            continue
        if name == checkout_file and content == (step.context.project.root / name).read_bytes():
            return get_checkout_rules(step)
        return _parse_rules(step, name, content)

    if checkout_file is not None and _may_have_been_removed(step, checkout_file):
        raise DashboardError(
            f"The default branch has no {checkout_file} any more, so it is not known who may "
            "deploy."
        )
    return get_checkout_rules(step)


def _may_have_been_removed(step: Step, name: str) -> bool:
    """Distinguish a file that a later commit removed from one that the job itself generated."""
    comparison = step.github.compare(step.run.sha, f"heads/{step.run.default_branch}")
    if comparison is None or comparison.files is None:
        return True
    return posixpath.join(step.directory, name) in comparison.files


def _parse_rules(step: Step, name: str, content: bytes) -> Rules:
    config = read_other_version(name, content, step.context.project.root)
    if config is None:
        raise DashboardError(
            f"{name} of the default branch has problems, so it is not known who may deploy. "
            "`sluiceway check` lists them."
        )

    entries = config.entries
    # The checkout must allow deploys too. Otherwise it draws rows without boxes, and can't compare
    # them with the ticked row.
    return Rules(
        deploys=config.deploys and step.config.deploys,
        read_only=config.dashboard.read_only or step.config.dashboard.read_only,
        tickers=_match_tickers(step, config, entries),
        outdated=_find_reconfigured_stacks(step, entries),
    )


def _match_tickers(step: Step, config: Config, entries: Sequence[Entry]) -> dict[str, Tickers]:
    """Look up the checkout's stacks in the default branch's entries, by id or else by location."""
    by_id = {entry.stack.id: entry.tickers for entry in entries}
    by_location = {(entry.stack.path, entry.stack.name): entry.tickers for entry in entries}
    removed = {entry.stack.id for entry in step.config.entries} - by_id.keys()

    tickers = {}
    for stack in step.stacks.values():
        if stack.id not in removed and not config.ignores(stack.id):
            entry_tickers = by_id.get(stack.id) or by_location.get((stack.path, stack.name))
            tickers[stack.id] = entry_tickers or config.tickers
    return tickers


def _find_reconfigured_stacks(step: Step, entries: Sequence[Entry]) -> frozenset[str]:
    """Return the stacks whose ``environment`` or ``dependsOn`` changed, and their dependents."""
    old = _get_deploy_conditions(step.config.entries)
    new = _get_deploy_conditions(entries)
    changed = {stack for stack in old.keys() | new.keys() if old.get(stack) != new.get(stack)}
    if not changed:
        return frozenset()
    return frozenset(
        stack for stack in step.stacks if changed & {stack, *step.get_dependencies(stack)}
    )


def _get_deploy_conditions(entries: Iterable[Entry]) -> dict[str, tuple[str | None, set[str]]]:
    """Return the ``environment`` and ``dependsOn`` of each entry that sets either."""
    conditions = {
        entry.stack.id: (entry.environment, set(entry.stack.depends_on)) for entry in entries
    }
    return {stack: condition for stack, condition in conditions.items() if any(condition)}
