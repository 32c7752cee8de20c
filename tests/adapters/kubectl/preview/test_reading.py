import json
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.diffing import parse_diff_outcome
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.preview.cross_check import find_object_mismatch
from sluiceway.adapters.kubectl.preview.reading import MAX_RACE_RETRIES, read_until_stable
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.cluster.test_diff_output import HEAD, hunk
from tests.adapters.kubectl.factories import FinishedCommand, kubectl_for, live, manifest, workplace
from tests.strategies import for_each


@pytest.mark.slow
@pytest.mark.parametrize("new", [False, True], ids=["live", "created"])
@pytest.mark.parametrize(
    ("ours", "theirs", "said"),
    [
        ([manifest()], [live(), live(name="inventory")], None),
        ([manifest(), manifest(namespace="u")], [live(namespace="u"), live()], None),
        ([manifest("ClusterRole", namespace="u")], [live("ClusterRole", namespace=None)], None),
        ([manifest()], [live(), live(name="b")], "only kubectl finds ConfigMap/t/b"),
        ([manifest()], [live(), live(namespace="u")], "only kubectl finds ConfigMap/u/a"),
        ([manifest(namespace="u")], [live()], "only kubectl finds ConfigMap/t/a"),
        ([], [live()], "only kubectl finds ConfigMap/t/a"),
        ([manifest(), manifest(name="b")], [live()], "only Sluiceway finds ConfigMap b (web/a.yaml:1)"),
        ([manifest(), manifest(namespace="u")], [live()], "only Sluiceway finds ConfigMap a"),
    ],
)
def test_mismatch_between_manifests_and_kubectl_objects_is_detected(
    ours: list[Manifest], theirs: list[LiveObject], said: str | None, new: bool
) -> None:
    readings = (
        ClusterReadings(tuple(DryRunDiff(None, each) for each in theirs))
        if new
        else ClusterReadings(live=tuple(theirs))
    )

    reason = find_object_mismatch(kubectl_for(workplace(), *ours, inventory="inventory"), readings)

    assert reason is None if said is None else said in reason.what


CANARY = "c4n4ry-v4lue"


@dataclass
class Answers:
    """Answers each diff with the next outcome, the last one again, and each get with the live objects."""

    diffs: list[Outcome]
    live: Outcome
    calls: list[str] = field(default_factory=list)

    def start(self, command: Command) -> Running:
        self.calls.append(command.argv[1])
        if command.argv[1] == "get":
            return FinishedCommand(self.live)
        return FinishedCommand(self.diffs.pop(0) if len(self.diffs) > 1 else self.diffs[0])

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


NOTHING = Outcome("exited", 0)


def config_map(version: str, value: str) -> str:
    return (
        f"apiVersion: v1\ndata:\n  k: {value}\nkind: ConfigMap\n"
        f"metadata:\n  name: a\n  namespace: t\n  resourceVersion: '{version}'\n"
    )


def changed(before: str = "1", after: str = "1", value: str = "w") -> Outcome:
    return Outcome("exited", 1, (HEAD + hunk(config_map(before, "v"), config_map(after, value))).encode())


def objects(*found: Any) -> Outcome:
    return Outcome("exited", 0, json.dumps({"kind": "List", "items": [dict(item.tree) for item in found]}).encode())


@returns_failure
def take(answers: Answers, conceal: Any = lambda _values: None) -> ClusterReadings | Failure:
    with TemporaryDirectory() as private:
        return read_until_stable(kubectl_for(workplace(answers, Path(private), conceal=conceal), manifest()))


def taken(answers: Answers) -> ClusterReadings:
    result = take(answers)
    assert isinstance(result, ClusterReadings)
    return result


# how kubectl diff ends


@returns_failure
def read(outcome: Outcome) -> Any:
    return parse_diff_outcome(outcome, (manifest(),))


def test_exit_0_without_output_is_no_difference() -> None:
    assert read(NOTHING) == []


def test_exit_1_with_objects_is_differences() -> None:
    assert [found.subject.address for found in read(changed())] == ["ConfigMap/t/a"]


@for_each(
    [
        (Outcome("exited", 0, b"diff"), "unreadable-output"),
        (Outcome("exited", 1, b"\n"), "unreadable-output"),
        (Outcome("exited", 1, f"{CANARY}\n".encode()), "unreadable-output"),
        (Outcome("exited", 1, (HEAD + f"@@ -1 +1 @@\n-{CANARY}\n").encode()), "unreadable-output"),
        (Outcome("exited", 1), "tool-error"),
        (Outcome("exited", 1, b"", f"error: unknown flag: --{CANARY}"), "tool-error"),
        (Outcome("exited", 2, changed().stdout), "tool-error"),
        (Outcome("exited", 255), "tool-error"),
        (Outcome("exited", -9, changed().stdout), "tool-error"),
        (Outcome("timed-out", -2, changed().stdout, limit=10), "timed-out"),
        (Outcome("too-large", -9, changed().stdout), "output-too-large"),
        (Outcome("interrupted", -2, changed().stdout), "tool-error"),
        (Outcome("not-started"), "tool-missing"),
    ]
)
def test_other_diff_outcomes_are_failures(outcome: Outcome, kind: str) -> None:
    result = read(outcome)
    assert isinstance(result, Failure)
    assert result.reason.kind == kind
    assert CANARY not in f"{result!r} {result.reason.text}"


def test_stale_resource_version_in_a_manifest_is_not_a_race() -> None:
    said = (
        'Error from server (Conflict): Operation cannot be fulfilled on configmaps "a": the object has been modified;'
    )
    exported = manifest(name="a", metadata={"name": "a", "resourceVersion": "7"})
    raced, stale = (
        returns_failure(parse_diff_outcome)(Outcome("exited", 2, b"", said), (manifest(name="b"), one))
        for one in (manifest(name="a"), exported)
    )
    assert isinstance(raced, Failure)
    assert isinstance(stale, Failure)
    assert "Preview again." in raced.reason.text
    assert f"{exported.location} sets a metadata.resourceVersion that ConfigMap a no longer has" in stale.reason.text
    assert "Preview again." not in stale.reason.text


# both readings


def test_diff_and_live_objects_are_read_concurrently() -> None:
    answers = Answers([changed()], objects(live(data={"k": "v"})))
    result = taken(answers)
    assert answers.calls == ["diff", "get"]
    assert [found.subject.address for found in result.diffs] == ["ConfigMap/t/a"]
    assert [found.address for found in result.live] == ["ConfigMap/t/a"]
    assert result.notes == ()


@pytest.mark.parametrize("outcome", [Outcome("exited", 1), Outcome("exited", 0, b"{"), Outcome("timed-out", limit=1)])
def test_live_objects_that_cannot_be_read_are_a_failure(outcome: Outcome) -> None:
    assert isinstance(take(Answers([NOTHING], outcome)), Failure)


def test_diff_failure_is_reported_before_read_failure() -> None:
    diff = Outcome("exited", 2, b"", 'error: context "a" does not exist')
    result = take(Answers([diff], Outcome("exited", 1, b"", "other")))
    assert isinstance(result, Failure)
    assert result.reason.names == {"context": "a"}


def test_live_secrets_are_masked() -> None:
    concealed: set[str] = set()

    def conceal(values: Iterable[str]) -> None:
        concealed.update(values)

    found = objects(live("Secret", data={"k": "Zmlyc3Q="}), live(data={"k": "open"}))
    assert isinstance(take(Answers([NOTHING], found), conceal), ClusterReadings)
    assert {"Zmlyc3Q=", "first"} <= concealed
    assert "open" not in concealed


def test_live_secrets_are_masked_before_a_failed_diff_is_logged(monkeypatch: pytest.MonkeyPatch) -> None:
    concealed: set[str] = set()
    known_at_wait: dict[int | None, set[str]] = {}

    def wait(self: FinishedCommand) -> Outcome:
        known_at_wait[self.outcome.exit_code] = set(concealed)
        return self.outcome

    monkeypatch.setattr(FinishedCommand, "wait", wait)
    take(Answers([Outcome("exited", 2)], objects(live("Secret", data={"k": "Zmlyc3Q="}))), concealed.update)
    assert "first" in known_at_wait[2]


# written in between


def test_raced_preview_is_retried_until_stable() -> None:
    answers = Answers([changed("1", "2"), changed("2", "3"), changed("3", "3")], objects(live(data={"k": "v"})))
    result = taken(answers)
    assert answers.calls.count("diff") == 3
    assert result.notes == ()


def test_race_is_retried_three_times_and_then_noted() -> None:
    answers = Answers([changed("1", "2")], objects(live()))
    result = taken(answers)
    assert answers.calls.count("diff") == 1 + MAX_RACE_RETRIES == 4
    (note,) = result.notes
    assert note.startswith("ConfigMap/t/a was written by someone else during all 4 attempts")


def test_failure_during_a_retry_is_reported() -> None:
    assert isinstance(take(Answers([changed("1", "2"), Outcome("exited", 2)], objects())), Failure)


def test_a_write_that_leaves_no_difference_is_no_race() -> None:
    answers = Answers([changed("1", "2", "v")], objects(live()))
    assert taken(answers).notes == ()
    assert answers.calls.count("diff") == 1


@pytest.mark.parametrize(
    ("version", "value", "reads"), [("1", "v", 1), ("2", "v", 1), ("2", "by hand", 1 + MAX_RACE_RETRIES)]
)
def test_change_between_diff_and_get_repeats_both(version: str, value: str, reads: int) -> None:
    answers = Answers([changed()], objects(live(data={"k": value}, metadata={"resourceVersion": version})))
    taken(answers)
    assert answers.calls == ["diff", "get"] * reads


def test_empty_diff_is_not_a_race() -> None:
    assert ClusterReadings().find_raced_addresses() == []
    assert taken(Answers([NOTHING], objects(live()))).find_raced_addresses() == []


@pytest.mark.parametrize(
    ("again", "differing"), [(NOTHING, []), (changed("3", "3"), ["a"])], ids=["in sync", "changed"]
)
def test_only_the_raced_object_of_a_large_set_is_read_again(
    tmp_path: Path, again: Outcome, differing: list[str]
) -> None:
    names = ["first", "a", *(f"n{number}" for number in range(6))]
    (tmp_path / "manifests.yaml").write_text("".join(f"---\nname: {name}\n" for name in names))
    fresh, files = live(metadata={"resourceVersion": "3"}), []

    class Cluster(Answers):
        def start(self, command: Command) -> Running:
            files.append(Path(command.argv[command.argv.index("-f") + 1]).name)
            if files[-1] == "part.yaml":
                assert (tmp_path / "part.yaml").read_text() == "---\nname: a\n"
                return FinishedCommand(again if command.argv[1] == "diff" else objects(fresh))
            return super().start(command)

    cluster = Cluster([changed("1", "2")], objects(*(live(name=name) for name in names)))
    stated = [replace(manifest(name=name), text=f"name: {name}\n") for name in names]
    found = read_until_stable(kubectl_for(workplace(cluster, tmp_path, requests=32), *stated))

    assert files == ["parts", "manifests.yaml", "part.yaml", "part.yaml"]
    assert ([diff.subject.name for diff in found.diffs], found.notes) == (differing, ())
    assert ([each.name for each in found.live], found.live[1]) == (names, fresh)
