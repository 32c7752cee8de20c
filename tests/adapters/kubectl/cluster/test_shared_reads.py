import json
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from sluiceway.adapters.kubectl.cluster import shared_reads
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.cluster.shared_reads import MAX_LIST_AGE_SECONDS, PROCESS_COST, STACKS_BEFORE_LISTING
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.preview.reading import read_until_stable
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject
from sluiceway.processes import Command, Outcome
from tests.adapters.kubectl.cluster.test_diff_output import HEAD, hunk
from tests.adapters.kubectl.cluster.test_live_objects import DENIED, NOTHING, objects
from tests.adapters.kubectl.factories import FinishedCommand, kubectl_for, live, manifest, workplace
from tests.adapters.kubectl.preview.test_reading import changed, config_map

KEY = live(name="kube-root-ca.crt", metadata={"uid": "key"})


def at(version: str, **metadata: Any) -> LiveObject:
    return live(metadata={"resourceVersion": version, **metadata}, data={"k": "v"})


@dataclass
class Scan:
    """Previews stacks of the ConfigMap `a` one after the other, and notes how each read it."""

    private: Path
    there: list[LiveObject] = field(default_factory=lambda: [at("1")])
    diff: Outcome = NOTHING
    lists: Outcome | None = None
    now: float = 0
    shared: dict[object, Any] = field(default_factory=dict)
    reads: list[str] = field(default_factory=list)

    def start(self, command: Command) -> FinishedCommand:
        if command.argv[1] == "diff":
            return FinishedCommand(self.diff)
        self.reads.append("name" if "-f" in command.argv else "list")
        return FinishedCommand(
            objects(*self.there, KEY) if "-f" in command.argv else self.lists or objects(*self.there, KEY)
        )

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()

    def next(self, *stated: Manifest, shares: bool = True, **options: str) -> tuple[ClusterReadings, list[str]]:
        self.reads = []
        place = workplace(self, self.private, {"namespace": "t", **options}, shared=self.shared)
        return read_until_stable(
            replace(kubectl_for(place, *(stated or [manifest()])), may_share_reads=shares)
        ), self.reads


@pytest.fixture
def scan(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Scan:
    """A scan whose next stack is the first to list."""
    made = Scan(tmp_path)
    monkeypatch.setattr(shared_reads, "time", SimpleNamespace(monotonic=lambda: made.now))
    assert [made.next()[1] for _ in range(STACKS_BEFORE_LISTING)] == [["name"]] * STACKS_BEFORE_LISTING
    return made


def test_list_is_shared_between_stacks_until_it_expires(scan: Scan) -> None:
    own, _ = scan.next(shares=False)
    assert [scan.next() for _ in range(3)] == [(replace(own, is_shared=True), reads) for reads in (["list"], [], [])]
    assert own.key_uid == "key"
    scan.now += MAX_LIST_AGE_SECONDS
    assert scan.next()[1] == ["list"]


def test_a_difference_at_the_listed_version_needs_no_read(scan: Scan) -> None:
    scan.next()
    scan.diff = changed("1", "1")
    assert scan.next()[1] == []


@pytest.mark.parametrize(
    ("before", "after", "diff"),
    [
        ([at("1")], [at("2")], changed("2", "2")),
        ([], [at("1")], NOTHING),
        ([], [at("1")], changed("1", "1")),
        ([at("1")], [], Outcome("exited", 1, (HEAD + hunk("", config_map("", "v"))).encode())),
    ],
    ids=["written", "made as stated", "made otherwise", "deleted"],
)
def test_list_that_contradicts_the_diff_is_not_used(scan: Scan, before: Any, after: Any, diff: Outcome) -> None:
    scan.there = before
    scan.next()
    scan.there, scan.diff = after, diff
    found, reads = scan.next()
    assert (found.live, found.notes, reads) == (tuple(after), (), ["name"])


@pytest.mark.parametrize("metadata", [{"annotations": {LAST_APPLIED: "{}"}}, {"deletionTimestamp": "now"}], ids=str)
def test_an_object_that_may_change_without_a_diff_is_read_anew(scan: Scan, metadata: Any) -> None:
    scan.there = [at("1", **metadata)]
    assert [scan.next()[1] for _ in range(2)] == [["list", "name"], ["name"]]


def test_no_secret_is_listed_and_no_list_serves_another_cluster_or_namespace(scan: Scan) -> None:
    scan.next()
    assert scan.next(manifest(), manifest("Secret"))[1] == ["name"]
    assert scan.next(context="other")[1] == scan.next(namespace="other")[1] == ["name"]


@pytest.mark.parametrize("crowded", [False, True], ids=["refused", "crowded"])
def test_oversized_or_denied_list_is_not_retried_soon(scan: Scan, crowded: bool) -> None:
    padded = json.dumps({"items": [dict(at("1").tree)], "padding": "x" * 9 * PROCESS_COST}).encode()
    scan.lists = Outcome("exited", 0, padded) if crowded else DENIED
    found, reads = scan.next()
    assert (found.live, reads[0]) == ((at("1"),), "list")
    scan.now += MAX_LIST_AGE_SECONDS
    assert [scan.next()[1] for _ in range(8)] == [["name"]] * 8
