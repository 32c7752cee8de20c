import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.kubectl.pruning.candidates import (
    CandidateSearch,
    read_at_any_version,
    reread_if_version_unserved,
)
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.factories import FinishedCommand, kubectl_for, workplace

WIDGET = ObjectRef("e.com/v1", "Widget", None, "w")
NOT_SERVED = "Error from server (NotFound): the server could not find the requested resource\n"
SILENT = "Error from server (ServiceUnavailable): the server is currently unable to handle the request\n"


def versions(*names: str) -> str:
    return json.dumps({"kind": "APIGroup", "versions": [{"groupVersion": f"e.com/{name}"} for name in names]})


@dataclass
class Server:
    """Serves parts of an API: each is what it answers, or the error; and no kind at all."""

    parts: Mapping[str, str]
    calls: list[str] = field(default_factory=list)

    def start(self, command: Command) -> Running:
        part = command.argv[-1].removeprefix("--raw=/apis/")
        if part == command.argv[-1]:
            return FinishedCommand(
                Outcome("exited", 1, b"", f'error: the server doesn\'t have a resource type "{WIDGET.kind}"')
            )
        self.calls.append(part)
        answer = self.parts.get(part, NOT_SERVED)
        failed = answer.startswith("Error")
        return FinishedCommand(
            Outcome("exited", int(failed), b"" if failed else answer.encode(), answer if failed else "")
        )

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


@returns_failure
def read(tmp_path: Path, server: Server, *listed: ObjectRef) -> CandidateSearch | Failure:
    return read_at_any_version(kubectl_for(workplace(server, tmp_path)), [*listed])


def found(tmp_path: Path, item: ObjectRef, **parts: str) -> CandidateSearch | Failure:
    return read(tmp_path, Server({name.replace("_", "/"): answer for name, answer in parts.items()}), item)


@pytest.mark.parametrize(
    "parts",
    [{}, {"e.com": versions()}, {"e.com": versions("v1")}, {"e.com": versions("v1"), "e.com_v1": "{}"}],
)
def test_kind_is_gone_if_no_version_of_its_group_serves_it(tmp_path: Path, parts: dict[str, str]) -> None:
    assert found(tmp_path, WIDGET, **parts) == CandidateSearch(notes=("Widget.e.com w is gone with its kind",))


def test_group_is_queried_once_for_many_objects(tmp_path: Path) -> None:
    server = Server({"e.com": versions("v1"), "e.com/v1": "{}"})
    result = read(tmp_path, server, WIDGET, replace(WIDGET, name="x"), replace(WIDGET, name="y"))
    assert isinstance(result, CandidateSearch)
    assert len(result.notes) == 3
    assert server.calls == ["e.com", "e.com/v1"]


def test_unknown_core_kind_is_gone_without_a_query(tmp_path: Path) -> None:
    result = found(tmp_path, ObjectRef("v1", "Widget", None, "w"))
    assert result == CandidateSearch(notes=("Widget w is gone with its kind",))


@pytest.mark.parametrize(
    "parts",
    [
        {"e.com": SILENT},
        {"e.com": versions("v1"), "e.com_v1": SILENT},
        {"e.com": versions("v2", "v1"), "e.com_v2": "{}", "e.com_v1": SILENT},
    ],
)
def test_a_kind_whose_server_does_not_answer_is_not_gone(tmp_path: Path, parts: dict[str, str]) -> None:
    result = found(tmp_path, WIDGET, **parts)
    assert isinstance(result, Failure)
    assert "a part of the cluster's API does not answer" in result.reason.text


# what kubectl does not find at a version that it remembers


def kinds(*names: str) -> str:
    return json.dumps({"kind": "APIResourceList", "resources": [{"name": "x", "kind": name} for name in names]})


@returns_failure
def looked(tmp_path: Path, server: Server, *missing: ObjectRef) -> CandidateSearch | Failure:
    return reread_if_version_unserved(kubectl_for(workplace(server, tmp_path)), missing)


def test_object_missing_at_a_served_version_is_gone(tmp_path: Path) -> None:
    server = Server({"e.com/v1": kinds("Widget")})
    assert looked(tmp_path, server, WIDGET, replace(WIDGET, name="x")) == CandidateSearch()
    assert server.calls == ["e.com/v1"]


@pytest.mark.parametrize("parts", [{}, {"e.com/v1": kinds("Gadget")}, {"e.com/v1": "{}"}])
def test_object_missing_at_an_unserved_version_is_looked_up_again(tmp_path: Path, parts: dict[str, str]) -> None:
    assert looked(tmp_path, Server(parts), WIDGET) == CandidateSearch(notes=("Widget.e.com w is gone with its kind",))


def test_failed_version_query_fails_the_search(tmp_path: Path) -> None:
    assert isinstance(looked(tmp_path, Server({"e.com/v1": SILENT}), WIDGET), Failure)


def test_stable_built_in_versions_are_not_queried(tmp_path: Path) -> None:
    server = Server({})
    stable = (("v1", "ConfigMap"), ("apps/v1", "Deployment"), ("networking.k8s.io/v1", "Ingress"))
    assert (
        looked(tmp_path, server, *(ObjectRef(version, kind, None, "a") for version, kind in stable))
        == CandidateSearch()
    )
    assert server.calls == []
    looked(tmp_path, server, ObjectRef("policy/v1beta1", "Widget", None, "a"))
    assert server.calls[0] == "policy/v1beta1"
