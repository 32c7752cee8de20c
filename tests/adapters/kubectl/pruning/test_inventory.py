import hashlib
import json
import re
from typing import Any

import pytest

from sluiceway.adapters.kubectl.manifests.subsets import join_manifests
from sluiceway.adapters.kubectl.pruning.inventory import (
    MAX_CONFIG_MAP_BYTES,
    Inventory,
    UnreadableInventory,
    build_inventory_manifest,
    compute_leaving_mark,
    fits_in_config_map,
    format_listing,
    inventory_name,
    is_inventory,
    parse_inventory,
    quote_yaml,
)
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import ObjectRef
from tests.adapters.kubectl.factories import live, manifest
from tests.strategies import any_text, builds, for_all, for_each, one_of, tuples_of

CANARY = "c4n4ry-v4lue"
words = builds(lambda text: re.sub("[\ud800-\udfff]", "?", text), any_text(6, 1))
names = builds(lambda text: text.replace("\0", "0"), words)
listed = builds(ObjectRef, names, builds(lambda kind: kind.lstrip("-") or "K", names), one_of(None, names), names)


def line_of(ref: ObjectRef) -> str:
    return format_listing([ref]).removesuffix("\n")


def document(name: str, stack: str, objects: str, version: str = "", going: str = "") -> bytes:
    found = Inventory(name, live(metadata={"resourceVersion": version}) if version else None)
    return join_manifests(
        [build_inventory_manifest(found, stack_id=stack, listing=objects, leaving_mark=going, user_metadata={})]
    )


def test_inventory_name_is_stable() -> None:
    assert inventory_name("", "web") == "sluiceway-fe2582ff40821a0e"


def test_the_name_is_a_digest_of_the_repository_and_the_stack() -> None:
    digest = hashlib.sha256("octo/shop\nenvs/prod:é".encode()).hexdigest()
    assert inventory_name("octo/shop", "envs/prod:é") == f"sluiceway-{digest[:16]}"
    assert len({inventory_name(*names) for names in (("a", "b"), ("", "a\nb"), ("a/b", ""), ("b", "a"))}) == 4


def test_an_object_is_one_json_line_with_its_keys_in_order() -> None:
    written = line_of(ObjectRef.of(manifest("Deployment", "web", "shop", version="apps/v1")))
    assert written == '{"apiVersion":"apps/v1","kind":"Deployment","namespace":"shop","name":"web"}'
    assert line_of(ObjectRef.of(manifest())) == '{"apiVersion":"v1","kind":"ConfigMap","name":"a"}'
    assert line_of(ObjectRef("v1", "A", None, "é\n")) == '{"apiVersion":"v1","kind":"A","name":"é\\n"}'


def test_the_lines_are_sorted_by_code_unit_and_end_with_a_newline() -> None:
    items = [ObjectRef("v1", kind, None, "a") for kind in ("\uffee", "😀", "b", "B", "b")]
    assert [json.loads(line)["kind"] for line in format_listing(items).splitlines()] == ["B", "b", "😀", "\uffee"]
    assert format_listing(items).endswith("\n")
    assert format_listing([]) == ""


@for_all(tuples_of(listed, 5))
def test_listing_round_trips(items: list[ObjectRef]) -> None:
    read = parse_inventory(live(data={"objects": format_listing(items)})).refs
    assert set(read) == set(items)
    assert [line_of(item) for item in read] == format_listing(items).split("\n")[:-1]


@for_all(tuples_of(listed, 3), words, words)
def test_document_is_a_valid_config_map_for_any_names(items: list[ObjectRef], name: str, stack: str) -> None:
    objects = format_listing(items)
    content = document(name, stack, objects).decode()
    first, rest = content.split("\n", 1)
    assert first == "---"
    assert goyaml.load(rest, refuse_tags=True, single_document=True) == {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {
            "name": name,
            "resourceVersion": "1",
            "labels": {"app.kubernetes.io/managed-by": "sluiceway"},
            "annotations": {"sluiceway.dev/stack": stack},
        },
        "data": {"objects": objects},
    }
    assert not any(line.startswith("---") for line in rest.split("\n"))


def metadata_of(content: bytes) -> Any:
    return goyaml.load(content.decode().removeprefix("---\n"), refuse_tags=True, single_document=True)["metadata"]


def test_document_carries_the_resource_version_that_was_read() -> None:
    assert metadata_of(document("sluiceway-x", "web", "", "4711"))["resourceVersion"] == "4711"


@for_all(builds(lambda drawn: list(dict.fromkeys(drawn)), tuples_of(listed, 3, 1)))
def test_leaving_mark_identifies_the_set_of_leaving_objects(items: list[ObjectRef]) -> None:
    marks = {
        compute_leaving_mark(items),
        compute_leaving_mark(items[1:]),
        compute_leaving_mark([*items, ObjectRef("v1", "One", "more", "thing")]),
    }

    assert len(marks) == 3
    assert compute_leaving_mark(reversed(items)) == compute_leaving_mark(items)
    assert compute_leaving_mark([]) == ""
    metadata = metadata_of(document("sluiceway-x", "web", "", going=compute_leaving_mark(items)))
    assert metadata["annotations"] == {
        "sluiceway.dev/stack": "web",
        "sluiceway.dev/leaving": compute_leaving_mark(items),
    }


def test_document_has_no_namespace_and_no_values() -> None:
    holds = manifest(data={"k": CANARY})
    content = document("sluiceway-x", "web", format_listing([ObjectRef.of(holds)])).decode()
    assert "namespace" not in content
    assert CANARY not in content


@for_all(one_of("", words, words, words), examples=60)
def test_quoted_string_is_one_line_and_round_trips(word: str) -> None:
    written = quote_yaml(word)
    assert goyaml.load(f"k: {written}\n", single_document=True) == {"k": word}
    assert written.isprintable() or not word.isprintable()
    assert "\n" not in written


def test_another_version_is_the_same_object_and_another_group_is_not() -> None:
    one = ObjectRef("apps/v1", "Deployment", None, "web")
    assert one.identity == ObjectRef("apps/v1beta1", "Deployment", None, "web").identity
    assert one.identity == manifest("Deployment", "web", version="apps/v2").identity
    for other in (
        ObjectRef("v1", "Deployment", None, "web"),
        ObjectRef("apps/v1", "Deployment", "t", "web"),
        ObjectRef("apps/v1", "DaemonSet", None, "web"),
        ObjectRef("apps/v1", "Deployment", None, "api"),
    ):
        assert other.identity != one.identity


def test_resource_name_has_kind_and_group() -> None:
    assert ObjectRef("apps/v1", "Deployment", "t", "web").resource == "Deployment.apps"
    assert ObjectRef("v1", "ConfigMap", None, "a").resource == "ConfigMap"


GOOD = '{"apiVersion":"v1","kind":"A","name":"a"}'


@for_each(
    [
        (f"{GOOD}\n{CANARY}\n", 2),
        (f"{GOOD}\n\n{GOOD}\n", 2),
        ("\n", 1),
        ("[]\n", 1),
        ("null\n", 1),
        (f'{GOOD}\n"{CANARY}"\n', 2),
        ('{"apiVersion":"v1","kind":"A"}\n', 1),
        ('{"kind":"A","name":"a"}\n', 1),
        (GOOD.replace("}", f',"uid":"{CANARY}"}}'), 1),
        (GOOD.replace("}", ',"namespace":null}'), 1),
        (GOOD.replace("}", ',"namespace":""}'), 1),
        (GOOD.replace('"a"', "5"), 1),
        (GOOD.replace('"a"', '""'), 1),
        (GOOD.replace('name":"a"', 'name":"\\u0000"'), 1),
        (GOOD.replace('name":"a"', 'name":"a\\ud800"'), 1),
        (GOOD.replace("}", ',"namespace":"\\udfff"}'), 1),
        (GOOD.replace('"A"', '"--all"'), 1),
        (f"{GOOD} {GOOD}\n", 1),
        (f"{GOOD}\n{'[' * 100_000}\n", 2),
    ]
)
def test_edited_inventory_is_refused_with_its_line(objects: str, line: int) -> None:
    with pytest.raises(UnreadableInventory) as caught:
        parse_inventory(live(data={"objects": objects}))
    assert caught.value.line == line
    assert CANARY not in f"{caught.value!r} {caught.value} {caught.value.expected}"


@for_each([None, {}, [], "x", {"objects": None}, {"objects": 5}, {"objects": {}}, {"object": GOOD}])
def test_an_inventory_without_its_list_is_refused(data: Any) -> None:
    with pytest.raises(UnreadableInventory) as caught:
        parse_inventory(live(data=data))
    assert caught.value.line == 0


def test_a_last_line_without_a_newline_and_an_empty_list_are_read() -> None:
    assert parse_inventory(live(data={"objects": GOOD})).refs == (ObjectRef("v1", "A", None, "a"),)
    assert parse_inventory(live(data={"objects": ""})).refs == ()
    assert parse_inventory(live(data={"objects": GOOD + "\r\n"})).refs == (ObjectRef("v1", "A", None, "a"),)


def test_only_the_config_map_of_that_name_is_the_inventory() -> None:
    assert is_inventory(live(name="sluiceway-x"), "sluiceway-x")
    for other in (
        live(name="sluiceway-y"),
        live("Secret", "sluiceway-x"),
        live("ConfigMap", "sluiceway-x", version="e.com/v1"),
    ):
        assert not is_inventory(other, "sluiceway-x")


def test_size_limit_counts_bytes() -> None:
    assert fits_in_config_map("x" * MAX_CONFIG_MAP_BYTES)
    assert not fits_in_config_map("x" * (MAX_CONFIG_MAP_BYTES + 1))
    assert fits_in_config_map("é" * (MAX_CONFIG_MAP_BYTES // 2))
    assert not fits_in_config_map("é" * (MAX_CONFIG_MAP_BYTES // 2) + "x")
