"""What the examples in ``errors.yaml`` do not show of how helm's errors are read."""

import pytest

from sluiceway.adapters.helm.errors import explain_failure, parse_error, parse_undo_state
from sluiceway.processes import Outcome
from tests.adapters.stderr_examples import CANARY, HELM, everything

TEXTS, reason_of = HELM.texts, HELM.reason


def test_conflict_advises_a_repair_even_if_the_rollback_failed() -> None:
    for case in ("conflict.one-4.3.0", "conflict.one-plain-4.3.0"):
        assert HELM.reason_of(case).next_step.startswith("`sluiceway drift` offers a repair")


def test_reason_names_no_release_if_none_is_given() -> None:
    reason = explain_failure(Outcome("exited", 1, b"", TEXTS["pending.upgrade-4.3.0"]), "helm upgrade")
    assert "another deploy of the release is running or was killed" in reason.text
    assert dict(reason.names) == {}


# what surrounds an error


def test_unknown_error_points_to_the_job_log() -> None:
    reason = reason_of(f"Error: {CANARY} of a new kind\n")
    assert reason.text == "helm upgrade exited with code 1. See its error in the job log."


def test_unknown_error_still_reports_the_rollback() -> None:
    wrapped = "UPGRADE FAILED: release web failed, and has been rolled back due to atomic being set: "
    reason = reason_of(f"Error: {wrapped}{CANARY}\n")
    assert "it failed with an error that Sluiceway does not know; the release was rolled back" in reason.text
    named = reason_of(f'Error: {wrapped}cannot patch "web" with kind Deployment: {CANARY}\n')
    assert "it failed at Deployment web; the release was rolled back" in named.text
    assert CANARY not in everything(reason) + everything(named)


LOGGED = 'level=WARN msg="upgrade failed" name=web error="Error: repo nowhere not found"\n'
KLOG = 'I1130 21:11:22.597017    8147 warnings.go:110] "Warning: Error: repo nowhere not found"\n'


@pytest.mark.parametrize("before", [LOGGED, KLOG, "coalesce.go:237: warning: skipped value for a.b: Not a table.\n"])
def test_log_lines_before_the_error_are_skipped(before: str) -> None:
    assert reason_of(before + "Error: release: not found\n").what.endswith("the release web does not exist")


@pytest.mark.parametrize(
    "warning",
    [
        f"coalesce.go:301: warning: destination for a.b is a table. Ignoring it (x\nError: repo {CANARY} not found\n",
        f"a line of something else\nError: repo {CANARY} not found\n",
    ],
)
def test_error_is_not_explained_if_a_logged_value_could_imitate_it(warning: str) -> None:
    reason = reason_of(f"{warning}Error: release: not found\n")
    assert reason.text == "helm upgrade exited with code 1. See its error in the job log."
    inner = f"Error: Failed to render chart: exit status 1: {warning}Error: release: not found\n\n"
    wrapped = reason_of(f'{inner}Error: plugin "diff" exited with error\n', "diff")
    assert wrapped.text == "helm diff upgrade exited with code 1. See its error in the job log."


def test_a_manifest_that_the_plugin_dumps_is_not_read() -> None:
    dump = f"2026/11/30 21:15:11 YAML unmarshal error: x\nCan't unmarshal a: |\nError: repo {CANARY} not found\n"
    reason = reason_of(f'{dump}Error: plugin "diff" exited with error\n', "diff")
    assert reason.text == "helm diff upgrade exited with code 1. See its error in the job log."


def test_duplicate_warning_of_the_plugin_is_not_the_error() -> None:
    note = '2026/11/30 21:15:11 Error: Found duplicate key "shop, a, ConfigMap (v1)" in manifest\n'
    stderr = f"{note}Error: Failed to render chart: exit status 1: Error: repo nowhere not found\n\n"
    reason = reason_of(f'{stderr}Error: plugin "diff" exited with error\n', "diff")
    assert reason.names == {"repository": "nowhere"}


@pytest.mark.parametrize(
    "wrapper",
    [
        "an error occurred while finding last successful release. original upgrade error: ",
        "failed to list apps/v1, Kind=Deployment: ",
        "server-side apply failed for object shop/odd name apps/v1, Kind=Deployment: ",
        'could not get information about the resource Deployment "web" in namespace "shop": ',
        "unable to build kubernetes objects from current release manifest: ",
    ],
)
def test_wrappers_without_captured_examples_are_removed(wrapper: str) -> None:
    assert parse_error(f"Error: UPGRADE FAILED: {wrapper}why").cause == "why"


def test_unwrapping_is_bounded() -> None:
    assert parse_error("Error: " + "UPGRADE FAILED: " * 10_000) is not None


@pytest.mark.parametrize(
    ("case", "state"),
    [
        ("interrupted.upgrade", "rolled-back"),
        ("interrupted.install", "uninstalled"),
        ("rollback-timeout.upgrade", "rollback-failed"),
        ("no-good-revision.upgrade", "nothing-to-go-back-to"),
        ("pending.upgrade", None),
    ],
)
@pytest.mark.parametrize("version", ["3.18.0", "4.3.0"])
def test_undo_state_is_parsed(case: str, version: str, state: str | None) -> None:
    assert parse_undo_state(TEXTS[f"{case}-{version}"]) == state


def test_failed_uninstall_advises_another_preview() -> None:
    assert parse_undo_state(TEXTS["forbidden.install-3.18.0"]) == "uninstall-failed"
    assert "Then preview again" in HELM.reason_of("forbidden.install-3.18.0").next_step


def test_cause_stays_out_of_the_repr() -> None:
    found = parse_error(f"Error: UPGRADE FAILED: {CANARY}")
    assert found is not None
    assert CANARY in found.cause
    assert CANARY not in repr(found)


# conflicts


def conflict(lines: str, kind: str = "ConfigMap", more: str = "") -> str:
    head = f"conflict occurred while applying object shop/a /v1, Kind={kind}: Apply failed with 2 conflicts: "
    return f"Error: UPGRADE FAILED: {head}{lines}{more}\n"


def test_at_most_five_fields_are_named() -> None:
    lines = "".join(f"\n- .spec.f{number}" for number in range(8))
    reason = reason_of(conflict(f'conflicts with "m" using v1:{lines}'))
    assert reason.names["field"] == "spec.f0, spec.f1, spec.f2, spec.f3, spec.f4 and 3 more"


def test_manager_with_unusual_name_is_not_shown() -> None:
    reason = reason_of(conflict(f'conflict with "my {CANARY} tool" using v1: .spec.replicas'))
    assert dict(reason.names) == {"field": "spec.replicas", "object": "ConfigMap a"}
    assert "another field manager (unknown) owns spec.replicas in ConfigMap a, which the chart sets" in reason.text


@pytest.mark.parametrize("more", [" && failed to create resource: ", ": release web failed: ", "\n"])
def test_text_after_the_conflict_lines_is_ignored(more: str) -> None:
    value = f'conflict with "{CANARY}" using v1: .spec.{CANARY}\n- .spec.{CANARY}'
    reason = reason_of(conflict('conflict with "m" using v1: .spec.replicas', more=f"{more}x {value}"))
    assert dict(reason.names) == {"manager": "m", "field": "spec.replicas", "object": "ConfigMap a"}


def test_the_keys_of_a_secret_are_never_named() -> None:
    lines = f'conflicts with "m" using v1:\n- .data.{CANARY}\n- .stringData.{CANARY}\n- .metadata.labels.{CANARY}x'
    assert reason_of(conflict(lines, "Secret")).names["field"] == f"data, stringData, metadata.labels.{CANARY}x"


def test_stderr_of_a_killed_helm_is_ignored() -> None:
    assert HELM.failed(Outcome("exited", -9, b"", "Error: repo nowhere not found\n")).names == {}
