"""Decides whether a stack may be deployed, and by whom.

A job's checkout can be of any age, since old runs can be re-run. So the rules that allow a deploy
are read from ``sluiceway.yaml`` on the default branch, and the ticker's role from GitHub.
"""

import posixpath
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cache

from sluiceway.config import Config
from sluiceway.config.model import Entry, Tickers
from sluiceway.config.reading import read_other_version
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import AccountKind, Role
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.stacks import Rules, Stack
from sluiceway.model.text import make_visible
from sluiceway.repo_files import CONFIG_NAMES


@dataclass(frozen=True, slots=True)
class DeployRules:
    """What one version of ``sluiceway.yaml`` allows for the stacks of the checkout."""

    deploys: bool
    read_only: bool
    redact: bool
    tickers: dict[str, Tickers]
    """Who may deploy each stack. Stacks that have been removed or ignored since are missing."""
    stack_rules: dict[str, Rules]
    """The ``hold``, ``protect`` and ``autoDeploy`` of the same stacks."""
    outdated: frozenset[str] = frozenset()
    """Stacks with a changed ``environment``, ``dependsOn``, ``protect`` or ``destroy``.

    Only a newer run can obey those.
    """

    def check_stack(self, stack: str) -> str | None:
        """Return why nobody may deploy the stack, or None."""
        if stack not in self.tickers:
            return f"There is no stack {make_visible(stack)} any more."
        if not self.deploys:
            return "Deploys are turned off (`deploys: false`)."
        if self.read_only:
            return "The dashboard is read-only (`dashboard.readOnly`)."
        if hold := self.stack_rules[stack].hold:
            return "The stack is on hold." if self.redact else f"On hold: {hold.rstrip('. ')}."
        return None

    def check_auto_deploy(self, stack: Stack) -> str | None:
        """Return why the checkout's ``autoDeploy`` must not deploy the stack, or None."""
        if refusal := self.check_stack(stack.id):
            return refusal
        rule = self.stack_rules[stack.id].auto_deploy
        if not rule or rule != stack.rules.auto_deploy:
            return "The default branch does not have this `autoDeploy` for the stack."
        return None


class TickerCheck:
    """Checks users against the rules, and asks GitHub for each user's role only once."""

    def __init__(self, step: Step, rules: DeployRules) -> None:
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


def get_checkout_rules(step: Step) -> DeployRules:
    """Return the rules of the job's checkout. They can refuse a deploy, but never allow one."""
    return DeployRules(
        deploys=step.config.deploys,
        read_only=step.config.dashboard.read_only,
        redact=step.config.dashboard.redact,
        tickers={stack: step.get_tickers(stack) for stack in step.stacks},
        stack_rules={stack.id: stack.rules for stack in step.stacks.values()},
    )


def read_current_rules(step: Step) -> DeployRules:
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


def _parse_rules(step: Step, name: str, content: bytes) -> DeployRules:
    config = read_other_version(name, content, step.context.project.root)
    if config is None:
        raise DashboardError(
            f"{name} of the default branch has problems, so it is not known who may deploy. "
            "`sluiceway check` lists them."
        )

    entries = _match_entries(step, config)
    tickers, stack_rules = {}, {}
    for stack, entry in entries.items():
        tickers[stack] = entry.tickers if entry else config.tickers
        stack_rules[stack] = entry.stack.rules if entry else config.rules
    outdated = _find_reconfigured_stacks(step, config.entries)
    outdated |= _find_changed_protections(step, stack_rules)

    # The checkout must allow deploys too. Otherwise it draws rows without boxes, and can't compare
    # them with the ticked row.
    return DeployRules(
        deploys=config.deploys and step.config.deploys,
        read_only=config.dashboard.read_only or step.config.dashboard.read_only,
        redact=config.dashboard.redact or step.config.dashboard.redact,
        tickers=tickers,
        stack_rules=stack_rules,
        outdated=outdated,
    )


def _match_entries(step: Step, config: Config) -> dict[str, Entry | None]:
    """Look up the checkout's stacks in the default branch's entries, by id or else by location.

    A stack that was found has None. One that has been removed or ignored is missing.
    """
    by_location = {(entry.stack.path, entry.stack.name): entry for entry in config.entries}
    entries = {}
    for stack in step.stacks.values():
        entry = config.entry(stack.id)
        is_removed = entry is None and step.config.entry(stack.id) is not None
        if not is_removed and not config.ignores(stack.id):
            entries[stack.id] = entry or by_location.get((stack.path, stack.name))
    return entries


def _find_changed_protections(step: Step, stack_rules: dict[str, Rules]) -> frozenset[str]:
    """Return the stacks whose ``protect`` or ``unprotect`` differs from the checkout's."""
    changed = set()
    for stack, new in stack_rules.items():
        old = step.stacks[stack].rules
        if (set(old.protect), set(old.unprotect)) != (set(new.protect), set(new.unprotect)):
            changed.add(stack)
    return frozenset(changed)


def _find_reconfigured_stacks(step: Step, entries: Sequence[Entry]) -> frozenset[str]:
    """Return the stacks whose deploy conditions changed, and those that are deployed after them."""
    old = _get_deploy_conditions(step.config.entries)
    new = _get_deploy_conditions(entries)
    changed = {stack for stack in old.keys() | new.keys() if old.get(stack) != new.get(stack)}
    if not changed:
        return frozenset()
    return frozenset(
        stack for stack in step.stacks if changed & {stack, *step.get_dependencies(stack)}
    )


def _get_deploy_conditions(entries: Iterable[Entry]) -> dict[str, tuple[object, ...]]:
    """Return the ``environment``, ``dependsOn`` and ``destroy`` of each entry that sets any."""
    conditions = {
        entry.stack.id: (entry.environment, set(entry.stack.depends_on), entry.stack.destroy)
        for entry in entries
    }
    return {stack: condition for stack, condition in conditions.items() if any(condition)}
