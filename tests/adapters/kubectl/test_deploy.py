from pathlib import Path
from unittest.mock import patch

import pytest

from sluiceway.adapters.errors import StepFailed, returns_failure
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.deploy import prune
from sluiceway.adapters.kubectl.deploy.deploy import deploy_plan
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE
from sluiceway.adapters.kubectl.pruning.inventory import Inventory
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.factories import kubectl_for, live, manifest, workplace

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


@returns_failure
def deployed(private: Path, runner: Warned, *pairs: Pair, deletes: tuple[Candidate, ...] = ()) -> Deployed | Failure:
    place, manifests = workplace(runner, private), tuple(each.manifest for each in pairs)
    pruning = Pruning(Inventory("inventory"), deletes=deletes)
    saved = SavedSet(kubectl_for(place), Rendered(b"", manifests), b"", pruning).write()
    return deploy_plan(place, KubectlPlan(saved, pairs))


@pytest.mark.parametrize(
    ("what", "error", "names"),
    [
        ("failed to re-apply configuration after performing", 'Job.batch "j" is invalid: spec', "Job.batch j"),
        ("failed to migrate", 'configmaps "m" is forbidden: x', "configmaps m"),
        ("server rejected managed fields migration to", "the server is away", "an object"),
    ],
)
def test_error_that_kubectl_reports_as_a_warning_fails_the_deploy(
    tmp_path: Path, what: str, error: str, names: str
) -> None:
    result = deployed(tmp_path, Warned(f"Warning: {what} Server-Side Apply. {RETRIED}{error}\n"))
    assert isinstance(result, Failure)
    assert result.reason.names == {"objects": names}


def test_other_warnings_do_not_fail_the_deploy(tmp_path: Path) -> None:
    assert isinstance(deployed(tmp_path, Warned("Warning: failed to see why this is deprecated\n")), Deployed)


GOES = Candidate(ObjectRef("v1", "ConfigMap", None, "a"), live())
STATED = Pair(manifest(namespace="other"), live(namespace="other"), address="ConfigMap/other/a")


@pytest.mark.parametrize(
    ("said", "stated"),
    [
        (b"configmap/b serverside-applied\nconfigmap/a serverside-applied\n", ()),
        # kubectl names no namespace: one of the two may be the one that should go.
        (2 * b"configmap/a serverside-applied\n", (STATED,)),
    ],
)
def test_object_that_was_just_applied_is_not_deleted(tmp_path: Path, said: bytes, stated: tuple[Pair, ...]) -> None:
    result = deployed(tmp_path, Warned(applied=said), *stated, deletes=(GOES,))

    assert isinstance(result, Failure)
    assert result.reason.names == {"objects": "ConfigMap/t/a"}
    assert result.notes == ("the set was applied, and nothing was deleted",)


def test_an_object_of_the_same_name_in_another_namespace_stops_no_delete(tmp_path: Path) -> None:
    with pytest.raises(AssertionError):  # it goes on, and reads what should go
        deployed(tmp_path, Warned(), STATED, deletes=(GOES,))


def test_a_name_with_a_space_is_read_as_applied(tmp_path: Path) -> None:
    stated = manifest("Role", "a b", version="rbac.authorization.k8s.io/v1")
    role = Pair(stated, None, address="Role.rbac.authorization.k8s.io/t/a b")

    result = deployed(tmp_path, Warned(applied=b"role.rbac.authorization.k8s.io/a b serverside-applied\n"), role)

    assert result == Deployed((f"applied {role.address}",))


def test_prune_file_that_changed_after_the_apply_deletes_nothing(tmp_path: Path) -> None:
    kubectl = kubectl_for(workplace(Warned(), tmp_path))
    saved = SavedSet(kubectl, Rendered(b"", ()), b"", Pruning(Inventory("inventory"), deletes=(GOES,))).write()
    plan = KubectlPlan(saved, prune_digest=kubectl.files.write(PRUNE_FILE, b"what the row named"))
    kubectl.files.write(PRUNE_FILE, b"another object")

    with patch.object(prune, "recheck_deletes", return_value={}), pytest.raises(StepFailed) as caught:
        prune.prune(kubectl, plan, applied=())

    assert "the prune file" in caught.value.reason.what
