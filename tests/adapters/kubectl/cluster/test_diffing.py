import re
from dataclasses import dataclass, field, replace
from pathlib import Path
from stat import S_IMODE

import pytest

from sluiceway.adapters.kubectl.cluster import diffing
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.manifests.documents import split_documents
from sluiceway.adapters.kubectl.manifests.subsets import split_in_order, split_round_robin
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome
from tests.adapters.kubectl.factories import FinishedCommand, kubectl_for, manifest, workplace
from tests.strategies import builds, for_all, integers, text_of, tuples_of

SET = "# first\na: 1\n---\na: 2\n---\n# nothing\n---\na: 3\n"


def read(content: str) -> list[str]:
    return [document.text for document in split_documents("the set", content) if document.separator]


def test_documents_are_split_round_robin_unchanged() -> None:
    assert split_round_robin(SET, 2) == ["---\n# first\na: 1\n---\na: 3\n", "---\na: 2\n---\n# nothing\n"]


def test_no_part_is_empty() -> None:
    assert len(split_round_robin(SET, 64)) == 3


def test_comment_only_documents_are_kept() -> None:
    assert split_round_robin("# c\n--- # d\n", 2) == ["---\n# c\n--- # d\n"]


@for_all(
    tuples_of(builds(lambda text: text.replace("---", "-"), text_of("ab: -#{}\"'\n\r\t|é", 12, 1)), 8), integers(1, 9)
)
def test_parts_add_up_to_the_whole_set(texts: list[str], count: int) -> None:
    content = "".join(f"---\n{text}\n" for text in texts)
    assert sorted(found for part in split_round_robin(content, count) for found in read(part)) == sorted(read(content))
    assert "".join(split_in_order(content, count)) == content


def test_ordered_split_keeps_order_with_an_object_in_each_part() -> None:
    assert split_in_order(f"# c\n---\n{SET}", 2) == [
        "---\n# c\n---\n# first\na: 1\n",
        "---\na: 2\n---\n# nothing\n---\na: 3\n",
    ]


CONFLICT = (Path(__file__).parents[1] / "stderr" / "conflict-one.diff.txt").read_text()


@dataclass
class Diffs:
    """Diffs files as kubectl does, with the worst luck: of the refused objects, the last part's is the fastest."""

    refused: set[int] = field(default_factory=set)
    crowded: Outcome | None = None
    """What any diff of several objects at once ends with."""
    calls: list[tuple[int, int]] = field(default_factory=list)
    """Of each diff, the files and the objects."""
    modes: set[int] = field(default_factory=set)
    logged: list[str] = field(default_factory=list)

    def start(self, command: Command) -> FinishedCommand:
        named = Path(command.argv[-1])
        files = sorted(named.iterdir()) if named.is_dir() else [named]
        parts = [list(map(int, re.findall(r"n: (\d+)", file.read_text()))) for file in files]
        assert f"--concurrency={len(parts)}" in command.argv or len(parts) == 1
        self.calls.append((len(parts), sum(map(len, parts))))
        self.modes |= {S_IMODE(path.stat().st_mode) for path in (named, *files) if named.is_dir()}
        errors = [number for part in reversed(parts) for number in part if number in self.refused]
        outcome = Outcome("exited", 2, b"", f"error: {errors[0]}") if errors else Outcome("exited", 1, b"differs")
        outcome = self.crowded if self.crowded and len(parts) > 1 else outcome
        if outcome.stderr and not command.tried and not command.is_given_up(outcome):
            self.logged.append(outcome.stderr)
        return FinishedCommand(outcome)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


def of(objects: int, runner: Diffs, private: Path, requests: int = 32, **options: int) -> Kubectl:
    (private / "manifests.yaml").write_text("".join(f"---\nn: {number}\n" for number in range(objects)))
    return replace(
        kubectl_for(workplace(runner, private, options, requests=requests)), manifests=(manifest(),) * objects
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("objects", "requests", "options", "files"),
    [
        (7, 32, {}, 1),
        (8, 32, {}, 8),
        (60, 32, {}, 16),
        (60, 4, {}, 4),
        (60, 1, {}, 1),
        (60, 32, {"concurrency": 1}, 1),
        (60, 2, {"concurrency": 40}, 40),
        (3, 1, {"concurrency": 3}, 3),
    ],
)
def test_number_of_parts_follows_set_size_request_share_and_options(
    tmp_path: Path, objects: int, requests: int, options: dict[str, int], files: int
) -> None:
    runner = Diffs()
    assert diffing.run_diff(of(objects, runner, tmp_path, requests, **options), Commands.diff).stdout == b"differs"
    assert runner.calls == [(files, objects)]


def test_part_files_are_private_and_removed_afterwards(tmp_path: Path) -> None:
    runner = Diffs()
    with pytest.raises(KeyError), diffing.start_diff(of(8, runner, tmp_path), Commands.diff):
        raise KeyError
    assert runner.modes == {0o700, 0o600}
    assert [file.name for file in tmp_path.iterdir()] == ["manifests.yaml"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("objects", "refused"),
    [(20, {3, 15}), (65, {64}), (300, {0, 299}), (300, {149, 150, 159}), (301, {225, 300}), (300, {299})],
)
def test_the_error_is_that_of_the_first_refused_object_and_is_logged_once(
    tmp_path: Path, objects: int, refused: set[int]
) -> None:
    runner = Diffs(refused)
    outcome = diffing.run_diff(of(objects, runner, tmp_path), Commands.diff)
    assert runner.logged == [outcome.stderr] == [f"error: {min(refused)}"]
    assert sum(count for files, count in runner.calls if files == 1) <= 64
    assert sum(count for _, count in runner.calls) <= 2 * objects + 64


@pytest.mark.parametrize("objects", [20, 100])
def test_failed_concurrent_diff_is_retried_serially(tmp_path: Path, objects: int) -> None:
    runner = Diffs(crowded=Outcome("exited", 2, b"", "Error from server (TooManyRequests): later"))
    assert diffing.run_diff(of(objects, runner, tmp_path), Commands.diff).stdout == b"differs"
    assert (runner.calls[-1], runner.logged) == ((1, objects), [])


def test_conflict_is_retried_unless_the_caller_accepts_it(tmp_path: Path) -> None:
    runner = Diffs(crowded=Outcome("exited", 2, b"", CONFLICT))
    assert diffing.run_diff(of(20, runner, tmp_path), Commands.diff, accept_conflict=True).stderr == CONFLICT
    assert len(runner.calls) == 1
    assert diffing.run_diff(of(20, runner, tmp_path), Commands.diff).stdout == b"differs"


@pytest.mark.parametrize("outcome", [Outcome("timed-out", 130), Outcome("exited", 2, b"shown by a diff program")])
def test_diff_that_timed_out_or_printed_output_is_not_retried(tmp_path: Path, outcome: Outcome) -> None:
    runner = Diffs(crowded=outcome)
    assert diffing.run_diff(of(20, runner, tmp_path), Commands.diff) == outcome
    assert len(runner.calls) == 1


def test_parts_are_not_awaited_if_the_concurrent_read_failed(tmp_path: Path) -> None:
    runner, failure = Diffs({99}, crowded=Outcome("timed-out")), Reason("tool-error", "unreachable", "Look.")
    with diffing.start_diff(of(100, runner, tmp_path), Commands.diff) as diff:
        outcome = diff.wait(read_error=failure)
    assert (outcome.stderr, runner.calls) == ("error: 99", [(16, 100), (1, 100)])


def test_failed_diff_is_not_repeated_for_a_recording(tmp_path: Path) -> None:
    runner = Diffs({1, 2})
    assert diffing.run_diff(of(3, runner, tmp_path, 1, concurrency=3), Commands.diff).stderr == "error: 2"
    assert runner.calls == [(3, 3)]
