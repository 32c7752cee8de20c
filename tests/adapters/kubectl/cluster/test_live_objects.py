import json
import re
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import (
    MIN_OBJECTS_TO_LIST,
    read_by_name,
    read_set,
    select_objects_to_list,
)
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.cluster.references import format_key_file
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.factories import FinishedCommand, kubectl_for, live, manifest, workplace
from tests.strategies import for_each

NOTHING = Outcome("exited", 0)
DENIED = Outcome("exited", 1, b"", 'Error from server (Forbidden): configmaps is forbidden: User "ci" cannot list\n')


@dataclass
class Cluster:
    """Answers a list, and a read of names, of the whole set or of the key alone, each with its own outcome."""

    lists: Outcome = NOTHING
    alone: Outcome = NOTHING
    whole: Outcome = NOTHING
    key: Outcome = NOTHING
    calls: list[Command] = field(default_factory=list)
    named: list[str] = field(default_factory=list)

    def start(self, command: Command) -> Running:
        self.calls.append(command)
        files = (Path(word) for word in command.argv if word.endswith(".yaml"))
        file = next(files, Path())
        if file.name == "key.yaml":
            return FinishedCommand(self.key)
        if file.name == "alone.yaml":
            self.named = [item["metadata"]["name"] for item in json.loads(file.read_text())["items"]]
            return FinishedCommand(self.alone)
        return FinishedCommand(self.whole if file.name == "manifests.yaml" else self.lists)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()

    def lists_asked(self) -> list[tuple[str, ...]]:
        return [command.argv[2:4] for command in self.calls if command.tried]


def objects(*found: Any) -> Outcome:
    return Outcome("exited", 0, json.dumps({"kind": "List", "items": [dict(item.tree) for item in found]}).encode())


def many(
    kind: str = "ConfigMap", count: int = MIN_OBJECTS_TO_LIST, namespace: str | None = None, **more: Any
) -> list[Manifest]:
    return [manifest(kind, f"n-{number}", namespace, **more) for number in range(count)]


@returns_failure
def read(tmp_path: Path, cluster: Cluster, manifests: list[Manifest], namespace: str = "t") -> list[str] | Failure:
    found = read_set(kubectl_for(workplace(cluster, tmp_path, {"namespace": namespace}), *manifests))
    return [item.address for item in found.live]


def test_a_small_set_is_read_from_its_own_file_with_one_command(tmp_path: Path) -> None:
    cluster = Cluster(whole=objects(live(name="n-0")))
    assert read(tmp_path, cluster, many(count=MIN_OBJECTS_TO_LIST - 1)) == ["ConfigMap/t/n-0"]
    assert len(cluster.calls) == 1


def test_many_objects_of_one_kind_are_listed_and_filtered(tmp_path: Path) -> None:
    there = [live(name="n-0"), live(name="n-1"), live(name="stranger"), live("Deployment", "n-2", version="apps/v1")]
    cluster = Cluster(lists=objects(*there))
    assert read(tmp_path, cluster, many()) == ["ConfigMap/t/n-0", "ConfigMap/t/n-1"]
    assert cluster.lists_asked() == [("ConfigMap.v1.", "--namespace=t")]
    assert len(cluster.calls) == 2  # the list and the key


def test_list_uses_the_namespace_of_the_manifests(tmp_path: Path) -> None:
    cluster = Cluster()
    read(tmp_path, cluster, [*many(namespace="u"), *many("Deployment", namespace="u", version="apps/v1"), *many()])
    assert cluster.lists_asked() == [
        ("ConfigMap.v1.,Deployment.v1.apps", "--namespace=u"),
        ("ConfigMap.v1.", "--namespace=t"),
    ]


def test_unlisted_objects_are_read_by_name(tmp_path: Path) -> None:
    cluster = Cluster(lists=objects(live(name="n-0")), alone=objects(live("Namespace", "t", None)))
    mixed = [*many(), manifest("Namespace", "t"), manifest("Namespace", "u", "v")]
    assert read(tmp_path, cluster, mixed) == ["ConfigMap/t/n-0", "Namespace/t"]
    assert cluster.named == ["t", "u"]


def test_secrets_are_never_listed(tmp_path: Path) -> None:
    cluster = Cluster()
    read(tmp_path, cluster, [*many("Secret"), *many()])
    assert cluster.lists_asked() == [("ConfigMap.v1.", "--namespace=t")]
    assert len(cluster.named) == MIN_OBJECTS_TO_LIST


def test_concurrency_lowers_the_threshold_for_listing() -> None:
    manifests = tuple(many(count=MIN_OBJECTS_TO_LIST // 8))
    assert select_objects_to_list(manifests) == {}
    assert select_objects_to_list(manifests, 8) == {None: list(manifests)}
    assert select_objects_to_list(manifests[:1], 64) == {}


def test_secret_kind_of_another_group_may_be_listed() -> None:
    assert len(select_objects_to_list(many("Secret", version="vault.example.com/v1"))[None]) == MIN_OBJECTS_TO_LIST


@for_each(["--all", "a,b", "a b", "Pod/x", "K\n"])
def test_kind_that_could_be_misread_as_an_argument_is_not_listed(kind: str) -> None:
    assert select_objects_to_list(tuple(many(kind))) == {}


@for_each(["", "v1,pods", "e.com/v1,secrets", "E.com/v1", "v1/../v2", "e.com/v1\n"])
def test_unusual_api_version_is_not_listed(version: str) -> None:
    assert select_objects_to_list(tuple(many(version=version))) == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    "refused", [DENIED, Outcome("exited", 0, b"{"), Outcome("too-large", -9), Outcome("exited", 0, b'{"items": [1]}')]
)
def test_refused_list_falls_back_to_reading_the_whole_set(tmp_path: Path, refused: Outcome) -> None:
    cluster = Cluster(lists=refused, whole=objects(live(name="n-1"), live("Namespace", "t", None)))
    assert read(tmp_path, cluster, [*many(), manifest("Namespace", "t")]) == ["ConfigMap/t/n-1", "Namespace/t"]


def test_failure_of_the_fallback_read_is_reported(tmp_path: Path) -> None:
    failure = read(
        tmp_path, Cluster(lists=DENIED, whole=Outcome("exited", 1, b"", 'error: context "a" does not exist')), many()
    )
    assert isinstance(failure, Failure)
    assert failure.reason.names == {"context": "a"}


def test_failed_read_by_name_is_a_failure(tmp_path: Path) -> None:
    mixed = [*many(), manifest("Namespace", "t")]
    assert isinstance(read(tmp_path, Cluster(alone=Outcome("timed-out", limit=1)), mixed), Failure)


# the key of the seals, which is named behind the set

KEY = live(name="kube-root-ca.crt", metadata={"uid": "random"})
KEY_DENIED = 'Error from server (Forbidden): configmaps "kube-root-ca.crt" is forbidden: User "ci" cannot get\n'


@returns_failure
def with_key(tmp_path: Path, cluster: Cluster, manifests: list[Manifest]) -> ClusterReadings | Failure:
    return read_set(kubectl_for(workplace(cluster, tmp_path, {"namespace": "t"}), *manifests))


def test_seal_key_is_read_with_the_set_but_not_returned_as_an_object(tmp_path: Path) -> None:
    cluster = Cluster(whole=objects(live(), KEY))
    found = with_key(tmp_path, cluster, [manifest()])
    assert isinstance(found, ClusterReadings)
    assert ([item.name for item in found.live], found.key_uid) == (["a"], "random")
    assert len(cluster.calls) == 1


def test_set_that_declares_the_key_config_map_keeps_it(tmp_path: Path) -> None:
    found = with_key(tmp_path, Cluster(whole=objects(KEY, KEY)), [manifest(name="kube-root-ca.crt")])
    assert isinstance(found, ClusterReadings)
    assert ([item.name for item in found.live], found.key_uid) == (["kube-root-ca.crt"], "random")


def test_seal_key_is_read_separately_if_all_objects_are_listed(tmp_path: Path) -> None:
    cluster = Cluster(lists=objects(live(name="n-1")), key=objects(KEY))
    found = with_key(tmp_path, cluster, many())
    assert isinstance(found, ClusterReadings)
    assert ([item.name for item in found.live], found.key_uid) == (["n-1"], "random")


def test_denied_seal_key_does_not_fail_the_read(tmp_path: Path) -> None:
    denied = Outcome("exited", 1, objects(live()).stdout, KEY_DENIED)
    found = with_key(tmp_path, Cluster(whole=denied), [manifest()])
    assert isinstance(found, ClusterReadings)
    assert ([item.name for item in found.live], found.key_uid) == (["a"], "")


@pytest.mark.parametrize("more", ["Error from server: no\n", "Unable to connect to the server: EOF\n"])
def test_other_error_next_to_a_denied_seal_key_fails_the_read(tmp_path: Path, more: str) -> None:
    denied = Outcome("exited", 1, objects(live()).stdout, KEY_DENIED + more)
    assert isinstance(with_key(tmp_path, Cluster(whole=denied), [manifest()]), Failure)


def test_seal_key_comes_from_the_namespace_of_the_stack() -> None:
    def place(*manifests: Manifest, namespace: str | None = None) -> str | None:
        found: str | None = json.loads(format_key_file(namespace, manifests))["metadata"].get("namespace")
        return found

    role = manifest("ClusterRole", "r", "a", version="rbac.authorization.k8s.io/v1")
    assert place(manifest(namespace="u"), manifest(namespace="t"), manifest(namespace=None), role) == "t"
    assert place(manifest(namespace="u"), namespace="u") is None  # --namespace says it
    assert place(manifest(namespace=None)) is None


@dataclass
class Reads:
    """Finds every object that a file names, and counts the commands that run at once."""

    broken: tuple[str, ...] = ()
    sizes: list[int] = field(default_factory=list)
    running: int = 0
    most: int = 0

    def start(self, command: Command) -> Running:
        texts = [Path(file).read_text() for flag, file in pairwise(command.argv) if flag == "-f"]
        names = re.findall(r'"name": "([^"]+)"', "".join(texts))
        self.sizes.append(len(names))
        self.running += 1
        self.most = max(self.most, self.running)
        errors = "".join(
            f'Error from server (Forbidden): configmaps "{it}" is forbidden: no\n' for it in names if it in self.broken
        )
        outcome = (
            Outcome("exited", 1, b"", errors)
            if errors
            else objects(*(live(name=it, metadata={"uid": it}) for it in names))
        )

        def wait() -> Outcome:
            self.running -= 1
            return outcome

        return SimpleNamespace(wait=wait)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


def spread(tmp_path: Path, reads: Reads, manifests: list[Manifest], requests: int) -> Kubectl:
    (tmp_path / "manifests.yaml").write_text("".join(f"---\n{json.dumps(each.tree)}\n" for each in manifests))
    return kubectl_for(workplace(reads, tmp_path, requests=requests), *manifests)


@pytest.mark.parametrize(
    ("count", "requests", "sizes"),
    [(20, 32, [21]), (21, 32, [10, 12]), (49, 32, [16, 16, 18]), (49, 8, [24, 26]), (49, 4, [50]), (49, 1, [50])],
)
def test_concurrent_reads_return_the_same_as_one_read(
    tmp_path: Path, count: int, requests: int, sizes: list[int]
) -> None:
    reads = Reads()
    found = read_set(spread(tmp_path, reads, many(count=count), requests))
    assert [item.name for item in found.live] == [f"n-{number}" for number in range(count)]
    assert (found.key_uid, reads.sizes, reads.most) == ("kube-root-ca.crt", sizes, len(sizes))
    assert {file.name for file in tmp_path.iterdir()} == {"manifests.yaml", "key.yaml"}


def test_concurrent_reads_report_the_same_error_as_one_read(tmp_path: Path) -> None:
    one, few = (
        returns_failure(read_set)(spread(tmp_path, Reads(("n-20", "n-40")), many(count=49), it)) for it in (1, 32)
    )
    assert one == few
    assert few.reason.names["object"] == "n-20"


def test_many_names_are_read_by_four_processes_in_their_order(tmp_path: Path) -> None:
    reads, named = Reads(), many(count=200)
    assert [item.name for item in read_by_name(spread(tmp_path, reads, [], 32), named)] == [it.name for it in named]
    assert reads.sizes == [50] * 4


def test_the_lists_of_many_namespaces_do_not_all_run_at_once(tmp_path: Path) -> None:
    reads = Reads()
    read_set(spread(tmp_path, reads, [each for number in range(9) for each in many(namespace=f"u{number}")], 32))
    assert (len(reads.sizes), reads.most) == (10, 5)
