from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import ValidationError

from sluiceway.adapters.kubectl.options import KubectlOptions
from sluiceway.adapters.kubernetes.ignore_differences import IgnoreRules, PathGlob
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path, write_path

WEB = LiveObject({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "shop"}})
KEYS = st.text('ab0.-/[]"? é', max_size=6)


@given(KEYS, st.lists(KEYS | st.integers(0, 99), max_size=4))
def test_a_path_can_be_copied_from_a_row(first: str, rest: list[str | int]) -> None:
    path = (first, *rest)
    glob = PathGlob.read(write_path(path))
    assert glob.steps == path
    assert glob.covers((*path, "below"))
    assert not glob.covers(path[:-1])


@pytest.mark.parametrize(
    ("written", "path", "left"),
    [
        ("a[*].b", ("a", 3, "b"), True),
        ("a[1].b", ("a", 3, "b"), False),
        ("a[*]", ("a",), True),
        ("a.*.c", ("a", "b", "b", "c"), False),
        ("spec.replica", ("spec", "replicas"), False),
        ('metadata.annotations["x.io/*"]', ("metadata", "annotations", "x.io/a.b"), True),
        ("metadata.annotations", ("metadata", "annotations", "helm.sh/resource-policy"), False),
    ],
)
def test_what_a_path_covers(written: str, path: Path, left: bool) -> None:
    assert IgnoreRules([{"kind": "Deployment", "paths": [written]}]).of(WEB).cover(path) is left


@pytest.mark.parametrize("other", [{"kind": "Job"}, {"group": ""}, {"name": "we"}, {"namespace": "lab"}])
def test_an_entry_about_other_objects_leaves_nothing_and_is_noted(other: dict[str, str]) -> None:
    entry = {"kind": "Deployment", "group": "apps", "name": "w*", "namespace": "shop", "paths": ["spec"]}
    assert not IgnoreRules([entry | other]).of(WEB)
    (note,) = IgnoreRules([entry, entry | other]).unmatched([WEB])
    assert note.startswith("ignoreDifferences[1] (kind ")


@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ({"jsonPointers": ["/spec/replicas"]}, "is a key of Argo CD"),
        ({"paths": ["/webhooks/0/a~1b"]}, 'write `webhooks[0]["a/b"]`'),
        ({"paths": [".webhooks[]?.a"]}, "as a row prints it"),
        ({"paths": [""]}, "as a row prints it"),
        ({"paths": ["webhooks.0.a"]}, "`[0]`"),
        ({"paths": ["data.ca.crt"]}, 'write `data["ca.crt"]`'),
        ({"paths": ["spec.**"]}, "holds `**`"),
        ({"paths": ["metadata"]}, "covers `metadata.name`"),
        ({"paths": ["*"]}, "covers `apiVersion`"),
        ({"paths": ["metadata.uid"]}, "keeps for itself"),
        ({"paths": []}, "lists no field"),
        ({"group": "apps/v1"}, "without a version"),
        ({"name": "shop/web"}, "without its namespace"),
    ],
)
def test_a_wrong_entry_has_one_problem(keys: dict[str, Any], said: str) -> None:
    with pytest.raises(ValidationError) as raised:
        KubectlOptions.model_validate({"ignoreDifferences": [{"kind": "Job", "paths": ["spec"], **keys}]})
    (error,) = (error for error in raised.value.errors() if error["type"] != "extra_forbidden")
    assert said in error["msg"]
