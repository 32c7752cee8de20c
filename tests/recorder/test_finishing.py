from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from recorder.record.differences import describe_difference, verify_replay
from recorder.record.finishing import ConcurrentWriteError, FinishedTake, Take, TakeError, TakeStep, finish_take
from recorder.record.pace import Timeline
from recorder.record.runner import Tape, TapedCommand
from recorder.replay import ReplayResult
from recorder.scenarios.model import Scenario
from recorder.scenarios.steps import ActionStep
from sluiceway.adapters.recording import AnyOrder, Fixed, Numbered, RecordingRules
from sluiceway.processes import Outcome
from sluiceway.recordings import Invocation, PathPlaceholders, RecordedCommand, RecordedStep, RecordingError

START = datetime(2026, 11, 30, 12, 30, 0, tzinfo=UTC).timestamp()
UID = "2f1a7f0e-9d6c-4d1b-8a57-0c2a4f0e1b11"
PLACES = PathPlaceholders(Path("/own/root"), Path("/own/private-x1"), {"<set>": "/own/private-x1/manifests.yaml"})


def command(*words: str, outcome: Outcome | None = None) -> TapedCommand:
    return TapedCommand(
        Invocation(("kubectl", *words), "<root>/app", {"KUBERC": "off"}), PLACES, outcome or Outcome("exited", 0)
    )


def printed(stdout: str = "", stderr: str = "", code: int = 0) -> Outcome:
    return Outcome("exited", code, stdout.encode(), stderr)


def take(*commands: TapedCommand, name: str = "preview", results: list[dict[str, object]] | None = None) -> Take:
    return Take(
        Scenario(Path("/repo/scenarios/kubectl/update.yaml"), "What is shown.", "small", "octo-org/shop", (), (), ()),
        "local",
        {"kubectl": "v1.34.0", "server": "v1.34.4"},
        Timeline(START, starts=[(int(START), 1)]),
        PathPlaceholders(Path("/own/root"), Path("/own"), {}),
        [
            TakeStep(
                ActionStep(name, "preview", recorded=True),
                Tape(list(commands)),
                {"app/a.yaml": b"a: CANARY"},
                results or [],
            )
        ],
    )


def first(finished: FinishedTake) -> RecordedCommand:
    return finished.recording.steps[0].commands[0]


def test_recording_has_its_metadata_and_the_commands_in_order() -> None:
    version, diff = command("version"), command("diff", "-f", "<set>", outcome=printed("a\n", "b\n", 1))
    made = finish_take(take(version, diff)).recording
    assert made.path == Path("/repo/recordings/kubectl/v1.34.0/update.yaml")
    assert (made.scenario, made.description, made.repository) == ("update", "What is shown.", "octo-org/shop")
    assert (made.cluster, made.versions) == ("local", {"kubectl": "v1.34.0", "server": "v1.34.4"})
    commands = RecordedCommand(version.invocation), RecordedCommand(diff.invocation, 1, b"a\n", b"b\n")
    assert made.steps == (RecordedStep("preview", "preview", commands, {"app/a.yaml": b"a: CANARY"}),)


def test_private_paths_and_volatile_things_have_stand_ins_also_in_what_was_seen() -> None:
    text = f"/own/private-x1/manifests.yaml /own/tmp/LIVE-77/a\nuid: {UID}\n"
    results: list[dict[str, object]] = [{"time": "2026-11-30T12:30:02Z", "owner": UID}]
    finished = finish_take(take(command("diff", outcome=printed(text)), results=results))
    assert first(finished).stdout == b"<set> <tmp>/tmp/LIVE-77/a\nuid: <uid-1>\n"
    assert finished.results == {"preview": [{"time": "<time-step-1>", "owner": "<uid-1>"}]}


def test_output_that_is_no_text_is_kept_byte_for_byte() -> None:
    finished = finish_take(take(command("diff", outcome=Outcome("exited", 0, b"\xff\xfe\r\n"))))
    assert first(finished).stdout == b"\xff\xfe\r\n"


def test_a_tool_that_could_not_be_started_is_a_behaviour_too() -> None:
    finished = finish_take(take(command("version", outcome=Outcome("not-started", stderr="not found on PATH"))))
    assert first(finished).exit_code is None
    assert first(finished).stderr == b"not found on PATH"


RACED = f'   name: a\n-  resourceVersion: "12"\n+  resourceVersion: "13"\n   uid: {UID}\n'


def test_an_object_that_was_written_while_it_was_read_is_a_race() -> None:
    with pytest.raises(
        ConcurrentWriteError, match="step preview: kubectl diff: someone wrote an object while it was read"
    ):
        finish_take(take(command("diff", outcome=printed(RACED))))


def test_the_same_version_on_both_sides_is_no_race() -> None:
    calm = '-  generation: 1\n+  generation: 2\n   resourceVersion: "12"\n+  resourceVersion: "1"\n'
    assert finish_take(take(command("diff", outcome=printed(calm)))).recording


@pytest.mark.parametrize("ended", ["timed-out", "too-large", "interrupted"])
def test_termination_by_the_recorder_is_not_recorded_as_tool_behaviour(ended: str) -> None:
    with pytest.raises(TakeError, match=f"step preview: kubectl diff: ended as {ended}"):
        finish_take(take(command("diff", outcome=Outcome(ended))))  # type: ignore[arg-type]


def test_a_command_that_nobody_waited_for_is_refused() -> None:
    taken = command("diff")
    taken.outcome = None
    with pytest.raises(TakeError, match="nobody waited for it"):
        finish_take(take(taken))


def test_output_that_contains_a_placeholder_is_refused() -> None:
    with pytest.raises(TakeError, match="contains a placeholder"):
        finish_take(take(command("diff", outcome=printed("<h1>see <root></h1>"))))


def test_volatile_value_without_a_stand_in_is_refused_with_its_place_and_kind() -> None:
    with pytest.raises(TakeError) as error:
        finish_take(take(command("diff", outcome=printed("fine\nopen /home/canary/.kube/config\n"))))
    assert str(error.value).startswith(
        "step preview, command 1 (kubectl diff), stdout, line 2, column 6: a path of a machine has no stand-in."
    )
    assert "canary" not in str(error.value)


def test_value_from_the_manifests_is_not_volatile() -> None:
    made = take(command("diff", outcome=printed("path: /home/app/\n")))
    made.steps[0].files = {"app/a.yaml": b"path: /home/app/\n"}
    assert first(finish_take(made)).stdout == b"path: /home/app/\n"


def declared(made: Take, **rules: Any) -> FinishedTake:
    return finish_take(replace(made, rules=RecordingRules(**rules)))


@pytest.mark.parametrize(
    ("rules", "expected"),
    [
        ({"constants": [UID]}, UID),
        ({"kubernetes": True}, "<uid-1>"),
        ({"kubernetes": True, "stand_ins": [Numbered("own", UID)]}, "<own-1>"),
        ({"stand_ins": [Numbered("own", UID, UID[:-2] + "{n:02}")]}, UID[:-2] + "01"),
    ],
)
def test_declared_rules_go_before_the_built_in_ones(rules: dict[str, Any], expected: str) -> None:
    finished = declared(take(command("up", outcome=printed(f"uid: {UID}"))), **rules)
    assert finished.recording.steps[0].commands[0].stdout.decode() == f"uid: {expected}"


def test_a_path_of_the_take_that_a_tool_printed_can_be_an_argument() -> None:
    assert (
        str(finish_take(take(command("/own/state/plan"))).recording.steps[0].commands[0].invocation)
        == "kubectl <tmp>/state/plan"
    )


@pytest.mark.parametrize("text", ['{\n"ms": 3\n}', 'begun\n{"ms": 3}\n'])
def test_json_must_stay_json(text: str) -> None:
    with pytest.raises(TakeError, match="stdout: the stand-in took breaks the JSON"):
        declared(take(command("up", outcome=printed(text))), stand_ins=[Fixed("key", "ms"), Fixed("took", "3")])


def test_the_lines_of_a_json_document_are_not_sorted() -> None:
    with pytest.raises(TakeError, match="sorting lines breaks the JSON"):
        declared(take(command("up", outcome=printed("[\n1\n]"))), order=[AnyOrder()])


@pytest.mark.parametrize("form", ["{0:%Y-%m-%d}", "[{0:%H:%M:%S}]", '"ts":{1}', "\x1b[2m2001-02-03T04:05:06"])
def test_a_time_that_two_takes_can_share_is_refused(form: str) -> None:
    now = datetime.now(UTC)
    with pytest.raises(TakeError, match=r"a time .*has no stand-in"):
        declared(take(command("up", outcome=printed(form.format(now, int(now.timestamp()))))))


@pytest.mark.parametrize(
    ("one", "other", "said"),
    [
        ("[\n1,\n2,\n3\n]", "[\n2,\n1,\n3\n]", "AnyOrder(items="),
        ("go\n[1,2]", "go\n[2,1]", "AnyOrder(items="),
        ("pid 1\na\nb", "pid 2\nb\na", "a stand-in (Numbered"),
        ("pid 1\r\n", "pid 2\r\n", "ends with CRLF"),
        ("1ms", "2ms", "only the first group"),
    ],
)
def test_the_advice_fits_the_difference(one: str, other: str, said: str) -> None:
    rules = [Fixed("took", r"\d+(ms|s)")]
    takes = (declared(take(command("up", outcome=printed(text))), stand_ins=rules) for text in (one, other))
    assert said in str(describe_difference(*takes))


ONE, TWO = command("up", outcome=printed('{"a":1}\n{"b":2}\n')), command("show")


@pytest.mark.parametrize(
    ("commands", "said"),
    [
        ([command("up", outcome=printed('{"a":1}\n{"b":3}\n')), TWO], 'stdout, line 2, after "b".\nDeclare'),
        ([command("up", outcome=printed('{"b":2}\n{"a":1}\n')), TWO], "the lines come in another order"),
        ([TWO, ONE], "unordered_commands"),
        ([ONE, command("show", "7")], "command 2, in its arguments"),
        ([ONE, command("show", outcome=printed(code=1))], "command 2 (kubectl show), in its exit code"),
        ([ONE], "in the number of commands"),
    ],
)
def test_two_takes_that_differ_say_where(commands: list[TapedCommand], said: str) -> None:
    assert said in str(describe_difference(declared(take(ONE, TWO)), declared(take(*commands))))


def test_ids_and_order_may_reach_the_row_but_not_change_its_state(monkeypatch: pytest.MonkeyPatch) -> None:
    made = take(ONE, results=[{"state": "pending", "notes": ["took 3 s", "plan 2f1a"]}])
    alike = ReplayResult(None, {"preview": [{"state": "pending", "notes": ["plan <id-", "took 0 s"]}]})
    wrong = [ReplayResult(None, {"preview": [{"state": "failed"}]}), RecordingError("no answer"), KeyError()]
    monkeypatch.setattr("recorder.record.differences.replay", Mock(side_effect=[alike, alike, *wrong]))
    assert verify_replay(made.scenario, declared(made)) is alike
    for kind in (RecordingError, RecordingError, KeyError):
        with pytest.raises(kind, match="give the stand-in a text of the same form"):
            verify_replay(made.scenario, declared(made))
