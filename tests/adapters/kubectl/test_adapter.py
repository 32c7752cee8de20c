import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.adapters.kubectl.adapter import KubectlAdapter
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.cases import load_cases
from tests.adapters.kubectl.factories import applied, entry, live, owned_by, workplace
from tests.adapters.kubectl.preview.test_reading import Answers, changed, objects
from tests.strategies import for_each

CASES = load_cases("adapter")

adapter = KubectlAdapter()
CANARY = "c4n4ry-v4lue"


@dataclass
class Answering:
    """Answers every command alike, and keeps what it was asked."""

    outcome: Outcome
    calls: list[Command] = field(default_factory=list)

    def start(self, command: Command) -> Running:
        self.calls.append(command)
        return self

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()

    def wait(self) -> Outcome:
        return self.outcome


def check(outcome: Outcome) -> Reason | None:
    return adapter.check_version(Answering(outcome), Path("/repo"))


def printed(version: Any) -> Outcome:
    return Outcome("exited", 0, json.dumps({"clientVersion": {"gitVersion": version}}).encode())


@for_each(CASES["supported_version_is_accepted"])
def test_supported_version_is_accepted(version: str) -> None:
    assert check(printed(version)) is None


@for_each(["v1.33.99", "v1.9.0", "v0.99.0", "v1.33.5-eks-1", "v1.34.0-rc.1", "v1.34.0-alpha.3"])
def test_old_version_is_refused_with_found_and_needed_versions(version: str) -> None:
    reason = check(printed(version))
    assert reason is not None
    assert reason.kind == "tool-too-old"
    assert reason.names == {"found": version, "needed": "v1.34.0"}
    assert f"kubectl {version} is too old: v1.34.0 or newer is needed" in reason.text
    assert reason.next_step


@for_each(
    [
        b"",
        b"Client Version: v1.37.0\n",
        b"{}",
        b"[]",
        b'"v1.37.0"',
        b'{"clientVersion": "v1.37.0"}',
        b'{"clientVersion": {"gitVersion": 1}}',
        b'{"clientVersion": {"gitVersion": "v1.37"}}',
        b'{"clientVersion": {"gitVersion": "v1.37.x"}}',
        f'{{"clientVersion": {{"gitVersion": "{CANARY}"}}}}'.encode(),
        b'{"clientVersion": {"gitVersion": "v1.37.0\\n"}}',
        b"\xff",
        b"[" * 100_000,
    ]
)
def test_output_without_a_version_is_refused(stdout: bytes) -> None:
    reason = check(Outcome("exited", 1, stdout))
    assert reason is not None
    assert reason.kind == "unreadable-output"
    assert "clientVersion.gitVersion" in reason.text
    assert reason.names == {"needed": "v1.34.0"}
    assert CANARY not in f"{reason!r} {reason.text}"


def test_missing_kubectl_is_reported() -> None:
    reason = check(Outcome("not-started", None, b"", "kubectl: no such file"))
    assert reason is not None
    assert reason.kind == "tool-missing"
    assert "kubectl" in reason.text


def test_version_timeout_is_reported() -> None:
    reason = check(Outcome("timed-out", -2, limit=1))
    assert reason is not None
    assert reason.kind == "timed-out"


def test_version_check_runs_one_client_only_command() -> None:
    runner = Answering(printed("v1.37.1"))
    adapter.check_version(runner, Path("/repo"))
    assert [command.argv for command in runner.calls] == [("kubectl", "version", "--client", "--output=json")]
    assert runner.calls[0].cwd == Path("/repo")


def test_a_drift_check_runs_no_command_beyond_the_preview(tmp_path: Path) -> None:
    (tmp_path / "web").mkdir()
    (tmp_path / "web/a.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: w}\n")
    owners = owned_by(applied({"f:data": {"f:other": {}}}), entry("kubectl-patch", {"f:data": {"f:k": {}}}))
    key = live(name="kube-root-ca.crt", metadata={"uid": "random"})
    answers = Answers([changed()], objects(live(data={"k": "v"}, metadata=owners), key))
    place = workplace(answers, tmp_path)

    found = adapter.drift(place, adapter.preview(place, keep=False))

    assert [(change.changed_keys, change.holders[0].manager) for change in found.drift] == [
        (("data.k",), "kubectl-patch")
    ]
    assert answers.calls == ["diff", "get"]
