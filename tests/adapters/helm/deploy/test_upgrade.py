"""The deploy: which commands it runs, in which order, with which flags, and what it makes of their ends."""

from pathlib import Path

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.commands import PLAIN_MODE, RenderMode
from sluiceway.adapters.helm.deploy.preflight import check_render_is_stable
from sluiceway.adapters.helm.deploy.upgrade import deploy
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.model.changes import Change
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import End, Outcome
from tests.adapters.helm.scripted_runner import LOOKUP, HelmStack, exited, helm_stack, printed
from tests.adapters.helm.test_errors import TEXTS

HERE = Path(__file__).parents[1]
CANARY = "c4n4ry-v4lue"
RENDER = f"""\
---
# Source: web/templates/a.yaml
apiVersion: v1
kind: ConfigMap
metadata: {{name: settings}}
---
# Source: web/templates/s.yaml
apiVersion: v1
kind: Secret
metadata: {{name: token}}
stringData: {{password: {CANARY}}}
"""
CHANGES = (
    Change("ConfigMap/shop/settings", "ConfigMap", "shop/settings", "update", changed_keys=("data.k",)),
    Change("ConfigMap/shop/old", "ConfigMap", "shop/old", "delete"),
    Change("ConfigMap/shop/kept", "ConfigMap", "shop/kept", "none", tracking="forget"),
    Change("Secret/shop/token", "Secret", "shop/token", "create"),
)
NOT_DEPLOYED = ("nothing was deployed",)

TEMPLATE = "helm template web ./web --namespace=shop --dry-run=server"
VERSION = "helm version --template={{.Version}}"
METADATA = "helm get metadata web --namespace=shop --output=json"
HISTORY = "helm history web --namespace=shop --output=json"


def upgrade(*flags: str) -> str:
    return " ".join(
        ("helm upgrade web ./web --namespace=shop --install --reset-values", *flags, "--hide-notes --skip-crds")
    )


def plan(render: str = RENDER, mode: RenderMode = PLAIN_MODE) -> HelmPlan:
    return HelmPlan(ReleaseReadings(manifests.parse_manifests(render, "shop"), mode=mode), CHANGES)


def metadata(name: str) -> Outcome:
    return printed((HERE / "metadata" / f"{name}.json").read_bytes())


def steps(here: HelmStack) -> list[str]:
    """Return the command lines, without the readings of the release and of its objects."""
    return [line for line in here.runner.lines if not line.startswith((HISTORY, LOOKUP))]


def at(tmp_path: Path, helm: str = "v4.3.0", ended: Outcome | None = None, **answers: Outcome) -> HelmStack:
    """Set up a stack; each of ``answers`` is a command, with a line for each space (``get_metadata``)."""
    return helm_stack(
        tmp_path,
        {
            "helm template": printed(RENDER),
            "helm version": printed(helm),
            "helm get metadata": metadata("own-4.3.0"),
            "helm upgrade": ended or printed(),
        }
        | {f"helm {name.replace('_', ' ')}": outcome for name, outcome in answers.items()},
    )


def run(here: HelmStack, *, repair: bool = False, render: str = RENDER) -> Deployed | Failure:
    return returns_failure(deploy)(here.workplace, plan(render), repair_drift=repair)


def failed(here: HelmStack, *, repair: bool = False, render: str = RENDER) -> Failure:
    result = run(here, repair=repair, render=render)
    assert isinstance(result, Failure)
    assert result.done == ()
    return result


# the order, and the flags


@pytest.mark.parametrize(
    ("version", "flag"),
    [
        ("v3.18.0", "--atomic"),
        ("v3.22.0", "--atomic"),
        ("v4.0.0", "--rollback-on-failure"),
        ("v5.1.0", "--rollback-on-failure"),
    ],
)
def test_rollback_flag_depends_on_helm_version(tmp_path: Path, version: str, flag: str) -> None:
    here = at(tmp_path, version)
    assert isinstance(run(here), Deployed)
    assert steps(here) == [TEMPLATE, VERSION, upgrade(flag)]
    assert [command.argv[1] for command in here.runner.calls if command.writes] == ["upgrade"]


@pytest.mark.parametrize(
    ("version", "release", "flags"),
    [
        ("v4.3.0", "own-4.3.0", ["--rollback-on-failure", "--force-conflicts"]),
        ("v4.3.0", "of-helm-3-4.3.0", ["--rollback-on-failure"]),
        ("v4.3.0", "of-helm-3-upgraded-4.3.0", ["--rollback-on-failure"]),
    ],
)
def test_repair_forces_conflicts_only_for_a_server_side_release(
    tmp_path: Path, version: str, release: str, flags: list[str]
) -> None:
    here = at(tmp_path, version, get_metadata=metadata(release))
    assert isinstance(run(here, repair=True), Deployed)
    assert steps(here) == [TEMPLATE, VERSION, METADATA, upgrade(*flags)]


def test_a_repair_with_helm_3_reads_no_metadata(tmp_path: Path) -> None:
    here = at(tmp_path, "v3.18.0")
    assert isinstance(run(here, repair=True), Deployed)
    assert steps(here) == [TEMPLATE, VERSION, upgrade("--atomic")]


def test_deploy_renders_with_validate_if_the_preview_did(tmp_path: Path) -> None:
    here = at(tmp_path, "v3.18.0")
    assert isinstance(
        returns_failure(deploy)(here.workplace, plan(mode=RenderMode(validate=True)), repair_drift=False), Deployed
    )
    assert here.runner.lines[0] == TEMPLATE.replace(" --dry-run", " --validate --dry-run")


def test_the_options_of_the_stack_are_passed(tmp_path: Path) -> None:
    here = helm_stack(
        tmp_path,
        {"helm template": printed(RENDER), "helm version": printed("v4.3.0"), "helm upgrade": printed()},
        chart="oci://example.com/web",
        version="1.2.3",
        valuesFiles=["a.yaml", "b.yaml"],
        createNamespace=True,
    )
    assert isinstance(run(here), Deployed)
    chart, files = "web oci://example.com/web --namespace=shop --version=1.2.3", "--values=a.yaml --values=b.yaml"
    assert steps(here) == [
        f"helm template {chart} --dry-run=server {files}",
        VERSION,
        (
            f"helm upgrade {chart} --install --reset-values --rollback-on-failure --create-namespace --hide-notes"
            f" {files} --skip-crds"
        ),
    ]


def test_result_lists_all_applied_and_deleted_objects(tmp_path: Path) -> None:
    result = run(at(tmp_path, "v4.3.0"))
    assert isinstance(result, Deployed)
    assert result.done == (*(f"applied {it}" for it in plan().applied), "deleted ConfigMap/shop/old")


def test_secrets_of_the_new_render_are_masked_before_the_upgrade(tmp_path: Path) -> None:
    here = at(tmp_path)
    run(here)
    assert steps(here)[here.masked[CANARY] :] == [VERSION, upgrade("--rollback-on-failure")]


def test_chart_values_are_masked_before_the_first_command(tmp_path: Path) -> None:
    here = at(tmp_path)
    (here.workplace.directory / "web" / "values.yaml").write_text("password: v4lue-of-the-chart\n")
    here.runner.answers = {"helm template": exited()}
    failed(here)
    assert here.masked["v4lue-of-the-chart"] == 0


# what deploys nothing


def test_a_render_that_fails_deploys_nothing(tmp_path: Path) -> None:
    here = at(tmp_path, template=exited(TEXTS["template.required-template-4.3.0"]))
    result = failed(here)
    assert steps(here) == [TEMPLATE]
    assert result.reason.text.startswith("helm template exited with code 1: the chart's template ")
    assert (result.notes, result.moved) == (NOT_DEPLOYED, False)


@pytest.mark.parametrize(
    ("before", "after", "objects"),
    [
        ("name: settings", "name: other", "ConfigMap/shop/other, ConfigMap/shop/settings"),
        (CANARY, "another-v4lue", "Secret/shop/token"),
    ],
)
def test_changed_render_is_reported_as_moved_and_deploys_nothing(
    tmp_path: Path, before: str, after: str, objects: str
) -> None:
    here = at(tmp_path)
    result = failed(here, render=RENDER.replace(before, after))
    assert steps(here) == [TEMPLATE]
    assert result.moved
    assert (result.reason.detail, dict(result.reason.names)) == ("random-render", {"objects": objects})
    assert f"the chart renders differently than it did for the preview: {objects}. " in result.reason.text
    assert result.notes == NOT_DEPLOYED
    assert "v4lue" not in f"{result!r} {result.reason.text}"


def test_comments_and_test_hooks_do_not_count_as_a_changed_render(tmp_path: Path) -> None:
    test = "apiVersion: v1\nkind: Pod\nmetadata: {name: test-x7k2p, annotations: {helm.sh/hook: test}}\n"
    assert isinstance(
        returns_failure(deploy)(at(tmp_path).workplace, plan(f"{RENDER}# a comment\n---\n{test}"), repair_drift=False),
        Deployed,
    )


def test_message_shows_five_objects_and_names_lists_all(tmp_path: Path) -> None:
    more = "".join(f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: m{number}}}\n" for number in range(7))
    result = failed(at(tmp_path), render=RENDER + more)
    assert "ConfigMap/shop/m4 and 2 more" in result.reason.text
    assert result.reason.names["objects"].endswith("ConfigMap/shop/m6")


@pytest.mark.parametrize(
    ("version", "kind"),
    [
        (printed("v3.17.4"), "tool-too-old"),
        (printed(CANARY), "unreadable-output"),
        (exited(CANARY), "unreadable-output"),
        (Outcome("timed-out", -2, limit=1), "timed-out"),
        (Outcome("interrupted"), "tool-error"),
    ],
)
def test_a_version_that_cannot_be_read_deploys_nothing(tmp_path: Path, version: Outcome, kind: str) -> None:
    here = at(tmp_path, version=version)
    result = failed(here, repair=True)
    assert steps(here) == [TEMPLATE, VERSION]
    assert (result.reason.kind, result.notes) == (kind, NOT_DEPLOYED)
    assert CANARY not in f"{result!r} {result.reason.text}"


@pytest.mark.parametrize(
    ("found", "kind"),
    [
        (exited(TEXTS["not-found.metadata-4.3.0"]), "tool-error"),
        (printed(""), "unreadable-output"),
        (printed("[" * 100_000), "unreadable-output"),
        (printed("[]"), "unreadable-output"),
        (printed("{}"), "unreadable-output"),
        (printed('{"name": "other", "applyMethod": "ssa"}'), "unreadable-output"),
        (printed(f'{{"name": "web", "applyMethod": "{CANARY}"}}'), "unreadable-output"),
        (printed('{"name": "web", "applyMethod": null}'), "unreadable-output"),
        (printed('{"name": "web", "applyMethod": ["ssa"]}'), "unreadable-output"),
    ],
)
def test_unreadable_metadata_deploys_nothing(tmp_path: Path, found: Outcome, kind: str) -> None:
    here = at(tmp_path, get_metadata=found)
    result = failed(here, repair=True)
    assert steps(here) == [TEMPLATE, VERSION, METADATA]
    assert (result.reason.kind, result.notes) == (kind, NOT_DEPLOYED)
    assert CANARY not in f"{result!r} {result.reason.text}"


@pytest.mark.parametrize(
    ("render", "detail"),
    [(printed(RENDER.replace(CANARY, "drawn")), "random-render"), (printed(RENDER), None), (exited(), None)],
)
def test_stability_check_fails_only_if_the_renders_differ(tmp_path: Path, render: Outcome, detail: str | None) -> None:
    found = returns_failure(check_render_is_stable)(
        at(tmp_path, template=render).workplace, plan(mode=RenderMode(schemas=False))
    )
    assert (found.reason.detail if found else None, found is None) == (detail, detail is None)


# an upgrade that failed, after which the cluster tells nothing


@pytest.mark.slow
@pytest.mark.parametrize("version", ["3.18.0", "4.3.0"])
@pytest.mark.parametrize(
    ("case", "detail", "note"),
    [
        ("rolled-back-timeout.upgrade", "not-ready", "helm reports that it rolled the release back; hooks and "),
        ("uninstalled-invalid.upgrade", None, "helm reports that it uninstalled the release; hooks, "),
        ("rollback-timeout.upgrade", "rollback-failed", "both the deploy and its rollback are incomplete. "),
    ],
)
def test_failed_upgrade_is_described_from_stderr(
    tmp_path: Path, case: str, version: str, detail: str | None, note: str
) -> None:
    here = at(tmp_path, f"v{version}", exited(TEXTS[f"{case}-{version}"]))
    result = failed(here)
    assert result.reason.detail == detail
    assert len(result.notes) == 1
    assert result.notes[0].startswith(note)
    assert not result.moved
    assert len(steps(here)) == 3


def test_failed_uninstall_warns_that_objects_may_remain(tmp_path: Path) -> None:
    result = failed(at(tmp_path, "v3.18.0", exited(TEXTS["forbidden.install-3.18.0"])))
    assert result.notes[0].startswith("some or all of the objects that this first deploy created may still exist. ")


@pytest.mark.parametrize(
    ("cause", "detail"),
    [
        ('Put "http://127.0.0.1:1/api/v1/namespaces/shop/secrets/sh.helm.release.v1.web.v2": EOF', None),
        ('secrets "sh.helm.release.v1.web.v2" is forbidden: User "robot" cannot update resource "secrets"', "denied"),
    ],
)
def test_failure_to_store_the_release_reports_unknown_progress(tmp_path: Path, cause: str, detail: str | None) -> None:
    result = failed(at(tmp_path, ended=exited(f"Error: UPGRADE FAILED: update: failed to update: {cause}\n")))
    assert result.reason.detail == detail
    (note,) = result.notes
    assert note.startswith("it is unknown how far the deploy got")


@pytest.mark.parametrize("version", ["3.18.0", "4.3.0"])
def test_concurrent_deploy_reports_nothing_deployed(tmp_path: Path, version: str) -> None:
    result = failed(at(tmp_path, f"v{version}", exited(TEXTS[f"pending.upgrade-{version}"])))
    assert (result.reason.detail, result.notes) == ("release-pending", NOT_DEPLOYED)


@pytest.mark.parametrize("ended", ["timed-out", "interrupted"])
@pytest.mark.parametrize("version", ["3.18.0", "4.3.0"])
def test_interrupted_upgrade_warns_that_rollback_may_be_incomplete(tmp_path: Path, version: str, ended: End) -> None:
    stderr = TEXTS[f"interrupted.upgrade-{version}"]
    result = failed(at(tmp_path, f"v{version}", Outcome(ended, 1, b"", stderr, limit=10)))
    (note,) = result.notes
    # Helm's upgrade goes on beside its rollback: seen, objects of the deploy and objects that it had deleted.
    assert note.startswith("helm reports that it rolled the release back")
    assert "may have its new state, or be gone" in note


@pytest.mark.slow
@pytest.mark.parametrize(
    "outcome",
    [
        Outcome("timed-out", -9, limit=10),
        Outcome("interrupted", -9),
        Outcome("interrupted", 1, b"", TEXTS["kind-unknown.upgrade-4.3.0"]),
        Outcome("too-large", -2),
        exited(code=-9),
        exited(code=1),
        exited(f"{CANARY}\n", code=2),
    ],
)
def test_unknown_outcome_advises_a_drift_check(tmp_path: Path, outcome: Outcome) -> None:
    result = failed(at(tmp_path, ended=outcome))
    (note,) = result.notes
    assert note.startswith("it is unknown how far the deploy got. `sluiceway drift` checks the cluster")


@pytest.mark.parametrize("ended", ["interrupted", "timed-out", "not-started"])
def test_upgrade_that_never_started_reports_nothing_deployed(tmp_path: Path, ended: End) -> None:
    assert failed(at(tmp_path, ended=Outcome(ended, None, limit=1))).notes == NOT_DEPLOYED


def test_conflict_advises_repair_drift(tmp_path: Path) -> None:
    result = failed(at(tmp_path, ended=exited(TEXTS["conflict.one-4.3.0"])))
    assert dict(result.reason.names) == {"manager": "kubectl-patch", "field": "data.k", "object": "ConfigMap settings"}
    assert "offers a repair, which takes it back" in result.reason.next_step
