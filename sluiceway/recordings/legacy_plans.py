"""Replays OpenTofu and Terraform recordings from a release that ran other commands.

That release began each stack with a plan that took the state lock and did not refresh. It refreshed
only for a drift check, and ran ``show`` after every plan. Today's commands are matched to those by
their purpose, not by their arguments. If a step has no refreshing plan, its plain plan is used
instead, so the replay gives the row that was recorded.
"""

from typing import NamedTuple

from sluiceway.recordings.format import Invocation, RecordedStep

_PROGRAMS = ("tofu", "terraform")
_PLAIN_PLAN = "<plan>"
_REFRESHING_PLAN = "<plan-drift>"
_SECOND_PLAN = "<plan-again>"
_FIRST_PLAN_FLAGS = frozenset({"-refresh=false", "-lock-timeout=60s", f"-out={_PLAIN_PLAN}"})
"""Only that release used these flags together."""

_Commands = dict[int, Invocation]
"""Recorded commands by their number in the step, counted from 1."""


class _StackKey(NamedTuple):
    """What identifies the stack of a plan. A recording does not hold the stack's id."""

    program: str
    directory: str
    workspace: str | None
    var_files: list[str]


class LegacyPlans:
    """Finds the answers to today's ``init``, ``plan``, ``show``, ``state`` and ``apply``."""

    def __init__(self, step: RecordedStep) -> None:
        self._inits: _Commands = {}
        self._unassigned_groups: list[_Commands] = []
        """Each group is one stack's first plan and the commands that followed it."""
        self._groups_by_stack: dict[str, _Commands] = {}
        self.optional_numbers: set[int] = set()
        """The commands that today's adapter may not need."""

        for number, command in enumerate(step.commands, 1):
            self._index(number, command.invocation)

    def _index(self, number: int, invocation: Invocation) -> None:
        subcommand = _subcommand(invocation)
        if subcommand == "init" and "TF_WORKSPACE" not in invocation.env:
            self._inits[number] = invocation
            return

        if _FIRST_PLAN_FLAGS.issubset(invocation.argv):
            self._unassigned_groups.append({number: invocation})
        elif self._unassigned_groups and subcommand in ("plan", "show", "state", "apply"):
            self._unassigned_groups[-1][number] = invocation
        else:
            return
        if subcommand != "apply":
            self.optional_numbers.add(number)

    def find_command(self, invocation: Invocation, stack_id: str) -> int | None:
        """Return the number of the command that answers a plan or a command that follows one."""
        subcommand = _subcommand(invocation)
        if subcommand == "plan" and stack_id not in self._groups_by_stack:
            self._assign_group(invocation, stack_id)
        group = self._groups_by_stack.get(stack_id, {})

        # That release got the text for the user from a separate plan, not from `show`.
        if subcommand == "show" and "-json" not in invocation.argv:
            return next((number for number in group if _is_text_plan(group[number])), None)

        candidates = [number for number in group if group[number].argv[1] == subcommand]
        if subcommand not in ("plan", "show"):
            return candidates[0] if candidates else None

        for plan_file in _acceptable_plan_files(invocation):
            for number in candidates:
                if _plan_file(group[number]) == plan_file:
                    return number
        return None

    def find_init(self, invocation: Invocation, used_numbers: set[int]) -> int | None:
        """Return the number of a matching ``init``, an unused one if possible.

        That release ran one ``init`` for all workspaces, so it may have to answer several times.
        """
        numbers = [
            number
            for number, init in self._inits.items()
            if init.argv == invocation.argv and init.cwd == invocation.cwd
        ]
        return min(numbers, key=lambda number: number in used_numbers, default=None)

    def _assign_group(self, plan: Invocation, stack_id: str) -> None:
        for group in self._unassigned_groups:
            first_plan = next(iter(group.values()))
            if _stack_key(first_plan) == _stack_key(plan):
                self._unassigned_groups.remove(group)
                self._groups_by_stack[stack_id] = group
                return


def _subcommand(invocation: Invocation) -> str:
    """Return the subcommand of OpenTofu or Terraform, or an empty string for any other tool."""
    argv = invocation.argv
    return argv[1] if len(argv) > 1 and argv[0] in _PROGRAMS else ""


def _stack_key(plan: Invocation) -> _StackKey:
    return _StackKey(
        program=plan.argv[0],
        directory=plan.cwd,
        workspace=plan.env.get("TF_WORKSPACE"),
        var_files=[argument for argument in plan.argv if argument.startswith("-var-file=")],
    )


def _acceptable_plan_files(invocation: Invocation) -> tuple[str, ...]:
    plan_file = _plan_file(invocation)
    if plan_file in (_PLAIN_PLAN, _SECOND_PLAN):
        return (plan_file,)
    return _REFRESHING_PLAN, _PLAIN_PLAN


def _plan_file(invocation: Invocation) -> str:
    """Return the placeholder of the plan file that a command writes or reads."""
    for argument in invocation.argv:
        if argument.startswith(("<plan", "-out=")):
            return argument.removeprefix("-out=")
    return ""


def _is_text_plan(invocation: Invocation) -> bool:
    return invocation.argv[1] == "plan" and "-json" not in invocation.argv
