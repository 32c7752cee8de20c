"""The readings of a release: which commands are started, in which order, and what fails."""

from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.adapters.helm.commands import RELEASE_TEMPLATE
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.model.reasons import Kind
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome
from sluiceway.processes.streams import StderrFilter
from tests.adapters.helm.builders import (
    RELEASE_NOT_FOUND,
    Tree,
    combine_cases,
    config,
    hook,
    kube_object,
    manifest,
    release_output,
)
from tests.adapters.helm.scenes import (
    CANARY,
    CHART,
    LOOKUP,
    NEW,
    OLD,
    RELEASE,
    RENDER,
    RENDER_UPGRADE,
    SHORT_VERSION,
    PreviewScene,
)
from tests.adapters.helm.scripted_runner import exited, printed
from tests.strategies import for_each


@pytest.fixture
def scene(tmp_path: Path) -> PreviewScene:
    return PreviewScene(tmp_path)


def in_a_scene(check: Callable[..., None]) -> Callable[..., None]:
    """Give each case of a table a scene of its own."""

    def run(*case: Any) -> None:
        with TemporaryDirectory() as root:
            check(PreviewScene(Path(root)), *case)

    return run


# commands


GET = f"helm get all web --namespace=shop --template={RELEASE_TEMPLATE}"
RENDERS = "--dry-run=server"


def test_stack_in_sync_needs_one_render_and_no_lookup(scene: PreviewScene) -> None:
    assert scene.row().diff.changes == ()
    assert scene.runner.lines == [SHORT_VERSION, GET, f"{RENDER_UPGRADE} {RENDERS}"]
    assert [event for event in scene.events if not event.startswith("conceal")] == [
        RELEASE,
        SHORT_VERSION,
        RENDER_UPGRADE,
    ]


def test_version_and_values_files_are_handed_to_the_render(scene: PreviewScene) -> None:
    scene.row(version="1.2.3", valuesFiles=["a.yaml", "b.yaml"])
    chart, values = f"{CHART} --version=1.2.3", "--values=a.yaml --values=b.yaml"
    assert scene.runner.lines == [
        SHORT_VERSION,
        GET,
        f"helm template {chart} --is-upgrade {RENDERS} {values}",
    ]


def test_commands_run_in_stack_directory_with_private_tmpdir(scene: PreviewScene) -> None:
    scene.row()
    for command in scene.runner.calls:
        assert command.cwd == scene.root / "stack"
        assert command.env == {"TMPDIR": str(scene.root / "private")}
        assert not command.writes
        assert not command.shown


def test_release_not_found_is_an_expected_answer(scene: PreviewScene) -> None:
    scene.row()
    assert scene.runner.calls[1].answers == {RELEASE_NOT_FOUND.strip()}


def test_secrets_are_masked_before_waiting_for_the_next_command(scene: PreviewScene) -> None:
    old, new = kube_object("Secret", stringData={"p": "old-one"}), kube_object("Secret", data={"p": "bmV3LW9uZQ=="})
    scene.release, scene.render = printed(release_output(old)), printed(manifest(new))
    scene.row()
    assert scene.events.index("conceal old-one") < scene.events.index(RENDER_UPGRADE)
    assert scene.events.index(RENDER_UPGRADE) < scene.events.index("conceal new-one") < scene.events.index(LOOKUP)


def test_chart_values_are_masked_before_waiting_for_any_command(scene: PreviewScene) -> None:
    scene.values = "password: of-a-file\n"
    scene.row()
    assert scene.events[0] == "conceal of-a-file"


# the render of a deploy; an older recording has the plain one, and may have that one too


ONLY_INSTALL, ONLY_UPGRADE = config("of-the-install"), config("of-the-upgrade")


def test_install_only_object_is_not_a_change_in_an_old_recording(scene: PreviewScene) -> None:
    scene.which = printed()
    scene.render, scene.again = printed(manifest(OLD, ONLY_INSTALL)), printed(manifest(OLD))
    found = scene.row()
    assert (found.diff.changes, found.notes) == ((), ())
    assert scene.runner.lines[-1] == f"{RENDER_UPGRADE} --validate {RENDERS}"


def test_an_install_that_only_the_plugin_refused_fails_in_an_older_recording(scene: PreviewScene) -> None:
    scene.which, scene.release, scene.diff = printed(), exited(RELEASE_NOT_FOUND), exited()
    assert scene.refusal().what == "helm diff upgrade exited with code 1"


def test_upgrade_only_object_is_a_change(scene: PreviewScene) -> None:
    scene.again = printed(manifest(OLD, ONLY_UPGRADE))
    found = scene.row()
    assert [(change.op, change.address) for change in found.diff.changes] == [
        ("create", "ConfigMap/shop/of-the-upgrade")
    ]
    assert found.notes == ()


def test_preview_does_not_run_the_diff_plugin(scene: PreviewScene) -> None:
    scene.render = printed(manifest(NEW))
    assert scene.changes() == ["update ConfigMap/shop/a data.k"]
    assert scene.started == ["version --short", "get all", "template web"]


@pytest.mark.parametrize(
    ("version", "release", "flags"),
    [
        ("v3.18.0", printed(release_output(OLD)), "--is-upgrade --validate "),
        ("v3.18.0", exited(RELEASE_NOT_FOUND), "--validate "),
        ("v4.3.0", printed(release_output(OLD)), "--is-upgrade "),
        ("v4.3.0", exited(RELEASE_NOT_FOUND), ""),
    ],
)
def test_only_helm_3_renders_with_validate(scene: PreviewScene, version: str, release: Outcome, flags: str) -> None:
    scene.which, scene.release = printed(version), release
    scene.row()
    assert [line for line in scene.runner.lines if line.startswith(f"{RENDER} web")] == [
        f"{RENDER} {CHART} {flags}{RENDERS}"
    ]


def test_difference_from_helm_3_built_in_capabilities_is_not_a_change(scene: PreviewScene) -> None:
    """Tried: ``helm template --dry-run=server`` of Helm 3 has ``.Capabilities`` of its own (v1.20.0 and 57 APIs)."""
    scene.which = printed("v3.18.0")
    scene.render, scene.again = printed(manifest(NEW)), printed(manifest(OLD))
    assert scene.row().diff.changes == ()


# objects of one name


def test_a_chart_that_renders_one_object_twice_fails(scene: PreviewScene) -> None:
    first, second = manifest(OLD, source="web/templates/a.yaml"), manifest(NEW, source="web/templates/b.yaml")
    scene.render = printed(first + second)
    reason = scene.refusal()
    assert reason.kind == "preparation-failed"
    assert reason.what == "the chart renders ConfigMap/shop/a twice (web/templates/a.yaml and web/templates/b.yaml)"
    assert reason.names == {"object": "ConfigMap/shop/a", "file": "web/templates/b.yaml"}


def test_a_chart_that_renders_one_object_twice_only_as_an_upgrade_fails(scene: PreviewScene) -> None:
    scene.render, scene.again = printed(manifest(NEW)), printed(manifest(OLD, NEW))
    assert "renders ConfigMap/shop/a twice (web/templates/all.yaml)" in scene.refusal().what


@pytest.mark.parametrize("trees", [(OLD, hook(OLD)), (OLD, config("b"), kube_object("Secret"))])
def test_a_hook_of_the_same_name_is_another_object(scene: PreviewScene, trees: tuple[Tree, ...]) -> None:
    scene.render, scene.release = printed(manifest(*trees)), printed(release_output(*trees))
    assert scene.row().diff.changes == ()


def test_object_stored_twice_is_compared_by_its_last_copy(scene: PreviewScene) -> None:
    scene.release = printed(release_output(NEW, OLD))
    assert scene.row().diff.changes == ()


# failures


@for_each(
    combine_cases(
        zip(["render", "release", "history", "which", "live"]),
        [
            (exited(f"Error: {CANARY}\n"), "tool-error"),
            (Outcome("exited", 1, b"[]"), "tool-error"),
            (Outcome("exited", 2, b"[]"), "tool-error"),
            (Outcome("exited", -9, b"[]"), "tool-error"),
            (Outcome("timed-out", -2, b"[]", CANARY, limit=10), "timed-out"),
            (Outcome("too-large", -9, b"[]"), "output-too-large"),
            (Outcome("interrupted", -2, b"[]"), "tool-error"),
            (Outcome("not-started", stderr="helm: not found on PATH"), "tool-missing"),
        ],
    )
)
@in_a_scene
def test_failed_command_fails_the_preview(scene: PreviewScene, name: str, outcome: Outcome, kind: Kind) -> None:
    if name == "history":
        scene.release = printed(release_output(OLD, state="failed"))
    if name == "live":
        scene.render = printed(manifest(NEW))
    setattr(scene, name, outcome)
    reason = scene.refusal()
    if name != "which" or outcome.ended != "exited":
        assert reason.kind == kind


@for_each(
    combine_cases(
        zip(["render", "release", "history"]),
        zip(["", f"{CANARY}\n", f"[{CANARY}", f'["{CANARY}"]', f"- {CANARY}\n", b"\xff\x00", "{}", "null"]),
    )
)
@in_a_scene
def test_malformed_output_is_never_in_sync(scene: PreviewScene, name: str, text: str | bytes) -> None:
    if name == "history":
        scene.release = [printed(release_output(OLD, state="failed")), printed(release_output(OLD))]
    setattr(scene, name, printed(text))
    found = scene.run()
    assert CANARY not in repr(found)
    assert isinstance(found, Failure) or found.diff.changes


@pytest.mark.parametrize(
    ("failing", "what"),
    [
        (("render", "release"), "helm get all"),
        (("render",), "helm template"),
    ],
)
def test_first_failure_is_reported_without_waiting_for_later_commands(
    scene: PreviewScene, failing: tuple[str, ...], what: str
) -> None:
    for name in failing:
        setattr(scene, name, exited())
    assert scene.refusal().what == f"{what} exited with code 1"
    waits = [event for event in scene.events if event.startswith("helm")]
    assert waits[-1].startswith(what)


def test_rendered_document_that_is_not_an_object_names_its_template(scene: PreviewScene) -> None:
    scene.render = printed(f"---\n# Source: web/templates/odd.yaml\n- {CANARY}\n")
    assert "the render: web/templates/odd.yaml: expected an object" in scene.refusal().what


KUBE_VERSION = (
    "Error: chart requires kubeVersion: >=1.34.0-0 which is incompatible with Kubernetes v1.33.0\n"
    "\nUse --debug flag to render out invalid YAML\n"
)


def test_helm_3_retries_with_validate_after_kube_version_error(scene: PreviewScene) -> None:
    scene.which = printed()
    scene.render, scene.validated = exited(KUBE_VERSION), printed(manifest(OLD))
    scene.version = printed("v3.18.0")
    found = scene.run(keep=True)
    assert isinstance(found, Preview)
    assert isinstance(found.plan, HelmPlan)
    assert (found.diff.changes, found.plan.readings.mode.validate) == ((), True)
    assert scene.started[3:5] == ["version --template={{.Version}}", "template web"]
    assert [not_in_the_log(command, KUBE_VERSION) for command in (scene.runner.calls[2], scene.runner.calls[4])] == [
        True,
        False,
    ]
    assert [item.tree["data"] for item in found.plan.readings.rendered] == [OLD["data"]]


def not_in_the_log(command: Command, stderr: str) -> bool:
    return [StderrFilter(command)(line) for line in stderr.splitlines()] == [None, None, None]


@pytest.mark.parametrize("version", ["v4.3.0", "v3.18.0"])
def test_cluster_too_old_for_the_chart_fails_and_logs_the_error(scene: PreviewScene, version: str) -> None:
    scene.render, scene.which = exited(KUBE_VERSION), printed(version)
    assert "Kubernetes" in scene.refusal().text
    assert ("--validate" in scene.runner.lines[-1]) == (version == "v3.18.0")
    assert not not_in_the_log(scene.runner.calls[-1], KUBE_VERSION)


def test_object_with_generate_name_is_refused(scene: PreviewScene) -> None:
    unnamed = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "run-"}}
    scene.render = printed(manifest(unnamed))
    failure = scene.run()
    assert isinstance(failure, Failure)
    assert failure.reason.kind == "preparation-failed"
    assert failure.reason.what == "the chart renders a ConfigMap with generateName (web/templates/all.yaml)"
