from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest

from recorder.record.runner import RecordingRunner, Tape
from sluiceway.processes import Command, Outcome, Runner

SET = "/private/manifests.yaml"


@dataclass
class Done:
    outcome: Outcome

    def wait(self) -> Outcome:
        return self.outcome


@dataclass
class Tool:
    """A runner that answers each command with its number, and keeps an account of what was done in which order."""

    calls: list[str] = field(default_factory=list)

    def start(self, command: Command) -> Done:
        self.calls.append(command.argv[1])
        return Done(Outcome("exited", len(self.calls), b"printed"))

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


@pytest.fixture
def tool() -> Tool:
    return Tool()


def recording(tool: Tool, tape: Tape | None, before: Callable[[Command], None] = lambda _: None) -> Runner:
    return RecordingRunner(tool, Path("/repo"), Path("/private"), tape, before)


def command(*words: str, writes: bool = False) -> Command:
    return Command(
        ("tool", *words), Path("/repo/app"), env={"TMPDIR": "/private"}, placeholders={"<set>": SET}, writes=writes
    )


def test_command_is_recorded_with_placeholders_and_its_outcome(tool: Tool) -> None:
    tape = Tape()
    outcome = recording(tool, tape).run(command("diff", "-f", SET))
    (taken,) = tape.commands
    assert taken.outcome is outcome
    assert (taken.invocation.argv, taken.invocation.cwd, taken.invocation.env) == (
        ("tool", "diff", "-f", "<set>"),
        "<root>/app",
        {"TMPDIR": "<tmp>"},
    )


def test_commands_are_kept_in_the_order_of_their_start_not_of_their_end(tool: Tool) -> None:
    tape = Tape()
    runner = recording(tool, tape)
    first, second = runner.start(command("first")), runner.start(command("second"))
    assert (second.wait().exit_code, first.wait().exit_code) == (2, 1)
    assert [(taken.invocation.argv[1], taken.outcome and taken.outcome.exit_code) for taken in tape.commands] == [
        ("first", 1),
        ("second", 2),
    ]


def test_a_command_that_was_given_up_is_waited_for_at_the_end(tool: Tool) -> None:
    tape = Tape()
    runner = recording(tool, tape)
    runner.start(command("diff"))
    outcome = runner.run(command("template"))
    assert [taken.outcome for taken in tape.commands] == [None, outcome]
    tape.finish()
    assert [taken.outcome and taken.outcome.exit_code for taken in tape.commands] == [1, 2]
    assert tape.commands[1].outcome is outcome


@pytest.mark.parametrize("tape", [Tape(), None])
def test_each_command_waits_for_its_time(tool: Tool, tape: Tape | None) -> None:
    runner = recording(tool, tape, lambda it: tool.calls.append(f"before {it.argv[1]}"))
    runner.run(command("diff"))
    runner.run(command("apply", writes=True))
    assert tool.calls == ["before diff", "diff", "before apply", "apply"]


def test_an_arranged_step_keeps_nothing(tool: Tool) -> None:
    assert recording(tool, None).run(command("diff")).exit_code == 1


def test_of_each_wait_only_the_last_look_is_kept(tool: Tool) -> None:
    tape = Tape()
    for word, look in (("kinds", 1), ("apply", 0), ("first", 1), ("pods", 1), ("second", 2), ("events", 2)):
        recording(tool, tape).run(replace(command(word), look=look))
    assert [taken.invocation.argv[1] for taken in tape.commands] == ["kinds", "apply", "second", "events"]


def test_a_look_that_was_kept_stays_beside_the_last(tool: Tool) -> None:
    tape = Tape()
    recording(tool, tape).run(replace(command("first"), look=1))
    tape.keep_polls()
    for word, look in (("second", 2), ("third", 3)):
        recording(tool, tape).run(replace(command(word), look=look))
    assert [taken.invocation.argv[1] for taken in tape.commands] == ["first", "third"]
