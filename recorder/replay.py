"""Plays a scenario from its recording: no tool, no cluster, no network."""

import json
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from recorder import pins
from recorder.inputs import InputsRunner
from recorder.scenarios.check import Checkouts, check_scenario
from recorder.scenarios.model import ActionStep, Scenario
from recorder.scenarios.player import Player, StackResult
from recorder.stack_snapshot import PrintedOutput, StackSnapshot, shown
from recorder.store import check_recorded_version, how_to_record, load
from sluiceway.config.discovery import Discovered
from sluiceway.job_log.escapes import make_encodable, strip_escapes
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError, Replay
from sluiceway.recordings.paths import ROOT, TMP
from sluiceway.runs.host import Channel

_NEWER_KEYS = ("context", "workspace")
"""The keys of a row that snapshots of format 1 don't have."""


@dataclass
class ReplayResult:
    """What a scenario's recording gives: ``seen`` and ``shown`` by step, the rows, and all masked lines of the log."""

    recording: Recording
    seen: dict[str, list[StackResult]] = field(default_factory=dict)
    rows: list[Row] = field(default_factory=list)
    relayed: list[str] = field(default_factory=list)
    shown: dict[str, list[StackSnapshot]] = field(default_factory=dict)


class CommandsDifferError(RecordingError):
    """A step did not run exactly its recorded commands. The text gives no advice: a bug may be the cause.

    ``replayed`` holds the steps up to ``step``. ``is_complete``: the step ran to its end, and left commands over.
    """

    def __init__(self, text: str, replayed: ReplayResult, step: str, *, is_complete: bool) -> None:
        super().__init__(text)
        self.replayed = replayed
        self.step = step
        self.is_complete = is_complete


class ReplayCache:
    """The scenarios of one pytest run: each file is checked once, and replayed once for each version."""

    def __init__(self) -> None:
        self._checked: dict[Path, tuple[Scenario, Checkouts]] = {}
        self._replayed: dict[tuple[Path, str, bool], ReplayResult] = {}

    def checked(self, file: Path) -> Scenario:
        """Return the scenario in ``file``; raise ``ScenarioError`` for a mistake in it."""
        if file not in self._checked:
            scenario = Scenario.load(file)
            self._checked[file] = scenario, check_scenario(scenario)
        return self._checked[file][0]

    def of(self, file: Path, version: str, *, old_format: bool = False) -> ReplayResult:
        """Return the replay of its recording with ``version``. Raises as :func:`replay` does."""
        key = file, version, old_format
        if key not in self._replayed:
            scenario = self.checked(file)
            recording = load(scenario, version)
            check_recorded_version(scenario, version, recording)
            self._replayed[key] = replay(
                scenario, recording, self._checked[file][1], old_format=old_format
            )
        return self._replayed[key]

    def release(self, file: Path, version: str) -> None:
        """Free the memory of a replay that no test is expected to ask for again."""
        for old_format in (False, True):
            self._replayed.pop((file, version, old_format), None)


def replay(
    scenario: Scenario,
    recording: Recording,
    checkouts: Checkouts | None = None,
    *,
    old_format: bool = False,
) -> ReplayResult:
    """Play ``scenario`` from ``recording``. ``checkouts`` are from ``check``, if it has run already.

    With ``old_format`` the result is what a snapshot of format 1 holds. Raises ``RecordingError`` when the recording
    is of another scenario, when a command has no answer, and when one is left over.
    """
    checkouts = checkouts or check_scenario(scenario)
    refuse_outdated(scenario, recording, checkouts)
    result = ReplayResult(recording)
    with private_directory() as scratch:
        for ask in scenario.recorded:
            # The recording has the same files, so they need not be read again for each version.
            discovered = checkouts[ask.name].discovered
            _play_step(scenario, ask, scratch, result, discovered, old_format=old_format)
    return result


def replay_step(
    scenario: Scenario, recording: Recording, name: str, *, old_format: bool = False
) -> list[StackSnapshot]:
    """Play one step, with the files that ``recording`` holds for it, and return what it showed."""
    ask = next(ask for ask in scenario.recorded if ask.name == name)
    result = ReplayResult(recording)
    with private_directory() as scratch:
        _play_step(scenario, ask, scratch, result, None, old_format=old_format)
    return result.shown[name]


class _StepReplay:
    """One play of one step. It masks and keeps what a job would print."""

    def __init__(self, recording: Recording, ask: ActionStep, scratch: Path) -> None:
        self.replay = Replay(recording, recording.step(ask.name))
        self.printed: dict[str, PrintedOutput] = defaultdict(PrintedOutput)
        self.lines: list[str] = []
        self.shows_inputs = False
        self._ask = ask
        self.player = Player(
            self.replay.root,
            self.replay.repository,
            self._open_runner,
            scratch,
            on_output=self._keep,
        )

    def play(self, discovered: Discovered | None) -> None:
        """Play the step. An exception that a missing answer caused is dropped: ``replay.missing`` tells more."""
        with closing(self.replay):
            try:
                self.player.play(self._ask, discovered)
            except Exception:
                if not self.replay.missing:
                    raise

    @contextmanager
    def _open_runner(self, stack: Stack, _minutes: float | None, private: Path) -> Iterator[Runner]:
        relay = partial(self.player.relay, stack, "stderr")
        shown = partial(self.player.relay, stack, "diff")
        with self.replay.runner(stack, private=private, relay=relay, shown=shown) as runner:
            inputs, mask = self.printed[stack.id].inputs, self.player.masker.mask
            yield InputsRunner(runner, private, inputs, mask) if self.shows_inputs else runner

    def _keep(self, stack: Stack, channel: Channel, text: str) -> None:
        text = text.replace(str(self.replay.root), ROOT)
        if (scratch := str(self.player.scratch)) in text:
            text = re.sub(rf"{re.escape(scratch)}(?:/private-\w+)?", TMP, text)
        new_lines = [
            strip_escapes(line).rstrip()
            for line in re.split(r"\r\n|\n|\r", make_encodable(text, "utf-8"))
        ]
        printed = self.printed[stack.id]
        sections = {"stderr": printed.log, "message": printed.messages, "diff": printed.diff}
        sections[channel] += new_lines
        self.lines += new_lines


def _play_step(  # noqa: PLR0913
    scenario: Scenario,
    ask: ActionStep,
    scratch: Path,
    result: ReplayResult,
    discovered: Discovered | None,
    *,
    old_format: bool,
) -> None:
    step = _StepReplay(result.recording, ask, scratch)
    step.shows_inputs = scenario.show_inputs
    player = step.player
    player.show_values, player.old_format = scenario.show_values, old_format
    try:
        step.play(discovered)
    except Exception as error:
        error.add_note(f"in step {ask.name} of {result.recording.path}")
        raise
    result.rows += player.rows
    result.relayed += step.lines
    result.seen[ask.name] = player.seen
    if old_format:
        older = (
            {key: value for key, value in seen.items() if key not in _NEWER_KEYS}
            for seen in player.seen
        )
        result.shown[ask.name] = [StackSnapshot(json.loads(json.dumps(seen)), []) for seen in older]
    else:
        rows = {row.stack: row for row in player.rows}
        is_worth_repeating = (
            player.has_hidden_values
            and any(row.changes for row in player.rows)
            and ask.does != "deploy"
            and not step.replay.missing
        )
        full_rows = (
            _rows_with_all_values(result.recording, ask, scratch, discovered)
            if is_worth_repeating
            else {}
        )
        result.shown[ask.name] = [
            shown(
                seen,
                rows.get(seen["stack"]),
                step.printed[seen["stack"]],
                full_rows.get(seen["stack"]),
            )
            for seen in player.seen
        ]
    if step.replay.missing:
        raise CommandsDifferError(
            "\n".join(step.replay.missing), result, ask.name, is_complete=False
        )
    if left := step.replay.leftovers():
        stacks = ", ".join(seen["stack"] for seen in player.seen)
        heading = f"Recorded and not asked for (step {ask.name} of {result.recording.path}, stack {stacks}):"
        raise CommandsDifferError("\n  ".join([heading, *left]), result, ask.name, is_complete=True)


def _rows_with_all_values(
    recording: Recording, ask: ActionStep, scratch: Path, discovered: Discovered | None
) -> dict[str, Row]:
    """Play the step again as if ``showValues`` matched every path. Showing values runs no other command."""
    step = _StepReplay(recording, ask, scratch)
    step.player.shows_all_values = True
    step.play(discovered)
    return {row.stack: row for row in step.player.rows}


def refuse_outdated(scenario: Scenario, recording: Recording, expected: Checkouts) -> None:
    """Raise ``RecordingError`` if the scenario or its files changed since ``recording`` was made."""
    advice = how_to_record(scenario, recording.versions.get(scenario.tool, ""))
    asked = [(ask.name, ask.does) for ask in scenario.recorded]
    recorded = [(step.name, step.action) for step in recording.steps]
    if asked != recorded or scenario.repository != recording.repository:
        raise RecordingError(f"{recording.path} is of another {scenario.file.name}{advice}")
    for name, checkout in expected.items():
        if recording.step(name).files != checkout.files:
            raise RecordingError(
                f"{recording.path}: the files of step {name} are not what {scenario.file.name} now makes of "
                f"examples/{scenario.example}{advice}"
            )
    if scenario.digest and pins.find_scenario_digest(recording) not in ("", scenario.digest):
        raise RecordingError(
            f"{recording.path} was recorded before the steps or the setting of {scenario.file.name} changed{advice}"
        )
