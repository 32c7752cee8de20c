import json
import re
from typing import Any

from sluiceway.adapters.helm.diff_plugin.structured import Entry, Field, parse_structured_diff
from sluiceway.model.reasons import Reason
from tests.adapters.helm.builders import any_bytes, any_unicode, combine_cases, maps, trees
from tests.adapters.helm.loss_table import LOSSES, VERSIONS, Loss, losses, readme
from tests.adapters.helm.scripted_runner import returns_reason
from tests.strategies import builds, for_all, for_each, integers, one_of, text_of, tuples_of

CANARY = "c4n4ry-v4lue"
MASK = re.compile(r"# \([0-9]+ bytes\)")


def entry(**fields: Any) -> dict[str, Any]:
    status = {"oldExists": True, "newExists": True}
    found = {"apiVersion": "v1", "kind": "ConfigMap", "namespace": "t", "name": "a", "changeType": "MODIFY"}
    changes = [{"path": "data", "field": "k", "change": "replace", "oldValue": CANARY, "newValue": CANARY}]
    made = {**found, "resourceStatus": status, "changes": changes, **fields}
    return {key: value for key, value in made.items() if value is not None}


def output(*entries: Any) -> bytes:
    return json.dumps(entries).encode()


def read(printed: bytes | dict[str, Any], namespace: str = "t") -> list[Entry]:
    found = returns_reason(parse_structured_diff)(output(printed) if isinstance(printed, dict) else printed, namespace)
    assert not isinstance(found, Reason), found.text
    return found


def one(printed: bytes | dict[str, Any], namespace: str = "t") -> Entry:
    (found,) = read(printed, namespace)
    return found


def refusal(printed: bytes | dict[str, Any]) -> Reason:
    found = returns_reason(parse_structured_diff)(output(printed) if isinstance(printed, dict) else printed, "t")
    assert isinstance(found, Reason)
    return found


# what the real plugin printed


@for_each(losses())
def test_readme_matches_captured_change_types(loss: Loss) -> None:
    printed = [found["changeType"] for found in json.loads(loss.structured())]
    assert readme()[loss.name] == (", ".join(printed) or "nothing")


def test_readme_and_captures_list_the_same_cases() -> None:
    assert set(readme()) == {loss.name for loss in losses()}
    assert all((LOSSES / name / version).is_dir() for name in readme() for version in VERSIONS)


@for_each(losses())
def test_captured_output_is_parsed(loss: Loss) -> None:
    for name in ("structured.json", *(["three-way.json"] if loss.three_way else [])):
        printed = json.loads(loss.printed(name))
        found = read(loss.printed(name), loss.namespace)
        assert len(found) == len(printed) or loss.name in ("base-name", "cluster-object-with-namespace")
        assert not MASK.search(repr(found))


def captured(name: str, version: str = VERSIONS[1]) -> list[Entry]:
    loss = Loss(name, version)
    return read(loss.structured(), loss.namespace)


@for_each(VERSIONS)
def test_entries_have_standard_addresses(version: str) -> None:
    assert [(found.change, found.address) for found in captured("added-and-removed", version)] == [
        ("REMOVE", "ConfigMap/losses-added-and-removed/a"),
        ("ADD", "Secret/losses-added-and-removed/a"),
        ("ADD", "ConfigMap/losses-added-and-removed/b"),
        ("ADD", "ClusterRole.rbac.authorization.k8s.io/losses-a"),
    ]


@for_each(
    combine_cases(
        zip(VERSIONS),
        [
            ("list-of-lists", "Widget.losses.example.com/losses-list-of-lists/a"),
            ("item-changes-type", "Widget.losses.example.com/losses-item-changes-type/a"),
            ("secret-bad-base64", "Secret/losses-secret-bad-base64/a"),
        ],
    )
)
def test_entry_with_only_a_text_name_has_no_fields(version: str, case: str, address: str) -> None:
    (found,) = captured(case, version)
    assert (found.address, found.change, found.fields) == (address, "MODIFY", ())


def test_missing_namespace_defaults_to_that_of_the_release() -> None:
    (found,) = captured("name-with-colon")
    assert found.address == "Role.rbac.authorization.k8s.io/losses-name-with-colon/losses:Reader"


def test_cluster_object_under_two_namespaces_is_one_modification() -> None:
    (found,) = captured("cluster-object-with-namespace")
    assert (found.address, found.change) == ("ClusterRole.rbac.authorization.k8s.io/losses-a", "MODIFY")
    assert not found.fields


def test_renamed_object_is_removed_and_added() -> None:
    assert [(found.change, found.object.name) for found in captured("base-name")] == [
        ("REMOVE", "settings-1"),
        ("ADD", "settings-2"),
    ]


def test_fields_are_kept_as_they_are_printed() -> None:
    (_, deployment, _) = captured("drift")
    assert deployment.fields == (
        Field("spec", "replicas"),
        Field("spec.template.spec.containers[0].env[0]", "value"),
        Field("spec.template.spec.containers[0]", "image"),
    )


def test_empty_path_and_empty_key_are_parsed() -> None:
    (version,) = captured("drift-of-another-version")
    assert version.fields[0] == Field("", "apiVersion")
    (odd,) = captured("odd-keys")
    assert odd.fields[0] == Field("spec", "")


@for_each(["secret-changed", "drift-of-a-secret"])
def test_secret_fields_are_cut_off_at_data(case: str) -> None:
    found = captured(case)[0]
    assert found.object.is_secret
    assert [field for field in found.fields if field.path in ("data", "stringData")] == []
    assert found.fields.count(Field("", "data")) == 1


def test_output_without_entries_gives_an_empty_list() -> None:
    assert captured("text-alone") == []


# names


def test_secret_kind_of_another_group_keeps_its_fields() -> None:
    found = one(entry(apiVersion="e.com/v1", kind="Secret"))
    assert found.address == "Secret.e.com/t/a"
    assert found.fields == (Field("data", "k"),)


@for_each(
    [
        ("t, a, ConfigMap (v1)", "ConfigMap/t/a"),
        ("t, a, ConfigMap (v1beta1)", "ConfigMap/t/a"),
        ("t, x:Reader, Role (rbac.authorization.k8s.io)", "Role.rbac.authorization.k8s.io/t/x:Reader"),
        ("t, x:reader, ClusterRole (rbac.authorization.k8s.io)", "ClusterRole.rbac.authorization.k8s.io/x:reader"),
        ("t, a, b, Widget (e.com)", "Widget.e.com/t/a, b"),
        (", a, Widget (e.com)", "Widget.e.com/release/a"),
        ("t, a, Widget (v1.e.com)", "Widget.v1.e.com/t/a"),
    ]
)
def test_text_name_is_parsed_into_an_address(text: str, address: str) -> None:
    printed = {"name": text, "changeType": "ADD", "resourceStatus": {}}
    assert one(printed, "release").address == address


@for_each(["", "a", "t, a", "t, a, Widget", "t, a, Widget ()", "t, , Widget (v1)", "t, a\n, Widget (v1)", "t a (v1)"])
def test_invalid_text_name_is_refused(text: str) -> None:
    assert "the name of an object" in refusal({"name": text, "changeType": "MODIFY"}).text


@for_each(combine_cases(zip(["name", "apiVersion", "kind"]), zip([None, "", "a\nb", "\x1b[0m", 1, True, [], {}])))
def test_an_entry_that_names_no_object_is_refused(field: str, value: Any) -> None:
    assert refusal(entry(**{field: value})).kind == "unreadable-output"


def test_lone_surrogate_is_refused() -> None:
    for where in ("name", "namespace", "kind"):
        assert refusal(entry(**{where: "\ud800"})).kind == "unreadable-output"
    for part in ("path", "field"):
        changes = [{"path": "data", "field": "k", "change": "add", part: "a\udfff"}]
        assert "text" in refusal(entry(changes=changes)).text


# what can't be read


@for_each(
    [
        b"",
        b"null",
        b"{}",
        b"1",
        b'"[]"',
        b"[",
        b"[]]",
        b"[] []",
        b"[]\nx",
        b"x\n[]",
        b"[,]",
        b"\xff[]",
        b"\xef\xbb\xbf[]",
        b"[NaN]",
        b"[Infinity]",
        b'[{"name": }]',
        b"[" * 200_000,
        b'{"a":' * 200_000,
    ]
)
def test_output_that_is_not_a_json_list_is_refused(printed: bytes) -> None:
    assert refusal(printed).kind == "unreadable-output"


@for_each([None, 1, "a", [], [entry()], True])
def test_list_item_that_is_not_an_entry_is_refused(node: Any) -> None:
    assert "object 2 of the diff" in refusal(output(entry(), node)).text


@for_each(["OWNERSHIP", "MODIFY_SUPPRESSED", "", "modify", "RENAME", CANARY, "ADD "])
def test_unknown_change_type_is_refused(step: str) -> None:
    for printed in (entry(changeType=step), {"name": "t, a, ConfigMap (v1)", "changeType": step}):
        reason = refusal(printed)
        assert reason.kind == "unknown-step"
        assert "ConfigMap/t/a" in reason.text
        assert (step in reason.text) == (step in ("OWNERSHIP", "MODIFY_SUPPRESSED", "RENAME", ""))


@for_each([1, None, ["ADD"]])
def test_non_string_change_type_is_refused(step: Any) -> None:
    assert refusal(entry(changeType=step)).kind in ("unreadable-output", "unknown-step")


@for_each([True, 1, "yes", None])
def test_suppressed_changes_are_refused(value: Any) -> None:
    printed = {**entry(), "changesSuppressed": value}
    assert "not suppressed" in refusal(printed).text
    assert one({**entry(), "changesSuppressed": False}).fields


@for_each([None, [], {}, "a", 1])
def test_a_change_without_fields_is_refused(changes: Any) -> None:
    assert refusal({**entry(), "changes": changes}).kind == "unreadable-output"
    assert refusal(entry(changes=None)).text.count("the fields that change") == 1


@for_each([None, 1, [], {}, {"change": "move"}, {"change": 1}, {"change": "add", "path": 1}, {"change": ["add"]}])
def test_malformed_field_change_is_refused(change: Any) -> None:
    printed = entry(changes=[{"path": "data", "field": "k", "change": "add"}, change])
    assert "object 1 of the diff, change 2" in refusal(printed).text


@for_each(
    zip([("MODIFY", "MODIFY"), ("ADD", "ADD"), ("REMOVE", "MODIFY"), ("ADD", "REMOVE", "ADD"), ("ADD", "MODIFY")])
)
def test_duplicate_object_is_refused(steps: tuple[str, ...]) -> None:
    assert "each object once" in refusal(output(*(entry(changeType=step) for step in steps))).text


def test_object_in_two_api_versions_is_refused_as_duplicate() -> None:
    assert "once" in refusal(output(entry(apiVersion="apps/v1"), entry(apiVersion="apps/v2"))).text


@for_each(zip([("ADD", "REMOVE"), ("REMOVE", "ADD")]))
def test_removal_and_addition_merge_into_a_modification(steps: tuple[str, str]) -> None:
    found = one(output(*(entry(changeType=step) for step in steps)))
    assert (found.change, found.fields) == ("MODIFY", ())


def test_rename_onto_another_entry_is_refused() -> None:
    change = {"path": "metadata", "field": "name", "change": "replace", "oldValue": "a", "newValue": "b"}
    renamed = entry(changes=[change])
    assert [(it.change, it.object.name) for it in read(renamed)] == [("REMOVE", "a"), ("ADD", "b")]
    assert "once" in refusal(output(renamed, entry(name="b"))).text


# values


def test_no_value_is_kept() -> None:
    assert CANARY not in repr(read(output(entry(), entry(name="b", kind="Secret"))))


@for_each([{"changeType": CANARY}, {"changesSuppressed": CANARY}, {"name": ["x"]}, {"changes": [{"change": CANARY}]}])
def test_no_value_gets_into_a_reason(broken: dict[str, Any]) -> None:
    assert CANARY not in repr(refusal({**entry(), **broken}))


def test_error_printed_as_a_secret_field_is_dropped() -> None:
    changes = [{"field": f"Error parsing new secret: {CANARY}", "change": "add", "newValue": CANARY}]
    found = one(entry(kind="Secret", changes=changes))
    assert found.fields == ()
    assert CANARY not in repr(found)


@for_each(["1" * 10_000, "-1.5e999999", "1e5", "0." + "1" * 10_000])
def test_any_number_is_read(number: str) -> None:
    printed = output(entry()).replace(f'"newValue": "{CANARY}"'.encode(), f'"newValue": {number}'.encode())
    assert number.encode() in printed
    assert one(printed).fields == (Field("data", "k"),)


@for_each(["NaN", "Infinity", "-Infinity"])
def test_a_number_that_go_never_prints_is_refused(word: str) -> None:
    assert "a list in JSON" in refusal(output(entry()).replace(f'"{CANARY}"'.encode(), word.encode())).text


_JSON = trees(one_of(None, True, integers(-9, 9), 1.5, float("nan"), any_unicode), sorted(entry()))


@for_all(tuples_of(one_of(_JSON, builds(lambda found: entry(**found), maps(_JSON, sorted(entry())))), 2), examples=50)
def test_arbitrary_entries_are_parsed_or_refused(printed: list[Any]) -> None:
    found = returns_reason(parse_structured_diff)(output(*printed), "t")
    assert isinstance(found, Reason) or len({it.address for it in found}) == len(found)


@for_all(one_of(any_bytes, builds(str.encode, text_of('[]{}:,"\\u0d18 ntf-1.eE', 12))))
def test_any_bytes_are_read_or_refused(printed: bytes) -> None:
    assert isinstance(returns_reason(parse_structured_diff)(printed, "t"), Reason | list)
