import subprocess
import tempfile
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff, Hunk, UnreadableDiff, parse_diff, split_hunks
from sluiceway.adapters.kubectl.commands import DIFF_PROGRAM
from sluiceway.model.trees import is_same_tree
from tests.adapters.kubectl.cases import load_cases
from tests.adapters.kubectl.strategies import HOSTILE_TEXTS, dump, object_pairs
from tests.strategies import for_all, for_each, tuples_of

CASES = load_cases("diff_output")

CANARY = "c4n4ry-v4lue"
HEAD = (
    "diff -N -U1000000 /tmp/LIVE-1/v1.ConfigMap.t.a /tmp/MERGED-1/v1.ConfigMap.t.a\n"
    "--- /tmp/LIVE-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n"
    "+++ /tmp/MERGED-1/v1.ConfigMap.t.a\t2026-11-30 12:00:00\n"
)


def config_map(value: str = "v") -> str:
    return f"apiVersion: v1\ndata:\n  k: {value}\nkind: ConfigMap\nmetadata:\n  name: a\n  namespace: t\n"


def diffed(pairs: list[tuple[str, str]]) -> bytes:
    """Return what the adapter's diff program prints for texts, as kubectl runs it: on two directories, a file each."""
    with tempfile.TemporaryDirectory() as room:
        folders = [Path(room, "LIVE-1"), Path(room, "MERGED-1")]
        for side, folder in enumerate(folders):
            folder.mkdir()
            for number, pair in enumerate(pairs):
                if pair[side]:
                    (folder / f"{number:03}").write_text(pair[side], encoding="utf-8", newline="")
        command = [*DIFF_PROGRAM.split(), *map(str, folders)]
        return subprocess.run(command, capture_output=True, check=False, timeout=60).stdout


def hunks(content: str) -> list[Hunk]:
    return list(split_hunks(content))


def refusal(content: str | bytes) -> UnreadableDiff:
    with pytest.raises(UnreadableDiff) as caught:
        parse_diff(content.encode() if isinstance(content, str) else content)
    return caught.value


# what the diff program prints reads back


@for_all(tuples_of(object_pairs, 15, 5), examples=3)
def test_objects_round_trip(pairs: list[tuple[dict[str, Any] | None, dict[str, Any] | None]]) -> None:
    texts = [tuple("" if side is None else dump(side) for side in pair) for pair in pairs]
    differing = [(pair, text) for pair, text in zip(pairs, texts, strict=True) if text[0] != text[1]]
    read = parse_diff(diffed([(text[0], text[1]) for _pair, text in differing]))
    assert len(read) == len(differing)
    for found, ((live, merged), text) in zip(read, differing, strict=True):
        assert found.hunk is not None
        assert (found.hunk.live, found.hunk.merged) == text
        assert all(is_same_tree(whole, tree) for whole, tree in zip(found.full_trees(), (live, merged), strict=True))
        assert (found.live is None, found.merged is None) == (live is None, merged is None)


@pytest.mark.slow
def test_strings_that_look_like_diff_lines_are_preserved() -> None:
    pairs = [
        [
            {"apiVersion": "v1", "data": {"a": value, "k": text}, "kind": "C", "metadata": {"name": "a"}}
            for value in "xy"
        ]
        for text in HOSTILE_TEXTS
    ]
    read = parse_diff(diffed([(dump(before), dump(after)) for before, after in pairs]))
    for found, trees in zip(read, pairs, strict=True):
        assert all(is_same_tree(whole, tree) for whole, tree in zip(found.full_trees(), trees, strict=True)), trees


@pytest.mark.slow
@for_each(["--- a", "+++ b", "diff a b", "@@ -1 +1 @@", "-- a", "++ b", "\\ No newline at end of file", ""])
def test_diff_like_line_can_be_added_removed_or_unchanged(line: str) -> None:
    without, with_line = config_map("|\n    x\n"), config_map(f"|\n    x\n    {line}\n")
    pairs = [(without, with_line), (with_line, without), (with_line, with_line.replace("name: a", "name: a\n  uid: u"))]
    assert [(found.live, found.merged) for found in hunks(diffed(pairs).decode())] == pairs


def test_many_objects_are_read_in_the_order_of_the_output() -> None:
    pairs = [
        (config_map().replace("name: a", f"name: a{n}"), config_map("w").replace("name: a", f"name: a{n}"))
        for n in range(30)
    ]
    read = parse_diff(diffed(pairs))
    assert [found.subject.name for found in read] == [f"a{n}" for n in range(30)]


# sides


def test_a_create_has_no_live_side_and_a_delete_no_merged_one() -> None:
    (create,) = parse_diff(diffed([("", config_map())]))
    assert create.live is None
    assert create.subject.address == "ConfigMap/t/a"
    (delete,) = parse_diff(diffed([(config_map(), "")]))
    assert delete.merged is None
    assert delete.subject.address == "ConfigMap/t/a"


def test_a_new_secret_has_the_live_side_null() -> None:
    merged = "apiVersion: v1\ndata:\n  k: '***'\nkind: Secret\nmetadata:\n  name: a\n"
    (found,) = parse_diff(diffed([("null\n", merged)]))
    assert found.live is None
    assert found.merged is not None
    assert found.merged.is_secret
    assert found.full_trees()[0] is None


def test_an_object_with_no_side_is_refused() -> None:
    assert "one side at least" in refusal(diffed([("null\n", "null \n")])).expected


def test_two_objects_in_one_file_are_refused() -> None:
    other = config_map().replace("name: a", "name: b")
    assert refusal(diffed([(config_map(), other)])).expected == "the same object on both sides"


@pytest.mark.slow
@for_each(["- a\n", "text\n", "a: 1\n", "kind: A\nmetadata: {name: a}\n", "apiVersion: v1\nkind: A\nmetadata: []\n"])
def test_a_side_that_names_no_object_is_refused(side: str) -> None:
    assert "apiVersion, kind and name" in refusal(diffed([(config_map(), side)])).expected
    assert "live side" in refusal(diffed([(side, config_map())])).place


def test_identity_comes_from_the_object_and_never_from_the_name_of_the_file() -> None:
    (found,) = parse_diff((HEAD.replace("v1.ConfigMap.t.a", "x") + hunk(config_map(), config_map("w"))).encode())
    assert found.subject.address == "ConfigMap/t/a"


def hunk(live: str, merged: str) -> str:
    before, after = live.splitlines(keepends=True), merged.splitlines(keepends=True)
    head = f"@@ -{1 if before else 0},{len(before)} +{1 if after else 0},{len(after)} @@\n"
    return head + "".join(f"-{line}" for line in before) + "".join(f"+{line}" for line in after)


# no newline at the end


def test_a_marker_of_no_newline_may_follow_each_side() -> None:
    (found,) = hunks(diffed([("a: 1", "a: 2")]).decode())
    assert (found.live, found.merged) == ("a: 1\n", "a: 2\n")
    (found,) = hunks(diffed([("a: 1\nb: 1", "a: 2\nb: 1")]).decode())
    assert (found.live, found.merged) == ("a: 1\nb: 1\n", "a: 2\nb: 1\n")
    assert [found.number for found in hunks(diffed([("a: 1", "a: 2\n"), ("b: 1\n", "b: 2")]).decode())] == [1, 2]


def test_no_newline_marker_may_be_in_any_language() -> None:
    content = (
        HEAD + "@@ -1 +1 @@\n-a: 1\n\\ Kein Zeilenumbruch am Dateiende.\n+a: 2\n\\ Kein Zeilenumbruch am Dateiende.\n"
    )
    assert [(found.live, found.merged) for found in hunks(content)] == [("a: 1\n", "a: 2\n")]


# output that cannot be read


@for_each(CASES["error_names_location_and_expectation"])
def test_error_names_location_and_expectation(content: str, line: int, expected: str) -> None:
    with pytest.raises(UnreadableDiff) as caught:
        hunks(content)
    assert caught.value.place == f"object {1 if line < 7 or 'line of' in expected else 2} of the diff, line {line}"
    assert expected in caught.value.expected


def test_error_names_the_number_of_the_object() -> None:
    good = HEAD + hunk(config_map(), config_map("w"))
    assert refusal(good + "nonsense\n").place.startswith("object 2 of the diff, line ")
    assert refusal(good + HEAD + hunk("a: [\n", "a: 1\n")).place.startswith("object 2 of the diff")


def test_truncated_output_is_refused() -> None:
    whole = HEAD + hunk(config_map(), config_map("w"))
    assert all(refusal(whole[:end]) for end in range(1, len(whole) - 1))


def test_invalid_utf_8_is_refused() -> None:
    assert refusal(b"diff \xff").expected == "UTF-8"


def test_error_never_quotes_the_output() -> None:
    texts = [
        f"{CANARY}\n",
        HEAD + f"@@ -1 +1 @@\n{CANARY}\n",
        HEAD + hunk(f"k: [{CANARY}\n", "k: 1\n"),
        HEAD + hunk(f"{CANARY}: 1\n", config_map()),
        HEAD + hunk(config_map(), config_map().replace("name: a", f"name: {CANARY}")),
        HEAD + hunk(config_map(), f"k: !!int {CANARY}\n"),
    ]
    for content in texts:
        error = refusal(content)
        assert CANARY not in f"{error!r} {error} {error.place} {error.expected}"


def test_values_stay_out_of_reprs() -> None:
    content = HEAD + hunk(config_map(CANARY), config_map())
    assert CANARY not in f"{hunks(content)!r} {parse_diff(content.encode())!r}"


# written in between


def test_sides_of_two_resource_versions_are_a_race() -> None:
    def at(version: str, value: str) -> str:
        return config_map(value).replace("  name: a\n", f"  name: a\n  resourceVersion: '{version}'\n")

    def raced(live: str, merged: str) -> bool:
        (found,) = parse_diff(diffed([(live, merged)]))
        return found.is_raced

    assert raced(at("1", "v"), at("2", "w"))
    assert not raced(at("1", "v"), at("1", "w"))
    assert not raced("", at("1", "w"))
    assert not DryRunDiff(None, None).is_raced


@pytest.mark.parametrize(
    ("equal", "expected"), [("a: \x01", "printable characters"), ("a: [", "YAML"), ("a: !b c", "no tag")]
)
def test_invalid_yaml_in_unchanged_part_is_refused_on_full_parse(equal: str, expected: str) -> None:
    live, merged = (f"{config_map()}x:\n  {equal}\nz: {side}\n" for side in "ab")
    (found,) = parse_diff(diffed([(live, merged)]))
    with pytest.raises(UnreadableDiff) as error:
        found.full_trees()
    assert error.value.expected == expected


def test_busybox_diff_without_file_header_is_parsed() -> None:
    changed, new = parse_diff((Path(__file__).parent / "busybox-diff.txt").read_bytes())
    assert [side["data"] for side in changed.full_trees()] == [{"k": "v2"}, {"k": "CANARY"}]
    assert (new.live, new.subject.name) == (None, "bb3")
