"""Plays a scenario from its recording, without a tool, a cluster or a network.

The real adapters run as they do in a job, but the recording answers each of their commands. Every
recorded step carries its own copy of the repo's files, so a step can be replayed by itself.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from recorder import pins, store
from recorder.file_changes import FileChangesRunner
from recorder.inputs import InputsRunner
from recorder.internals import Internals, InternalsRunner
from recorder.scenarios.check import Checkouts, check_scenario
from recorder.scenarios.model import Scenario
from recorder.scenarios.player import Player, StackResult
from recorder.scenarios.steps import ActionStep
from recorder.stack_snapshot import PrintedOutput, StackSnapshot, build_stack_snapshot
from sluiceway.config.discovery import Discovered
from sluiceway.job_log.escapes import make_encodable, strip_escapes
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError, Replay
from sluiceway.recordings.paths import ROOT, TMP
from sluiceway.runs.host import Channel

_KEYS_MISSING_IN_FORMAT_1 = ("context", "workspace", "effects")
_LINE_BREAK = re.compile(r"\r\n|\n|\r")


@dataclass
class ReplayResult:
    """The outcome of a replay. ``results`` and ``snapshot`` are keyed by the step's name."""

    recording: Recording
    results: dict[str, list[StackResult]] = field(default_factory=dict)
    rows: list[Row] = field(default_factory=list)
    log_lines: list[str] = field(default_factory=list)
    """Every line that a job would have printed, after masking."""
    snapshot: dict[str, list[StackSnapshot]] = field(default_factory=dict)


class CommandsDifferError(RecordingError):
    """A step did not run exactly its recorded commands.

    The message does not advise recording again, because a bug may be the cause. ``replayed`` has
    the steps up to and including ``step``. ``is_complete`` is true if the step ran to its end and
    left commands unused, and false if it ran a command that the recording lacks.
    """

    def __init__(self, text: str, replayed: ReplayResult, step: str, *, is_complete: bool) -> None:
        super().__init__(text)
        self.replayed = replayed
        self.step = step
        self.is_complete = is_complete


class ReplayCache:
    """Lets one pytest run check each scenario once, and replay it once for each version."""

    def __init__(self) -> None:
        self._scenarios: dict[Path, Scenario] = {}
        self._checkouts: dict[Path, Checkouts] = {}
        self._replays: dict[tuple[Path, str, bool], ReplayResult] = {}

    def get_scenario(self, file: Path) -> Scenario:
        """Load and check the scenario in ``file``. Raise ``ScenarioError`` if it is invalid."""
        if file not in self._scenarios:
            scenario = Scenario.load(file)
            self._checkouts[file] = check_scenario(scenario)
            self._scenarios[file] = scenario
        return self._scenarios[file]

    def get_replay(self, file: Path, version: str, *, old_format: bool = False) -> ReplayResult:
        """Replay the scenario's recording of ``version``. Raise the same errors as ``replay``."""
        key = (file, version, old_format)
        if key not in self._replays:
            scenario = self.get_scenario(file)
            recording = store.load(scenario, version)
            store.check_recorded_version(scenario, version, recording)
            checkouts = self._checkouts[file]
            self._replays[key] = replay(scenario, recording, checkouts, old_format=old_format)
        return self._replays[key]

    def release(self, file: Path, version: str) -> None:
        """Free the memory of a replay that no test is expected to ask for again."""
        for old_format in (False, True):
            self._replays.pop((file, version, old_format), None)


def replay(
    scenario: Scenario,
    recording: Recording,
    checkouts: Checkouts | None = None,
    *,
    old_format: bool = False,
) -> ReplayResult:
    """Play ``scenario`` from ``recording``.

    Pass ``checkouts`` if ``check_scenario`` has already run. With ``old_format``, the result's
    snapshot has format 1. Raise ``RecordingError`` if the recording is outdated, lacks a command,
    or has a command left over.
    """
    checkouts = checkouts or check_scenario(scenario)
    _check_recording_is_current(scenario, recording, checkouts)

    result = ReplayResult(recording)
    with private_directory() as scratch:
        replayer = _Replayer(scenario, result, scratch, old_format=old_format)
        for step in scenario.recorded_steps:
            # The recording has the checkout's files, so its stacks need not be discovered again.
            replayer.play(step, checkouts[step.name].discovered)
    return result


def replay_step(
    scenario: Scenario, recording: Recording, name: str, *, old_format: bool = False
) -> list[StackSnapshot]:
    """Play only the step ``name``, using the files that ``recording`` has for it."""
    step = next(step for step in scenario.recorded_steps if step.name == name)
    result = ReplayResult(recording)
    with private_directory() as scratch:
        _Replayer(scenario, result, scratch, old_format=old_format).play(step, discovered=None)
    return result.snapshot[name]


def _check_recording_is_current(
    scenario: Scenario, recording: Recording, checkouts: Checkouts
) -> None:
    """Raise ``RecordingError`` if the scenario or its files changed after they were recorded."""
    advice = store.how_to_record(scenario, recording.versions.get(scenario.tool, ""))

    scenario_steps = [(step.name, step.action) for step in scenario.recorded_steps]
    recording_steps = [(step.name, step.action) for step in recording.steps]
    if scenario_steps != recording_steps or scenario.repository != recording.repository:
        raise RecordingError(
            f"{recording.path} was recorded from a different version of "
            f"{scenario.file.name}{advice}"
        )

    for name, checkout in checkouts.items():
        if recording.step(name).files != checkout.files:
            raise RecordingError(
                f"{recording.path}: the files of step {name} differ from those that "
                f"{scenario.file.name} now produces from examples/{scenario.example}{advice}"
            )

    if scenario.digest and pins.find_scenario_digest(recording) not in ("", scenario.digest):
        raise RecordingError(
            f"{recording.path} was recorded before the steps or the setup of "
            f"{scenario.file.name} changed{advice}"
        )


@dataclass
class _Replayer:
    """Plays a scenario's steps, and adds the outcome of each to ``result``."""

    scenario: Scenario
    result: ReplayResult
    scratch: Path
    old_format: bool

    def play(self, step: ActionStep, discovered: Discovered | None) -> None:
        recording = self.result.recording
        run = _StepRun(recording, step, self.scratch, capture_inputs=self.scenario.show_inputs)
        run.player.show_values = self.scenario.show_values
        run.player.wants_values = self.scenario.values and not self.old_format
        run.player.old_format = self.old_format
        run.lists_file_changes = bool(self.scenario.keep)
        if self.scenario.show_internals and not self.old_format:
            run.collect_internals(with_environment=self.scenario.show_environment)
        try:
            run.play(discovered)
        except Exception as error:
            error.add_note(f"in step {step.name} of {recording.path}")
            raise

        self.result.rows += run.player.rows
        self.result.log_lines += run.log_lines
        self.result.results[step.name] = run.player.results
        self.result.snapshot[step.name] = self._build_snapshots(run, discovered)

        # This comes last because the error carries what the step has produced so far.
        self._check_commands(run)

    def _build_snapshots(
        self, run: "_StepRun", discovered: Discovered | None
    ) -> list[StackSnapshot]:
        if self.old_format:
            return [_build_format_1_snapshot(result) for result in run.player.results]

        rows = {row.stack: row for row in run.player.rows}
        rows_with_all_values = self._replay_with_all_values(run, discovered)
        snapshots = []
        for result in run.player.results:
            stack_id = result["stack"]
            snapshot = build_stack_snapshot(
                result,
                row=rows.get(stack_id),
                printed=run.printed[stack_id],
                row_with_all_values=rows_with_all_values.get(stack_id),
            )
            snapshots.append(snapshot)

        # All stacks of a job share one masker, so this is written once for the step.
        if run.internals and snapshots:
            snapshots[-1].data["internals"] = run.internals.to_data()
        return snapshots

    def _replay_with_all_values(
        self, first_run: "_StepRun", discovered: Discovered | None
    ) -> dict[str, Row]:
        """Return the step's rows as if ``showValues`` matched every path, if that can show more.

        The same recording serves, because showing values runs no additional command. A scenario
        has to ask for this with ``values``, since it doubles the time of the replay.
        """
        can_show_more = (
            self.scenario.values
            and first_run.player.has_hidden_values
            and any(row.changes for row in first_run.player.rows)
            and first_run.step.action != "deploy"
            and not first_run.replay.missing
        )
        if not can_show_more:
            return {}

        run = _StepRun(self.result.recording, first_run.step, self.scratch, capture_inputs=False)
        run.player.shows_all_values = True
        run.play(discovered)
        return {row.stack: row for row in run.player.rows}

    def _check_commands(self, run: "_StepRun") -> None:
        """Raise ``CommandsDifferError`` unless the step ran exactly the recorded commands."""
        step_name = run.step.name
        if run.replay.missing:
            message = "\n".join(run.replay.missing)
            raise CommandsDifferError(message, self.result, step_name, is_complete=False)

        unused_commands = run.replay.leftovers()
        if unused_commands:
            stack_ids = ", ".join(result["stack"] for result in run.player.results)
            location = f"step {step_name} of {self.result.recording.path}, stack {stack_ids}"
            message = "\n  ".join(
                [f"Recorded commands that were not run ({location}):", *unused_commands]
            )
            raise CommandsDifferError(message, self.result, step_name, is_complete=True)


def _build_format_1_snapshot(result: StackResult) -> StackSnapshot:
    data = {key: value for key, value in result.items() if key not in _KEYS_MISSING_IN_FORMAT_1}

    # The round trip leaves only JSON's own types, as in a snapshot that was read from its file.
    return StackSnapshot(data=json.loads(json.dumps(data)), text=[])


class _StepRun:
    """One run of one step. It collects what a job would print."""

    def __init__(
        self, recording: Recording, step: ActionStep, scratch: Path, *, capture_inputs: bool
    ) -> None:
        self.step = step
        self.replay = Replay(recording, recording.step(step.name))
        self.printed: dict[str, PrintedOutput] = defaultdict(PrintedOutput)
        self.log_lines: list[str] = []
        self.internals: Internals | None = None
        self.lists_file_changes = False
        self._capture_inputs = capture_inputs
        self.player = Player(
            root=self.replay.root,
            repository=self.replay.repository,
            runner_factory=self._open_runner,
            scratch=scratch,
            on_output=self._collect_output,
            skips_pauses=True,
        )

    def collect_internals(self, *, with_environment: bool) -> None:
        hide_paths = self._replace_temporary_paths if with_environment else None
        self.internals = self.player.masker = Internals(hide_paths)
        self.player.on_preview = self.internals.add_preview

    def play(self, discovered: Discovered | None) -> None:
        with closing(self.replay):
            try:
                self.player.play(self.step, discovered)
            except Exception:
                # If the recording lacked a command, ``replay.missing`` explains the failure better.
                if not self.replay.missing:
                    raise

    @contextmanager
    def _open_runner(self, stack: Stack, _minutes: float | None, private: Path) -> Iterator[Runner]:
        relay_stderr = partial(self.player.relay, stack, "stderr")
        relay_diff = partial(self.player.relay, stack, "diff")
        with self.replay.runner(
            stack, private=private, relay=relay_stderr, shown=relay_diff
        ) as replaying_runner:
            runner: Runner = replaying_runner
            if self._capture_inputs:
                inputs = self.printed[stack.id].inputs
                runner = InputsRunner(runner, private, inputs, mask=self._clean)
            if self.internals:
                runner = InternalsRunner(runner, self.internals)
            if not self.lists_file_changes:
                yield runner
                return

            # A stack whose outputs are read has no snapshot if the step selects another.
            inputs = self.printed[self.step.stack or stack.id].inputs
            directory = self.replay.root / stack.path
            watching_runner = FileChangesRunner(runner, directory, inputs, self._clean)
            yield watching_runner
            watching_runner.list_changes("at the end")

    def _clean(self, text: str) -> str:
        return self.player.masker.mask(self._replace_temporary_paths(text))

    def _collect_output(self, stack: Stack, channel: Channel, text: str) -> None:
        text = make_encodable(self._replace_temporary_paths(text), "utf-8")
        lines = [strip_escapes(line).rstrip() for line in _LINE_BREAK.split(text)]

        printed = self.printed[stack.id]
        sections = {"stderr": printed.log, "message": printed.messages, "diff": printed.diff}
        sections[channel].extend(lines)
        self.log_lines.extend(lines)

    def _replace_temporary_paths(self, text: str) -> str:
        text = text.replace(str(self.replay.root), ROOT)
        scratch = str(self.player.scratch)
        if scratch in text:
            text = re.sub(rf"{re.escape(scratch)}(?:/private-\w+)?", TMP, text)
        return text
