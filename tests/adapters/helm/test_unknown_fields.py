"""The warnings of a deploy that lost fields."""

from sluiceway.adapters.helm.deploy.result import dropped_fields

HELM_3 = r"""I1225 03:54:19.912210    1365 warnings.go:110] "Warning: unknown field \"datta\""
I1225 03:54:19.933096    1365 warnings.go:110] "Warning: unknown field \"spec.zz\""
"""


def test_each_field_is_named_once() -> None:
    assert [note.rpartition(": ")[2] for note in dropped_fields(HELM_3 * 2)] == ["datta, spec.zz"]
    assert list(dropped_fields("")) == []
