"""kubectl really asks about several objects at once, and rows and errors are the same."""

import threading
import time
from pathlib import Path
from typing import Any

import pytest

from tests.live.proxy import Answer as Instead
from tests.live.proxy import Asked, Proxy
from tests.live.repo import SECRET, Answer, Repo, config_map, deployment, documents, secret

pytestmark = pytest.mark.live


class Crowd:
    """Holds the requests of diffs until ``expected`` are there, and notes how many ever are there at once."""

    def __init__(self, expected: int) -> None:
        self.most = self._here = 0
        self._expected = expected
        self._full = threading.Event()
        self._lock = threading.Lock()

    def __call__(self, asked: Asked) -> Instead | None:
        if asked.command == "diff" and "/configmaps/" in asked.path:
            with self._lock:
                self._here += 1
                self.most = max(self.most, self._here)
                if self._here == self._expected:
                    self._full.set()
            self._full.wait(40)
            self._full.set()
            time.sleep(0.01)
            with self._lock:
                self._here -= 1
        return None


def maps(count: int, value: str = "1", prefix: str = "m") -> list[Any]:
    return [config_map(f"{prefix}-{number}", data={"k": value}) for number in range(count)]


def through(repo: Repo, tmp_path: Path, meddler: Any, *more: str) -> Answer:
    with Proxy(repo.cluster) as proxy:
        proxy.begin(meddler)
        return repo.preview(*more, KUBECONFIG=str(proxy.kubeconfig(tmp_path / "kubeconfig")))


def as_one_by_one(repo: Repo, command: str = "preview", **options: Any) -> Answer:
    """Return the answer without the option, after checking that ``concurrency: 1`` gives the same."""
    answers = []
    for given in ({"concurrency": 1}, {}):
        repo.only(**options, **given)
        answers.append(repo.run(command, "--format=json"))
    one, several = answers
    assert ({**several.row, "seconds": 0}, several.code) == ({**one.row, "seconds": 0}, one.code)
    assert any("--concurrency=16" in argv for argv in several.argv("diff"))
    return several


@pytest.mark.parametrize(
    ("objects", "options", "expected"),
    [(7, {}, 1), (24, {}, 16), (24, {"concurrency": 4}, 4), (12, {"concurrency": 1}, 1)],
)
def test_a_diff_asks_about_as_many_objects_at_once(
    repo: Repo, tmp_path: Path, objects: int, options: dict[str, int], expected: int
) -> None:
    repo.write("app/all.yaml", documents(*maps(objects)))
    repo.only(**options)
    crowd = Crowd(expected)
    assert len(through(repo, tmp_path, crowd).changes) == objects
    assert crowd.most == expected


def test_many_stacks_at_once_share_what_one_may_ask(repo: Repo, tmp_path: Path) -> None:
    for name in "abcd":
        repo.write(f"{name}/all.yaml", documents(*maps(20, prefix=name)))
    repo.configure(*map(repo.stack, "abcd"))
    crowd = Crowd(32)
    answer = through(repo, tmp_path, crowd, "--concurrency=4")
    assert [len(row["changes"]) for row in answer.rows.values()] == [20] * 4
    assert crowd.most == 32


def test_the_row_and_its_drift_are_those_of_one_by_one(repo: Repo) -> None:
    kept = [deployment(f"web-{number}", replicas=0) for number in range(12)]
    repo.only(prune=True)
    repo.write("app/all.yaml", documents(*maps(30), *kept, secret("s", k=SECRET)))
    repo.put_out()
    repo.by_hand("apply", "-f", "-", content=documents(config_map("old", labels={"goes": "yes"})))
    for name in ("m-3", "m-20"):
        repo.by_hand("patch", "configmap", name, "--patch", '{"data": {"k": "by hand"}}')
    changed = [*maps(25), *maps(5, prefix="new"), *kept, config_map("old"), secret("s", k=f"{SECRET}2")]
    repo.write("app/all.yaml", documents(*changed))
    answer = as_one_by_one(repo, "drift", prune=True)
    assert answer.drift == {f"ConfigMap/{repo.namespace}/m-{number}": ["data.k"] for number in (3, 20)}
    assert [answer.row["counts"][op] for op in ("create", "delete")] == [5, 5]
    assert repo.run("diff", "app").out.count("by hand") == 2
    repo.put_out("--repair-drift")
    assert repo.drift().row["state"] == "in-sync"


@pytest.mark.parametrize(("objects", "first"), [(24, 15), (100, 63)])
def test_of_several_refused_objects_the_first_is_named(repo: Repo, objects: int, first: int) -> None:
    stated = maps(objects)
    for number in range(first, objects):
        stated[number]["data"] = {"no key": "1"}
    repo.write("app/all.yaml", documents(*stated))
    answer = as_one_by_one(repo)
    assert answer.row["reason"]["names"]["object"] == f"m-{first}"
    assert answer.err.count("is invalid") == 1


def test_a_warning_of_the_server_reaches_the_log(repo: Repo) -> None:
    repo.by_hand("label", "namespace", repo.namespace, "pod-security.kubernetes.io/warn=restricted")
    repo.write("app/all.yaml", documents(*maps(20), deployment()))
    assert "would violate PodSecurity" in as_one_by_one(repo).err


def test_a_server_that_refuses_the_crowd_is_asked_one_by_one(repo: Repo, tmp_path: Path) -> None:
    repo.write("app/all.yaml", documents(*maps(20)))
    repo.only()
    busy = Instead(429, "TooManyRequests", "too many requests")
    answer = through(repo, tmp_path, lambda asked: busy if asked.step == "diff 1" else None)
    assert len(answer.changes) == 20
    assert "too many" not in answer.err


def test_a_set_that_brings_its_namespace_is_deployed_in_stages(repo: Repo) -> None:
    name = f"{repo.namespace}-new"
    inside = [config_map(f"m-{number}", name) for number in range(30)]
    repo.write(
        "app/all.yaml", documents({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}, *inside)
    )
    repo.configure({"path": "app", "tool": "kubectl"})
    repo.put_out()
    assert len(repo.config_maps(name)) == 30


def test_a_deploy_drift_and_diff_work_as_without(repo: Repo) -> None:
    repo.only(concurrency=3, prune=True, forceConflicts=True)
    repo.write("app/all.yaml", documents(*(config_map(f"m-{number}", data={"k": "1"}) for number in range(5))))
    repo.put_out()
    assert repo.config_maps() == {f"m-{number}" for number in range(5)}
    repo.by_hand("patch", "configmap", "m-3", "--patch", '{"data": {"k": "by hand"}}')
    drifted = {f"ConfigMap/{repo.namespace}/m-3": ["data.k"]}
    assert repo.drift().drift == drifted
    assert "by hand" in repo.run("diff", "app").out
    repo.write("app/all.yaml", documents(*(config_map(f"m-{number}", data={"k": "1"}) for number in range(4))))
    repo.put_out("--repair-drift")
    assert repo.config_maps() == {f"m-{number}" for number in range(4)}


def test_the_stacks_of_a_scan_share_lists_and_have_the_rows_that_they_have_alone(repo: Repo) -> None:
    names = [f"s{number:02}" for number in range(12)]
    repo.configure(*(repo.stack(name, prune=name == "s11") for name in names))
    for name in names:
        repo.write(f"{name}/all.yaml", documents(*maps(2, prefix=name)))
    repo.by_hand("apply", "--server-side", "-f", "-", content=documents(*(maps(1, prefix=it)[0] for it in names)))
    repo.by_hand("patch", "configmap", "s07-0", "--patch", '{"data": {"k": "by hand"}}')
    repo.by_hand("apply", "-f", "-", content=documents(config_map("s08-1", data={"k": "1"}, labels={"goes": "yes"})))
    repo.write("s09/all.yaml", documents(*maps(1, prefix="s09")))
    repo.write("s10/all.yaml", documents(*maps(2, "2", prefix="s10")))
    scan = repo.run("drift", "--format=json", "--concurrency=1")
    for name in names[6:]:
        assert {**scan.rows[name], "seconds": 0} == {**repo.drift(name).row, "seconds": 0}
    assert any("ConfigMap.v1." in argv for argv in scan.argv("get"))
    assert len([argv for argv in scan.argv("get") if "-f" in argv]) < len(names)
