"""Plays a scenario from its recording: no tool, no cluster, no network."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from recorder.scenarios.check import Files, check
from recorder.scenarios.model import Ask, Scenario
from recorder.scenarios.player import OpenRunner, Player, Seen
from recorder.store import how_to_record, kept, refuse_copied
from sluiceway.job_log.masking import Concealed
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError, Replay


@dataclass
class Replayed:
    """What a scenario's recording gives: ``seen`` by step, the rows, and the lines of tools as a job log has them."""

    recording: Recording
    seen: dict[str, list[Seen]] = field(default_factory=dict)
    rows: list[Row] = field(default_factory=list)
    relayed: list[str] = field(default_factory=list)


class Replays:
    """The scenarios of one pytest run: each file is checked once, and replayed once for each version."""

    def __init__(self) -> None:
        self._checked: dict[Path, tuple[Scenario, Files]] = {}
        self._replayed: dict[tuple[Path, str], Replayed] = {}

    def checked(self, file: Path) -> Scenario:
        """Return the scenario in ``file``; raise ``ScenarioError`` for a mistake in it."""
        if file not in self._checked:
            scenario = Scenario.load(file)
            self._checked[file] = scenario, check(scenario)
        return self._checked[file][0]

    def of(self, file: Path, version: str) -> Replayed:
        """Return the replay of its recording with ``version``. Raises as :func:`replay` does."""
        if (file, version) not in self._replayed:
            scenario = self.checked(file)
            recording = kept(scenario, version)
            refuse_copied(scenario, version, recording)
            self._replayed[file, version] = replay(scenario, recording, self._checked[file][1])
        return self._replayed[file, version]


def replay(scenario: Scenario, recording: Recording, files: Files | None = None) -> Replayed:
    """Play ``scenario`` from ``recording``. ``files`` are what ``check`` gave, where it has run already.

    Raises ``RecordingError`` when the recording is of another scenario, when a command has no answer, and when one is
    left over.
    """
    _refuse_outdated(scenario, recording, files or check(scenario))
    result = Replayed(recording)
    with private_directory() as scratch:
        for ask in scenario.recorded:
            result.seen[ask.name] = _step(scenario, recording, ask, scratch, result)
    return result


def replay_step(scenario: Scenario, recording: Recording, name: str) -> list[Seen]:
    """Play one step, with the files that ``recording`` holds for it, and return what was seen."""
    ask = next(ask for ask in scenario.recorded if ask.name == name)
    with private_directory() as scratch:
        return _step(scenario, recording, ask, scratch, Replayed(recording))


def _step(scenario: Scenario, recording: Recording, ask: Ask, scratch: Path, result: Replayed) -> list[Seen]:
    replay = Replay(recording, recording.step(ask.name))
    concealed = Concealed()

    def relay(line: str) -> None:
        result.relayed.append(concealed.clean(line))

    player = Player(replay.root, replay.repository, _opener(replay, relay), scratch, concealed.add, relay=relay)
    try:
        seen = player.play(ask)
    finally:
        replay.close()
        result.rows += player.rows
        if replay.missing:
            raise RecordingError("\n".join(replay.missing))
    if left := replay.leftovers():
        raise RecordingError("Recorded and not asked for:\n  " + "\n  ".join(left) + how_to_record(scenario))
    return seen


def _opener(replay: Replay, relay: Callable[[str], None]) -> OpenRunner:
    @contextmanager
    def open_runner(stack: Stack, _minutes: float | None, private: Path) -> Iterator[Runner]:
        with replay.runner(stack, private=private, relay=relay, shown=relay) as runner:
            yield runner

    return open_runner


def _refuse_outdated(scenario: Scenario, recording: Recording, expected: Files) -> None:
    asked = [(ask.name, ask.does) for ask in scenario.recorded]
    recorded = [(step.name, step.does) for step in recording.steps]
    if asked != recorded or scenario.repository != recording.repository:
        raise RecordingError(f"{recording.path} is of another {scenario.file.name}{how_to_record(scenario)}")
    for name, files in expected.items():
        if recording.step(name).files != files:
            raise RecordingError(
                f"{recording.path}: the files of step {name} are not what {scenario.file.name} now makes of "
                f"examples/{scenario.example}{how_to_record(scenario)}"
            )
