from dataclasses import dataclass, replace
from typing import Any

import pytest

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.refusals import explain_apply_error, explain_diff_error
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED
from sluiceway.processes import Command, Outcome
from tests.adapters.kubectl.factories import (
    FinishedCommand,
    applied,
    entry,
    kubectl_for,
    live,
    manifest,
    owned_by,
    workplace,
)
from tests.adapters.kubectl.test_errors import TEXTS, reason_of
from tests.strategies import for_each

SET = (manifest(name="a"), replace(manifest(name="copy"), line=7))
DENIED = TEXTS["webhook-sentence.diff"]
CLIENT_SIDE: dict[str, Any] = {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}
SURGE: dict[str, Any] = {"f:spec": {"f:strategy": {"f:rollingUpdate": {"f:maxSurge": {}}}}}


@dataclass
class DryRun:
    """A runner that answers a dry run, where one is expected."""

    outcome: Outcome | None

    def run(self, command: Command) -> Outcome:
        assert "--dry-run=server" in command.argv
        assert self.outcome is not None
        return self.outcome

    def start(self, command: Command) -> FinishedCommand:
        return FinishedCommand(self.run(command))


def kubectl(dry_run: Outcome | None = None, manifests: tuple[Manifest, ...] = SET) -> Kubectl:
    return kubectl_for(workplace(DryRun(dry_run)), *manifests, inventory="sluiceway-fe2582ff40821a0e")


def took(stderr: str, *names: str) -> Outcome:
    return Outcome("exited", 1, "".join(f"configmap/{name} serverside-applied\n" for name in names).encode(), stderr)


@pytest.mark.parametrize(
    ("taken", "names"),
    [
        (["copy"], {"object": "a", "line": "1"}),
        (["a"], {"object": "copy", "line": "7"}),
        (["a", "copy"], {"object": "sluiceway-fe2582ff40821a0e", "inventory": "sluiceway-fe2582ff40821a0e"}),
    ],
)
def test_webhook_denial_is_attributed_to_the_first_unapplied_object(taken: list[str], names: dict[str, str]) -> None:
    outcome = took(DENIED, *taken)
    previewed, deployed = (
        explain_diff_error(kubectl(outcome), reason_of(DENIED)),
        explain_apply_error(kubectl(), outcome),
    )
    assert (previewed.exit_code, deployed.exit_code) == (2, 1)
    for reason in (previewed, deployed):
        assert names.items() <= reason.names.items()
        assert f"denied ConfigMap {names['object']}" in reason.text


@pytest.mark.parametrize("said", [DENIED, TEXTS["webhook-conflict.diff"]])
@pytest.mark.parametrize("dry_run", [Outcome("exited", 0), Outcome("timed-out"), took(TEXTS["refused.apply"])])
def test_no_object_is_guessed_if_the_dry_run_ends_differently(said: str, dry_run: Outcome) -> None:
    assert explain_diff_error(kubectl(dry_run), reason_of(said)) == reason_of(said)


def test_a_diff_that_crashed_is_explained_by_the_dry_run() -> None:
    reason = explain_diff_error(kubectl(took(TEXTS["uid.apply"], "a")), reason_of(TEXTS["webhook-conflict.diff"]))
    assert "web/a.yaml:7: the manifest of copy (configmaps) sets the metadata.uid" in reason.text


@for_each(
    [
        ("recreate.diff", applied(), None, "deploy once. Then make the change again and remove the field."),
        ("recreate.diff", entry("old", CLIENT_SIDE | SURGE), None, "Then make the change again and remove the field."),
        ("recreate.diff", entry("kubectl-create", SURGE), None, "and remove that field in the same edit."),
        ("recreate.diff", applied(), {"maxSurge": 1}, "The job log shows why."),
        ("csa-port.diff", entry("old", CLIENT_SIDE), None, "take the object over, and then make the change."),
        ("csa-port.diff", entry("helm", SURGE), None, "take the object over, and then make the change."),
        ("csa-port.diff", applied(), None, "The job log shows why."),
    ]
)
def test_advice_depends_on_field_ownership(said: str, holder: dict[str, Any], stated: Any, ending: str) -> None:
    reason = reason_of(TEXTS[said])
    kind, name = reason.names["kind"], reason.names["object"]
    metadata = owned_by(holder, annotations={LAST_APPLIED: "{}"})
    there = live(kind, name, metadata=metadata, spec={"strategy": {"rollingUpdate": {"maxSurge": 1}}})
    code = manifest(kind, name, spec={"strategy": {"rollingUpdate": stated}})
    assert explain_diff_error(kubectl(None, (code,)), reason, [there]).next_step.endswith(ending)


@for_each(
    [
        ("name-tab.diff", manifest(name="a\tb"), r"the cluster refuses ConfigMap 'a\tb' as invalid: metadata.name"),
        ("name-slash.diff", manifest(name="a/b"), "an object has an invalid name"),
        ("name-namespace.diff", manifest(namespace="a b"), "an object has an invalid namespace"),
        ("kind-space.diff", manifest("Config Map"), "an object has a kind or apiVersion that"),
        ("policy.apply", manifest(name="pol"), "the admission policy units-policy denied pol (configmaps)"),
    ]
)
def test_error_is_located_in_its_manifest(said: str, odd: Manifest, words: str) -> None:
    manifests = (*SET, manifest("Secret", "pol"), replace(odd, line=9))
    assert f"web/a.yaml:9: {words}" in locate_error(reason_of(TEXTS[said]), manifests, "kubectl diff").what
