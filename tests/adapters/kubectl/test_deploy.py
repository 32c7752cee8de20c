import hashlib
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.deploy import deploy
from sluiceway.adapters.kubectl.plan import Applied, KubectlPlan
from sluiceway.adapters.kubectl.pruning.inventory import Listed
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.made import live

RETRIED = "This is non-fatal and will be retried next time you apply. Error: "


class Warned:
    """Applies, and says something on the way. Every other command is an error."""

    def __init__(self, said: str = "", applied: bytes = b"configmap/a serverside-applied\n") -> None:
        self._outcome = Outcome("exited", 0, applied, said)

    def run(self, command: Command) -> Outcome:
        assert command.argv[1] == "apply"
        return self._outcome

    def start(self, command: Command) -> Running:
        raise AssertionError(command)


def deployed(private: Path, said: str) -> Deployed | Failure:
    session = Session.at(Workplace(Stack("web", "web", "kubectl"), private, Warned(said), private))
    session.commands.manifests.write_bytes(b"")
    return deploy(session, KubectlPlan(session.commands, hashlib.sha256(b"").hexdigest(), ()))


@pytest.mark.parametrize(
    ("what", "error", "names"),
    [
        ("failed to re-apply configuration after performing", 'Job.batch "j" is invalid: spec', "Job.batch j"),
        ("failed to migrate", 'configmaps "m" is forbidden: x', "configmaps m"),
        ("server rejected managed fields migration to", "the server is away", "an object"),
    ],
)
def test_a_deploy_fails_that_kubectl_only_warns_of(tmp_path: Path, what: str, error: str, names: str) -> None:
    result = deployed(tmp_path, f"Warning: {what} Server-Side Apply. {RETRIED}{error}\n")
    assert isinstance(result, Failure)
    assert result.reason.names == {"objects": names}


def test_another_warning_fails_no_deploy(tmp_path: Path) -> None:
    assert isinstance(deployed(tmp_path, "Warning: failed to see why this is deprecated\n"), Deployed)


GOES = Candidate(Listed("v1", "ConfigMap", None, "a"), live())
STATED = Applied("configmap/a", "ConfigMap/other/a", created=False)


@pytest.mark.parametrize(
    ("said", "stated"),
    [
        (b"configmap/b serverside-applied\nconfigmap/a serverside-applied\n", ()),
        # kubectl names no namespace: one of the two may be the one that should go.
        (2 * b"configmap/a serverside-applied\n", (STATED,)),
    ],
)
def test_what_kubectl_has_just_applied_is_not_deleted(tmp_path: Path, said: bytes, stated: tuple[Applied, ...]) -> None:
    session = Session.at(Workplace(Stack("web", "web", "kubectl"), tmp_path, Warned(applied=said), tmp_path))
    session.commands.manifests.write_bytes(b"")
    plan = KubectlPlan(session.commands, hashlib.sha256(b"").hexdigest(), stated, deletes=(GOES,))

    result = deploy(session, plan)

    assert isinstance(result, Failure)
    assert result.reason.names == {"objects": "ConfigMap/t/a"}
    assert result.notes == ("the set was applied, and nothing was deleted",)


def test_an_object_of_the_same_name_in_another_namespace_stops_no_delete(tmp_path: Path) -> None:
    place = Workplace(Stack("web", "web", "kubectl"), tmp_path, Warned(), tmp_path)
    session = Session.at(place)
    session.commands.manifests.write_bytes(b"")
    plan = KubectlPlan(session.commands, hashlib.sha256(b"").hexdigest(), (STATED,), deletes=(GOES,))

    with pytest.raises(AssertionError):  # it goes on, and reads what should go
        deploy(session, plan)


def test_a_name_with_a_space_is_read_as_applied(tmp_path: Path) -> None:
    role = Applied("role.rbac.authorization.k8s.io/a b", "Role.rbac.authorization.k8s.io/t/a b", created=True)
    runner = Warned(applied=f"{role.word} serverside-applied\n".encode())
    session = Session.at(Workplace(Stack("web", "web", "kubectl"), tmp_path, runner, tmp_path))
    session.commands.manifests.write_bytes(b"")

    result = deploy(session, KubectlPlan(session.commands, hashlib.sha256(b"").hexdigest(), (role,)))

    assert result == Deployed((f"applied {role.address}",))
