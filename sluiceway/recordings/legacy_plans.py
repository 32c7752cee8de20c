"""Answers today's commands for OpenTofu and Terraform from a recording that an earlier release made.

That release began each stack with a plan that took the lock and did not refresh, refreshed only for a drift check, and
ran ``show`` after every plan. If a step has no refreshing plan, the plain one stands in for it, so the row is the one
that was recorded.
"""

from sluiceway.recordings.format import Invocation, RecordedStep

_PROGRAMS = ("tofu", "terraform")
_PLAIN, _REFRESHING, _SECOND = "<plan>", "<plan-drift>", "<plan-again>"
_Commands = dict[int, Invocation]
"""Recorded commands by their number in the step."""


class OlderPlans:
    """The commands of one step that such a release ran."""

    def __init__(self, step: RecordedStep) -> None:
        self._inits: _Commands = {}
        self._unclaimed: list[_Commands] = []
        """For each stack its first plan, and what followed."""
        self._by_stack: dict[str, _Commands] = {}
        for number, command in enumerate(step.commands, 1):
            asked = command.invocation
            if _subcommand(asked) == "init" and "TF_WORKSPACE" not in asked.env:
                self._inits[number] = asked
            elif {"-refresh=false", "-lock-timeout=60s", f"-out={_PLAIN}"} <= set(asked.argv):
                self._unclaimed.append({number: asked})
            elif self._unclaimed and _subcommand(asked) in ("plan", "show", "state", "apply"):
                self._unclaimed[-1][number] = asked
        self.optional = {
            number
            for commands in self._unclaimed
            for number, asked in commands.items()
            if asked.argv[1] != "apply"
        }
        """The numbers of the commands that may not be needed today."""

    def answer(self, asked: Invocation, stack_id: str) -> int | None:
        """Return the number of the command that answers a plan or what follows it; None if there is none."""
        subcommand = _subcommand(asked)
        if subcommand == "plan" and stack_id not in self._by_stack:
            for commands in self._unclaimed:
                if _stack_of(next(iter(commands.values()))) == _stack_of(asked):
                    self._unclaimed.remove(commands)
                    self._by_stack[stack_id] = commands
                    break
        commands = self._by_stack.get(stack_id, {})
        # the text for a person came from another plan
        if subcommand == "show" and "-json" not in asked.argv:
            return next(
                (number for number, recorded in commands.items() if _is_text_plan(recorded)), None
            )
        numbers = [
            number for number, recorded in commands.items() if recorded.argv[1] == subcommand
        ]
        if subcommand not in ("plan", "show"):
            return next(iter(numbers), None)
        file = _file_of(asked)
        files = (file,) if file in (_PLAIN, _SECOND) else (_REFRESHING, _PLAIN)
        return next(
            (number for file in files for number in numbers if _file_of(commands[number]) == file),
            None,
        )

    def init_for(self, asked: Invocation, used: set[int]) -> int | None:
        """Return the number of the ``init`` that serves ``asked``. One served all workspaces, and ran in none."""
        numbers = [
            number
            for number, init in self._inits.items()
            if (init.argv, init.cwd) == (asked.argv, asked.cwd)
        ]
        return min(numbers, key=lambda number: number in used, default=None)


def _subcommand(asked: Invocation) -> str:
    return asked.argv[1] if asked.argv[1:] and asked.argv[0] in _PROGRAMS else ""


def _stack_of(plan: Invocation) -> object:
    var_files = [word for word in plan.argv if word.startswith("-var-file=")]
    return plan.argv[0], plan.cwd, plan.env.get("TF_WORKSPACE"), var_files


def _file_of(asked: Invocation) -> str:
    return next(
        (word.removeprefix("-out=") for word in asked.argv if word.startswith(("<plan", "-out="))),
        "",
    )


def _is_text_plan(asked: Invocation) -> bool:
    return asked.argv[1] == "plan" and "-json" not in asked.argv
