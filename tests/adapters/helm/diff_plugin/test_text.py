import difflib
import re
from random import Random
from typing import Any

import pytest

from sluiceway.adapters.helm.diff_plugin.structured import parse_structured_diff
from sluiceway.adapters.helm.diff_plugin.text import ObjectSides, parse_text_diff
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import changed_paths, is_same_tree
from tests.adapters.helm.builders import any_bytes, combine_cases, maps, trees
from tests.adapters.helm.loss_table import VERSIONS, Loss, losses
from tests.adapters.helm.scripted_runner import returns_reason
from tests.adapters.kubectl.strategies import HOSTILE_TEXTS, dump
from tests.strategies import for_all, for_each, one_of, text_of

CANARY = "c4n4ry-v4lue"
MASK = re.compile(r"[0-9]+ bytes")
SAID = {(False, True): "has been added:", (True, True): "has changed:", (True, False): "has been removed:"}

Tree = dict[str, Any]


def config_map(value: str = "v", name: str = "a") -> Tree:
    return {"apiVersion": "v1", "data": {"k": value}, "kind": "ConfigMap", "metadata": {"name": name, "namespace": "t"}}


def secret(data: dict[str, str], name: str = "a") -> Tree:
    return {"apiVersion": "v1", "data": data, "kind": "Secret", "metadata": {"name": name, "namespace": "t"}}


def printed(before: str, after: str, header: str = "t, a, ConfigMap (v1) has changed:") -> str:
    """Print two texts as the plugin does, which trims them."""
    lines = difflib.ndiff(before.strip().split("\n"), after.strip().split("\n"))
    shown = ["" if line == "  " else line for line in lines if line[:2] in ("  ", "- ", "+ ")]
    return "".join(f"{line}\n" for line in (header, *shown))


def of_trees(before: Tree | None, after: Tree | None) -> str:
    live = LiveObject(before or after or {})
    said = SAID[before is not None, after is not None]
    header = f"{live.namespace or 't'}, {live.name}, {live.kind} ({live.group or live.api_version}) {said}"
    old, new = ("" if tree is None else dump(tree) for tree in (before, after))
    return printed(old, new, header)


def read(content: str | bytes) -> list[ObjectSides]:
    found = returns_reason(parse_text_diff)(content.encode() if isinstance(content, str) else content, "t")
    assert not isinstance(found, Reason), found.text
    return found


def one(content: str | bytes) -> ObjectSides:
    (found,) = read(content)
    return found


def refusal(content: str | bytes) -> Reason:
    found = returns_reason(parse_text_diff)(content.encode() if isinstance(content, str) else content, "t")
    assert isinstance(found, Reason)
    return found


def captured(name: str, version: str = VERSIONS[1]) -> list[ObjectSides]:
    loss = Loss(name, version)
    found = returns_reason(parse_text_diff)(loss.diff(), loss.namespace)
    assert not isinstance(found, Reason), found.text
    return found


def paths(sides: ObjectSides) -> list[str]:
    return [write_path(path) for path in changed_paths(sides.before, sides.after)]


# what the real plugin printed


@pytest.mark.slow
@for_each(losses())
def test_captured_output_has_the_same_addresses_as_structured_output(loss: Loss) -> None:
    found = {sides.address: sides for sides in captured(loss.name, loss.version)}
    entries = parse_structured_diff(loss.structured(), loss.namespace)
    assert not isinstance(entries, Reason)
    assert all(found[entry.address].change == entry.change for entry in entries)
    assert bool(found) == bool(loss.diff())
    assert not MASK.search(repr([(sides.before, sides.after) for sides in found.values()]))


@for_each(VERSIONS)
def test_drift_and_code_change_are_both_parsed(version: str) -> None:
    text, web, gone = captured("drift", version)
    assert paths(text) == ["data.k", "data.l"]
    assert text.before is not None
    assert text.before["data"] == {
        "k": "a\n\n- --- # x\n+ losses, b, ConfigMap (v1) has changed:\n",
        "l": "w",
        "m": "hand",
    }
    assert paths(web) == [
        "spec.replicas",
        "spec.template.spec.containers[0].env[0].value",
        "spec.template.spec.containers[0].image",
    ]
    assert (gone.change, gone.before) == ("ADD", None)
    assert gone.after is not None
    assert gone.after["data"] == {"k": "v"}


@for_each(VERSIONS)
def test_changes_missing_from_structured_output_are_found(version: str) -> None:
    for name, expected in (
        ("empty-selector", ["spec.ingress[0].from[0].namespaceSelector"]),
        ("empty-list", ["spec.egress"]),
        ("big-integer", ["spec.template.spec.terminationGracePeriodSeconds"]),
        ("list-of-lists", ["spec.rows[0][1]"]),
        ("last-newline", ["data.k"]),
        ("text-alone", []),
    ):
        (sides,) = captured(name, version)
        assert paths(sides) == expected, name


@for_each(VERSIONS)
def test_secret_shows_only_which_keys_differ(version: str) -> None:
    first, second = captured("drift-of-a-secret", version)
    assert (paths(first), paths(second)) == (["data.a"], ["data.a"])
    (changed,) = captured("secret-changed", version)
    assert sorted(paths(changed)) == ["data.c", "data.d", "data.e", 'metadata.annotations["losses/data"]']


@for_each(VERSIONS)
def test_secret_unreadable_to_the_plugin_is_still_a_modification(version: str) -> None:
    (found,) = captured("secret-bad-base64", version)
    assert (found.address, found.change) == ("Secret/losses-secret-bad-base64/a", "MODIFY")
    assert (found.before, found.after) == (None, None)


def test_added_and_removed_secrets_have_one_side() -> None:
    (added,) = [sides for sides in captured("added-and-removed") if sides.object.is_secret]
    assert (added.change, added.before) == ("ADD", None)
    gone = of_trees(secret({"k": "-------- # (3 bytes)"}), None)
    assert (one(gone).change, one(gone).after) == ("REMOVE", None)


def test_cluster_object_under_two_namespaces_is_one_modification() -> None:
    (found,) = captured("cluster-object-with-namespace")
    assert found.change == "MODIFY"
    assert paths(found) == ["metadata.namespace", "rules[0].verbs[0]"]


def test_renamed_object_is_removed_and_added() -> None:
    gone, made = captured("base-name")
    assert (gone.change, gone.object.name, gone.after) == ("REMOVE", "settings-1", None)
    assert (made.change, made.object.name, made.before) == ("ADD", "settings-2", None)


# what is printed reads back


BODIES = maps(trees(one_of(None, True, 7, 2**63, *HOSTILE_TEXTS), HOSTILE_TEXTS), ("spec", *HOSTILE_TEXTS))


def object_pairs(rng: Random) -> list[tuple[Tree | None, Tree | None]]:
    """Draw both sides of some objects; one side may be missing."""
    pairs = []
    for name in "abc"[: rng.randrange(4)]:
        version, kind = rng.choice([("v1", "ConfigMap"), ("apps/v1", "Deployment"), ("e.com/v1", "W")])
        metadata = {"name": name, **rng.choice([{}, {"namespace": "other"}])}
        before = {**BODIES(rng), "apiVersion": version, "kind": kind, "metadata": metadata}
        after = {**before, "spec": BODIES(rng)}
        pairs.append(rng.choice([(before, after), (before, after), (before, None), (None, after)]))
    return pairs


@for_all(object_pairs, examples=40)
def test_objects_round_trip(pairs: list[tuple[Tree | None, Tree | None]]) -> None:
    wanted = [pair for pair in pairs if pair[0] != pair[1]]
    content = "".join(of_trees(*pair) for pair in wanted)
    addresses = [_address(pair) for pair in wanted]
    found = read(content)
    assert [sides.address for sides in found] == addresses
    for sides, pair in zip(found, wanted, strict=True):
        for tree, expected in zip((sides.before, sides.after), pair, strict=True):
            assert is_same_tree(
                tree, None if expected is None else goyaml.load(dump(expected).strip() + "\n", refuse_tags=True)
            )


def _address(pair: tuple[Tree | None, Tree | None]) -> str:
    live = LiveObject(pair[0] or pair[1] or {})
    metadata = {"name": live.name, "namespace": live.namespace or "t"}
    return LiveObject({"apiVersion": live.api_version, "kind": live.kind, "metadata": metadata}).address


@pytest.mark.slow
@for_each([*HOSTILE_TEXTS, "t, b, ConfigMap (v1) has changed:\n+ x\n- y\n", "\n\nt, b, C (v1)\n"])
def test_string_that_looks_like_diff_output_is_preserved(text: str) -> None:
    before, after = ({**config_map(), "data": {"a": value, "k": text, "l": value}} for value in "xy")
    found = one(of_trees(before, after))
    assert is_same_tree(found.before, before)
    assert is_same_tree(found.after, after)
    other = one(of_trees(before, {**before, "data": {"a": "x", "l": "x"}}))
    assert is_same_tree(other.before, before)


def test_last_string_keeps_its_trailing_newline() -> None:
    texts = [
        f"kind: ConfigMap\napiVersion: v1\nmetadata:\n  name: a\ndata:\n  k: {mark}\n    a\n" for mark in ("|", "|-")
    ]
    found = one(printed(*texts))
    assert (found.before or {})["data"] == {"k": "a\n"}
    assert (found.after or {})["data"] == {"k": "a"}


def test_empty_line_on_one_side_is_preserved() -> None:
    head = "kind: ConfigMap\napiVersion: v1\nmetadata:\n  name: a\ndata:\n  k: |\n    a\n"
    found = one(printed(f"{head}\n    b\n", f"{head}    b\n"))
    assert (found.before or {})["data"] == {"k": "a\n\nb\n"}
    assert (found.after or {})["data"] == {"k": "a\nb\n"}
    assert one(printed(f"{head}    b\n", f"{head}\n    b\n")).after == found.before


@for_each(["", "\n", "\n\n"])
def test_empty_output_has_no_entries(content: str) -> None:
    assert read(content) == []


# Secrets


@for_all(maps(lambda rng: (rng.choice("-+R"), rng.randint(1, 99)), "abc"))
def test_secret_length_is_neither_shown_nor_compared(data: dict[str, tuple[str, int]]) -> None:
    before, after = (
        {
            key: f"{mark * 8 if mark != 'R' else 'REDACTED'} # ({length + more} bytes)"
            for key, (mark, length) in data.items()
        }
        for more in (0, 1)
    )
    found = one(of_trees({**secret(before), "type": "a"}, {**secret(after), "type": "b"}))
    assert paths(found) == ["type"]
    assert not MASK.search(repr((found.before, found.after)))


def test_empty_secret_value_differs_from_a_non_empty_one() -> None:
    before, after = (secret({"a": f"REDACTED # ({length} bytes)"}) for length in (0, 1))
    assert paths(one(of_trees(before, after))) == ["data.a"]
    assert one(of_trees(None, before)).after == secret({"a": ""})


def test_different_masks_mean_different_values() -> None:
    before = secret({"a": "-------- # (3 bytes)", "b": "REDACTED # (3 bytes)"})
    after = secret({"a": "++++++++ # (3 bytes)", "b": "REDACTED # (3 bytes)"})
    assert paths(one(of_trees(before, after))) == ["data.a"]


def test_string_data_is_treated_as_data() -> None:
    data = {"a": "REDACTED # (3 bytes)"}
    before = secret(data)
    after = {**{key: node for key, node in before.items() if key != "data"}, "stringData": data, "type": "b"}
    assert paths(one(of_trees(before, after))) == ["type"]


@for_each(
    [
        CANARY,
        "",
        "REDACTED",
        "REDACTED # (x bytes)",
        f"REDACTED # ({'1' * 13} bytes)",
        "--- # (3 bytes)",
        1,
        None,
        {"a": 1},
    ]
)
def test_unmasked_secret_value_is_refused(value: Any) -> None:
    before, after = secret({"k": value}), secret({"k": "++++++++ # (3 bytes)"})
    reason = refusal(of_trees(before, after))
    assert "placeholders" in reason.text
    assert CANARY not in repr(reason)


@for_each(combine_cases(zip(["old", "new"]), zip(["parsing", "encoding"])))
def test_error_printed_instead_of_a_secret_is_dropped(side: str, word: str) -> None:
    error = f"Error {word} {side} secret: {CANARY}: {{"
    good = dump(secret({"k": "++++++++ # (3 bytes)"}))
    texts = (error, good) if side == "old" else (good, error)
    found = one(printed(*texts, "t, a, Secret (v1) has changed:"))
    assert (found.before, found.after) == (None, None)
    assert CANARY not in repr(found)
    for header, pair in (("added", ("", error)), ("removed", (error, ""))):
        found = one(printed(*pair, f"t, a, Secret (v1) has been {header}:"))
        assert (found.before, found.after) == (None, None)


def test_secret_kind_of_another_group_is_masked_too() -> None:
    before, after = ({**secret({"k": f"{mark * 8} # (3 bytes)"}), "apiVersion": "e.com/v1"} for mark in "-+")
    found = one(of_trees(before, after))
    assert not found.object.is_secret
    assert not MASK.search(repr((found.before, found.after)))


# what can't be read


@for_each(
    [
        (b"\xff", "UTF-8"),
        ("  apiVersion: v1\n", "the name of an object"),
        ("+ apiVersion: v1\n", "the name of an object"),
        ("text\n", "what happens to it"),
        ("t, a, ConfigMap (v1) has changed:", "the sides"),
        ("t, a, ConfigMap (v1) has changed\n", "what happens to it"),
        ("t, a, ConfigMap (v1) has been added\n+ a: 1\n", "what happens to it"),
        ("t, a, ConfigMap has changed:\n", "what happens to it"),
        ("...\n", "what happens to it"),
        (" has changed:\n", "what happens to it"),
        (of_trees(config_map(), config_map("w")) + "...\n", "what happens to it"),
        (of_trees(config_map(), config_map("w")) + "text\n", "what happens to it"),
        ("t, a, ConfigMap (v1) has changed:\n  a: 1\n", "apiVersion, kind and name"),
        ("t, a, ConfigMap (v1) has changed:\n  - a\n", "apiVersion, kind and name"),
        ("t, a, ConfigMap (v1) has changed:\n  a\n", "apiVersion, kind and name"),
        ("t, a, ConfigMap (v1) has changed:\n  {\n", "YAML"),
        ("t, a, ConfigMap (v1) has changed:\n  a: &b 1\n", "no anchor"),
        (printed(dump(config_map()) + "---\na: 1\n", dump(config_map())), "nothing after the end"),
        (printed(dump(config_map()) + "--- # x\n" + dump(config_map()), dump(config_map())), "nothing after the end"),
        (printed("", dump(config_map())), "the sides"),
        (printed(dump(config_map()), ""), "the sides"),
        (printed(dump(config_map()), dump(config_map("w")), "t, a, ConfigMap (v1) has been added:"), "the sides"),
        (printed(dump(config_map()), dump(config_map("w")), "t, a, ConfigMap (v1) has been removed:"), "the sides"),
        (printed("", "", "t, a, ConfigMap (v1) has been added:"), "the sides"),
        (printed(dump(config_map()), dump(config_map("w")), "t, a, Widget (e.com) has changed:"), "that it names"),
        ("t, a, Secret (v1) has changed:\n+ Changes suppressed on sensitive content of type Secret\n", "apiVersion"),
        (of_trees(config_map(), config_map("w")) * 2, "each object once"),
    ]
)
def test_malformed_output_is_refused(content: str | bytes, expected: str) -> None:
    reason = refusal(content)
    assert reason.kind == "unreadable-output"
    assert expected in reason.text


@for_each(
    [
        ("changed ownership:", "OWNERSHIP"),
        ("has changed, but diff is empty after suppression.", "MODIFY_SUPPRESSED"),
    ]
)
def test_unknown_change_type_is_refused(said: str, step: str) -> None:
    reason = refusal(printed(dump(config_map()), dump(config_map("w")), f"t, a, ConfigMap (v1) {said}"))
    assert (reason.kind, reason.names["found"]) == ("unknown-step", step)
    assert "ConfigMap/t/a" in reason.text


def test_error_names_the_line_of_the_diff() -> None:
    second = printed("a: [1\n", "b: 1\n", "t, b, ConfigMap (v1) has changed:")
    first = of_trees(config_map(), config_map("w"))
    assert f"line {first.count(chr(10)) + 1} of the diff" in refusal(first + second).text


def test_removal_and_addition_merge_into_a_modification() -> None:
    for order in (1, -1):
        blocks = [of_trees(config_map(), None), of_trees(None, config_map("w"))][::order]
        assert paths(one("".join(blocks))) == ["data.k"]
    assert "once" in refusal("".join([*blocks, blocks[0]])).text


# values


@for_each(
    [
        of_trees(config_map(CANARY), config_map("w")),
        of_trees(None, config_map(CANARY)),
        of_trees(config_map(CANARY), None),
    ]
)
def test_values_stay_out_of_reprs_and_reasons(content: str) -> None:
    found = one(content)
    assert CANARY in repr((found.before, found.after))
    assert CANARY not in repr(found)
    for broken in (content + CANARY, content.replace("kind:", "kind: ["), f"  {CANARY}\n{content}", content * 2):
        assert CANARY not in repr(refusal(broken))


@for_all(text_of("+- \n:a{[|>'\"#&*!t,()CM1v\r\x85", 80))
def test_any_text_is_read_or_refused(text: str) -> None:
    for content in (text, f"t, a, ConfigMap (v1) has changed:\n{text}", of_trees(None, config_map()) + text):
        assert isinstance(returns_reason(parse_text_diff)(content.encode(), "t"), Reason | list)


@for_all(any_bytes)
def test_any_bytes_are_read_or_refused(content: bytes) -> None:
    assert isinstance(returns_reason(parse_text_diff)(content, "t"), Reason | list)
