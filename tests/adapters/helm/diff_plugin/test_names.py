import json
import time
from collections.abc import Sequence
from typing import Any

import pytest

from sluiceway.adapters.helm.comparison import covers
from sluiceway.adapters.helm.diff_plugin.names import resolve_path
from sluiceway.adapters.helm.diff_plugin.structured import Entry, parse_structured_diff
from sluiceway.model.paths import Path, Segment, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import changed_paths, get_at_path, is_same_tree, leaf_paths
from tests.adapters.helm.builders import maps, trees
from tests.adapters.helm.loss_table import VERSIONS, Loss, losses, objects
from tests.strategies import for_all, for_each, integers, text_of

DIGITS = frozenset("0123456789")


def printed(path: Sequence[Segment]) -> tuple[str, str]:
    """Print a path as the plugin does."""
    text = ""
    for segment in map(str, path[:-1]):
        if segment and set(segment) <= DIGITS:
            text += f"[{segment}]"
        elif segment:
            text += f".{segment}" if text else segment
    return text, str(path[-1])


def entries(loss: Loss) -> list[Entry]:
    found = parse_structured_diff(loss.printed("structured.json"), loss.namespace)
    assert not isinstance(found, Reason)
    return found


def tree_of(entry: Entry, manifest: bytes) -> Any:
    wanted = (entry.object.kind, entry.object.name)
    return next(tree for tree in objects(manifest) if (tree["kind"], tree["metadata"]["name"]) == wanted)


def resolved(loss: Loss) -> list[Path]:
    """Resolve what was printed of the first object that changes."""
    entry = next(found for found in entries(loss) if found.fields)
    before, after = (tree_of(entry, loss.printed(name)) for name in ("release.yaml", "render.yaml"))
    return [resolve_path(field.path, field.field, before, after) for field in entry.fields]


# what the real plugin printed


@for_each(VERSIONS)
def test_empty_dotted_and_numeric_keys_are_resolved(version: str) -> None:
    assert list(map(write_path, resolved(Loss("odd-keys", version)))) == [
        'spec[""]',
        'spec["12"]["3"][0]["4"]',
        'spec["7"]',
        'spec.a["[0]"]',
        'spec.a["b.c.d"]',
        'spec["a.b"][""][""]',
        'spec["a.b"]["7"]',
        'spec["a.b"]["c.d"]',
        'spec.list[0]["0"]',
        'spec.list[0]["0"]',  # printed twice: once for spec.list[0][""][0]
        'spec["x\ny"]',
        'spec["é"]',
    ]


@for_each(VERSIONS)
def test_list_items_and_type_changes_are_resolved(version: str) -> None:
    assert list(map(write_path, resolved(Loss("items-of-lists", version)))) == [
        "spec.added[1]",
        "spec.addedMap[1]",
        "spec.changed[0]",
        "spec.emptied[0]",
        "spec.nullToText[1]",
        "spec.removed[0]",
        "spec.removed[1]",
        "spec.rows[0][0].a",
    ]
    assert list(map(write_path, resolved(Loss("type-changed", version)))) == [
        "spec.listToMap.a",
        "spec.mapToList[0]",
        "spec.mapToNull",
        "spec.mapToScalar",
        "spec.numberToText",
        "spec.scalarToMap.a",
    ]


WHOLE = [loss for loss in losses() if json.loads(loss.printed("structured.json"))]
ELSEWHERE = frozenset({"asks-for-the-release", "becomes-a-hook", "drift-object-exists", "namespace-written", "nulls"})
"""Where what was printed is not what the two manifests differ in."""


@for_each([loss for loss in WHOLE if loss.name not in ELSEWHERE])
def test_every_printed_path_resolves_to_a_difference(loss: Loss) -> None:
    for entry in entries(loss):
        if entry.fields and not entry.object.is_secret:
            before, after = (tree_of(entry, loss.printed(name)) for name in ("release.yaml", "render.yaml"))
            for field in entry.fields:
                path = resolve_path(field.path, field.field, before, after)
                assert not is_same_tree(get_at_path(before, path), get_at_path(after, path)), write_path(path)


# with the object


@for_each(
    [
        ("metadata.annotations", "helm.sh/x", {"metadata": {"annotations": {"helm.sh/x": 1}}}, None),
        ("metadata.annotations.helm.sh/x", "y", {"metadata": {"annotations": {"helm.sh/x": {"y": 1}}}}, None),
        ("a.b", "c", {"a": {"b": {"c": 1}}}, ("a", "b", "c")),
        ("a.b", "c", {"a.b": {"c": 1}}, ("a.b", "c")),
        ("a[0]", "b", {"a": [{"b": 1}]}, ("a", 0, "b")),
        ("a[0]", "b", {"a": {"0": {"b": 1}}}, ("a", "0", "b")),
        ("a[0]", "b", {"a[0]": {"b": 1}}, ("a[0]", "b")),
        ("a[007]", "b", {"a": {"007": {"b": 1}}}, ("a", "007", "b")),
        ("a.7", "b", {"a": {"7": {"b": 1}}, "a.7": {"b": 1}}, ("a.7", "b")),
        ("a[0]xb", "c", {"a": [{"b": {"c": 1}}], "a[0]xb": {"c": 1}}, ("a[0]xb", "c")),
        ("[1]", "[2]", {"1": {"[2]": 1}}, ("1", "[2]")),
        ("[1][2]", "3", {"1": {"2": {"3": 1}}}, ("1", "2", "3")),
        ("[1].a", "3", {"1": {"a": [0, 1, 2, 3]}}, ("1", "a", 3)),
        (".a", "b", {".a": {"b": 1}}, (".a", "b")),
        ("a.", "b", {"a.": {"b": 1}}, ("a.", "b")),
        ("a..b", "c", {"a.": {"b": {"c": 1}}}, ("a.", "b", "c")),
        (".", "", {".": {"": 1}}, (".", "")),
        ("", "", {"": 1}, ("",)),
        ("", "a", {"": {"": {"a": 1}}}, ("", "", "a")),
        ("b", "a", {"": {"b": {"": {"a": 1}}}}, ("", "b", "", "a")),
        ("a", "1", {"a": [0, 1]}, ("a", 1)),
        ("a", "1", {"a": {"1": 0}}, ("a", "1")),
    ]
)
def test_a_path_is_found_in_the_object(path: str, field: str, tree: Any, expected: Path | None) -> None:
    found = resolve_path(path, field, tree, {})
    assert found == (expected or (*path.split(".", 2), field))
    assert resolve_path(path, field, {}, tree) == found
    assert resolve_path(path, field, tree, tree) == found


def test_ambiguous_path_resolves_to_the_node_that_differs() -> None:
    before = {"a.b": {"c": 1}, "a": {"b": {"c": 1}}}
    assert resolve_path("a.b", "c", before, {"a.b": {"c": 2}, "a": {"b": {"c": 1}}}) == ("a.b", "c")
    assert resolve_path("a.b", "c", before, {"a.b": {"c": 1}, "a": {"b": {"c": 2}}}) == ("a", "b", "c")
    assert resolve_path("a.b", "c", before, {"a": {"b": {"c": 1}}}) == ("a.b", "c")


def test_child_of_two_maps_is_preferred_to_the_maps() -> None:
    assert resolve_path("", "", {"": {"": 1}}, {"": {"": 2}}) == ("", "")
    assert resolve_path("", "", {"": {"": 1}}, {"": 2}) == ("",)
    assert resolve_path("", "", {"": {"": 1}}, {}) == ("",)


def test_key_and_index_are_distinguished_when_a_map_becomes_a_list() -> None:
    assert resolve_path("a", "0", {"a": {"b": 1}}, {"a": [1]}) == ("a", 0)
    assert resolve_path("a", "0", {"a": [1]}, {"a": {"b": 1}}) == ("a", 0)
    assert resolve_path("a", "0", {"a": {"0": 1}}, {"a": [1, 2]}) == ("a", "0")


KEYS = ["", "a", "b", "a.b", ".a", "a.", ".", "a..b", "0", "1", "01", "[0]", "a[0]", "[", "a]", "é"]
TREES = trees(integers(0, 3), KEYS)


@for_all(maps(TREES, KEYS, 1), maps(TREES, KEYS))
def test_changed_path_resolves_to_a_difference_with_the_same_spelling(before: Any, after: Any) -> None:
    for path in changed_paths(before, after):
        if path:
            found = resolve_path(*printed(path), before, after)
            assert printed(found) == printed(path)
            assert not is_same_tree(get_at_path(before, found), get_at_path(after, found))


@for_all(maps(TREES, KEYS, 1))
def test_unambiguous_path_round_trips(tree: Any) -> None:
    paths = [path for path in leaf_paths(tree) if path]
    written = [printed(path) for path in paths]
    for path in paths:
        inner = {other[:length] for other in paths for length in range(1, len(other))}
        if written.count(printed(path)) == 1 and printed(path) not in {printed(it) for it in inner}:
            assert resolve_path(*printed(path), tree, {}) == path


@for_all(text_of(".[]0123ab", 12), text_of(".[]01a", 3), TREES, TREES)
def test_any_text_gives_a_path(path: str, field: str, before: Any, after: Any) -> None:
    found = resolve_path(path, field, before, after)
    assert found
    assert str(found[-1]) == field or field.isdigit()


# without it


@for_each(
    [
        ("", "kind", ("kind",)),
        ("", "", ("",)),
        ("metadata.annotations", "helm.sh/x", ("metadata", "annotations", "helm.sh/x")),
        ("metadata.annotations", "12", ("metadata", "annotations", "12")),
        ("data", "7", ("data", "7")),
        ("spec.template.spec.containers[0].args", "1", ("spec", "template", "spec", "containers", 0, "args", 1)),
        ("spec.rows[0][12]", "a", ("spec", "rows", 0, 12, "a")),
        ("[3].a", "b", (3, "a", "b")),
        ("a]", "b", ("a]", "b")),
        ("a[x][1]", "b", ("a[x]", 1, "b")),
        ("a[1]x", "b", ("a[1]x", "b")),
        ("a[]", "b", ("a[]", "b")),
        ("a..b", "c", ("a", "b", "c")),
        ("a[12345678901]", "b", ("a[12345678901]", "b")),
        ("a", "12345678901", ("a", "12345678901")),
        ("a", "²", ("a", "²")),
    ]
)
def test_path_missing_from_both_sides_is_split_at_dots(path: str, field: str, expected: Path) -> None:
    assert resolve_path(path, field, {}, {}) == expected
    assert resolve_path(path, field, {"other": 1}, None) == expected


# large input


@pytest.mark.slow
def test_hostile_paths_take_bounded_time() -> None:
    deep: Any = {"x": 1}
    for _ in range(150):
        deep = {"": deep, "a": deep, "a.a": deep, "0": deep}
    hostile = [
        ("a." * 50_000, "x"),
        ("." * 100_000, "x"),
        ("[0]" * 50_000, "x"),
        ("[0]" * 60, "y"),
        ("a[0" * 50_000, "1"),
        ("]" * 100_000, "x"),
        ("a" + ".a" * 149, "y"),
        ("", "y"),
    ]
    begun = time.process_time()
    for path, field in hostile:
        assert resolve_path(path, field, deep, deep)
    assert time.process_time() - begun < 10


@pytest.mark.slow
def test_many_paths_of_one_object_are_quick() -> None:
    before, after = ({"data": {f"k.{n}": value for n in range(20_000)}} for value in (1, 2))
    begun = time.process_time()
    found = [resolve_path("data", f"k.{n}", before, after) for n in range(20_000)]
    assert found[-1] == ("data", "k.19999")
    assert time.process_time() - begun < 5


# covers


@for_each(
    [
        ([("a",)], ("a",), True),
        ([("a",)], ("a", "b"), True),
        ([("a", 0)], ("a", 0, "b", 1), True),
        ([("a", "b")], ("a",), False),
        ([("a", 0)], ("a", "0"), False),
        ([("a", 1)], ("a", 10), False),
        ([("ab",)], ("a", "b"), False),
        ([], ("a",), False),
        ([()], ("a",), True),
        ([("x",), ("a",)], ("a", "b"), True),
    ]
)
def test_covers_matches_a_path_and_its_descendants(paths: list[Path], path: Path, expected: bool) -> None:
    assert covers(paths, path) is expected
    assert covers(frozenset(paths), path) is expected
