"""What the examples in ``errors.yaml`` do not show of how kubectl's errors are read."""

import pytest

from tests.adapters.stderr_examples import CANARY, KUBECTL

TEXTS, reason_of = KUBECTL.texts, KUBECTL.reason


def test_at_most_five_fields_are_named() -> None:
    lines = "".join(f"- .spec.f{number}\n" for number in range(8))
    reason = reason_of(f'error: Apply failed with 8 conflicts: conflicts with "m":\n{lines}Please review the fields')
    assert reason.names["field"] == "spec.f0, spec.f1, spec.f2, spec.f3, spec.f4 and 3 more"


def test_manager_with_unusual_name_is_not_shown() -> None:
    reason = reason_of(f'error: Apply failed with 1 conflict: conflict with "my {CANARY} tool": .spec.replicas\n')
    assert dict(reason.names) == {"field": "spec.replicas"}
    assert "another field manager (unknown) owns spec.replicas" in reason.text


def test_error_in_a_base_is_explained_like_one_in_the_kustomization() -> None:
    found = "accumulation err='accumulating resources from '../base': '/repo/base' must resolve to a file'"
    below = f"error: accumulating resources: {found}: recursed accumulation of path '/repo/base': "
    for text in (text for name, text in TEXTS.items() if name.startswith("kustomize-")):
        assert reason_of(text.replace("error: ", below, 1)) == reason_of(text)


def test_the_first_error_counts_and_warnings_and_logs_do_not() -> None:
    warned = TEXTS["webhook-warning.apply"] + TEXTS["get-refused.get"].splitlines()[0] + "\n" + TEXTS["quota.apply"]
    assert reason_of(warned + TEXTS["conflict-one.diff"]).names == {
        "resource": "configmaps",
        "object": "x2",
        "quota": "q",
    }


@pytest.mark.parametrize("kind", ["ConfigMap", "Secret"])
def test_secret_key_is_never_named_and_unknown_kind_counts_as_secret(kind: str) -> None:
    conflict = f'conflict with "m": .data.{CANARY}\n'
    object_line = f"W1130 16:00:46.017340   27416 diff.go:723] Object (/v1, Kind={kind}: a) keeps changing, diffing\n"
    known = reason_of(f"{object_line}Error from server (Conflict): Apply failed with 1 conflict: {conflict}")
    assert known.names["field"] == ("data" if kind == "Secret" else f"data.{CANARY}")
    assert reason_of(f"error: Apply failed with 1 conflict: {conflict}").names["field"] == "data"
