import pytest

from sluiceway.adapters.kubectl.manifests.documents import decode_file, split_documents
from sluiceway.adapters.kubectl.manifests.manifest import Manifest, RefusedManifest
from sluiceway.adapters.kubectl.manifests.parsing import ParsedDocument, parse_document
from tests.adapters.kubectl.cases import load_cases
from tests.strategies import for_each

CASES = load_cases("documents")

CANARY = "c4n4ry-v4lue"


def config_map(name: str, more: str = "") -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n{more}"


def json_map(name: str) -> str:
    return f'{{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {{"name": "{name}"}}}}'


def readings(content: str) -> list[ParsedDocument]:
    return list(map(parse_document, split_documents("a.yaml", decode_file("a.yaml", content.encode()))))


def objects(content: str, *, leads: bool = True) -> list[Manifest]:
    return [manifest for reading in readings(content if leads else f"---\n{content}") for manifest in reading.manifests]


def names(content: str, *, leads: bool = True) -> list[str]:
    return [manifest.name for manifest in objects(content, leads=leads)]


def refusal(content: str) -> tuple[int, str]:
    with pytest.raises(RefusedManifest) as caught:
        objects(content)
    assert caught.value.file == "a.yaml"
    return caught.value.line, caught.value.problem


# bytes


@for_each(
    [
        ("a: 1".encode("utf-16"), 1, "UTF-16"),
        (b"\xfe\xff\0a", 1, "UTF-16"),
        ("a: 1".encode("utf-32"), 1, "UTF-32"),
        (b"\0\0\xfe\xff\0\0\0a", 1, "UTF-32"),
        (b"a: 1\nb: \0\n", 2, "NUL"),
        (b"a: 1\n\nb: \xff\n", 3, "not UTF-8"),
        (b"a: \xed\xa0\x80\n", 1, "not UTF-8"),
    ]
)
def test_undecodable_bytes_are_refused_with_their_line(data: bytes, line: int, problem: str) -> None:
    with pytest.raises(RefusedManifest, match=problem) as caught:
        decode_file("a.yaml", data)
    assert (caught.value.file, caught.value.line) == ("a.yaml", line)
    assert str(caught.value).startswith(f"a.yaml:{line}: ")


def test_utf_8_is_read_with_and_without_a_byte_order_mark() -> None:
    assert names(decode_file("a.yaml", "\ufeff".encode() + config_map("é😀").encode())) == ["é😀"]
    assert decode_file("a.yaml", b"") == ""


# separators


@for_each(CASES["empty_documents_yield_no_objects"])
def test_empty_documents_yield_no_objects(content: str) -> None:
    assert objects(content) == []


@for_each(["---\n", "--- \n", "---\t\n", "--- # c\n", "---#c\n", "---\r\n", "---\n---\n", "...\n---\n"])
def test_separators_split_documents(separator: str) -> None:
    assert names(config_map("a") + separator + config_map("b")) == ["a", "b"]
    assert names(separator.removeprefix("...\n") + config_map("a") + separator) == ["a"]


def test_line_ends_and_byte_order_marks_do_not_matter() -> None:
    both = config_map("a") + "---\n" + config_map("b")
    assert names(both.replace("\n", "\r\n")) == ["a", "b"]
    assert names("\ufeff" + both) == ["a", "b"]
    assert names("\ufeff---\n" + both) == ["a", "b"]
    assert names(config_map("a") + "---\n\ufeff" + config_map("b")) == ["a", "b"]
    assert names(config_map("a").replace("\n", "\r")) == ["a"]


@for_each(["--- a: 1", "---x", "----", "--- |", "--- {}", "--- !t"])
def test_separator_followed_by_content_is_refused(separator: str) -> None:
    line, problem = refusal(config_map("a") + f"{separator}\n")
    assert line == 4
    assert "separator" in problem


def test_separator_inside_a_block_scalar_is_text() -> None:
    (manifest,) = objects(config_map("a", "data:\n  k: |\n    ---\n    # x\n    b\n"))
    assert manifest.tree["data"] == {"k": "---\n# x\nb\n"}


@pytest.mark.parametrize("ending", ["", "\n", "\n\n\n"])
def test_block_scalar_keeps_trailing_newlines_at_end_of_file(ending: str) -> None:
    kept = "x\n" + "\n" * max(len(ending) - 1, 0)
    alone = objects(config_map("a", f"data:\n  k: |+\n    x{ending}"))
    assert alone[0].tree["data"]["k"] == kept
    if ending:
        followed = objects(config_map("a", f"data:\n  k: |+\n    x{ending}---\n"))
        assert followed[0].tree["data"]["k"] == kept


@pytest.mark.parametrize("more", ["...\n" + config_map("b"), "...\n...\nb: 1\n", "...\n# c\n- x\n"])
def test_content_after_a_document_end_is_refused(more: str) -> None:
    line, problem = refusal(config_map("a") + more)
    assert line >= 5
    assert "silently drop it" in problem


@pytest.mark.parametrize("end", ["\r", "\r\n", "\r\r\n"])
def test_other_line_ends_give_the_same_objects_at_the_same_lines(end: str) -> None:
    content = "# c\n---\n" + config_map("a", "data:\n  k: |\n    x\n\n    y\n") + "---\n# c\n" + config_map("b")
    assert objects(content.replace("\n", end)) == objects(content)
    assert [manifest.line for manifest in objects(content)] == [3, 13]


@for_each(["\r", "\x85", "\u2028", "\u2029"])
def test_a_comment_ends_at_each_line_break_of_yaml(end: str) -> None:
    assert names(f"# settings{end}{json_map('a')}") == ["a"]
    assert names(("# c\n" + config_map("a")).replace("\n", end)) == ["a"]


@pytest.mark.slow
@pytest.mark.parametrize("end", ["\x85", "\u2028", "\u2029"])
@pytest.mark.parametrize("before", ["# c$---$", "# c$---\n", "--- # c$", "---$# c$", "---$"])
def test_separator_that_yaml_sees_but_kubectl_does_not_is_refused(before: str, end: str) -> None:
    line, problem = refusal("\n" + before.replace("$", end) + json_map("a"))
    assert (line, f"line end U+{ord(end):04X}" in problem) == (2, True)


@for_each(["\xa0\n", "\x0c\n", "\x1c# c\n", "\u3000# c\n", "\t# c\n", "---\x1f\n", "...\na: 1"])
def test_unicode_whitespace_is_not_treated_as_empty(content: str) -> None:
    assert refusal(config_map("a") + "---\n" + content)[0] >= 5


@for_each(CASES["invalid_yaml_is_refused_with_its_cause"])
def test_invalid_yaml_is_refused_with_its_cause(content: str, line: int, cause: str) -> None:
    found, problem = refusal(content)
    assert cause in problem
    assert found == line
    assert CANARY not in problem


def test_no_break_space_in_a_value_is_preserved() -> None:
    data = "data:\n  a: \xa0x\xa0y\n  b: |\n    \xa0k:\xa0v\n  c: 'x\n    \xa0y'\n  d:\n  - Note:\xa0z\n"
    assert objects(config_map("a", data))[0].tree["data"] == {
        "a": "\xa0x\xa0y",
        "b": "\xa0k:\xa0v\n",
        "c": "x \xa0y",
        "d": ["Note:\xa0z"],
    }


def test_document_end_marker_adds_no_document() -> None:
    assert names(config_map("a") + "...\n") == ["a"]
    assert names(config_map("a") + "...\n# c\n---\n" + config_map("b") + "...") == ["a", "b"]


@pytest.mark.parametrize("directive", ["%YAML 1.1", "%YAML 1.2", "%TAG ! tag:x:"])
def test_a_directive_is_refused_as_kubectl_refuses_it(directive: str) -> None:
    line, problem = refusal(f"{config_map('a')}---\n{directive}\n---\n{config_map('b')}")
    assert line == 5
    assert "directive" in problem


# objects


def test_manifest_has_identity_and_location() -> None:
    content = (
        config_map("a")
        + "---\n# c\n\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n  namespace: shop\n"
    )
    first, second = objects(content)
    assert (first.api_version, first.group, first.kind, first.namespace, first.name) == (
        "v1",
        "",
        "ConfigMap",
        None,
        "a",
    )
    assert (second.api_version, second.group, second.kind) == ("apps/v1", "apps", "Deployment")
    assert second.identity == ("apps", "Deployment", "shop", "web")
    assert [first.location, second.location] == ["a.yaml:1", "a.yaml:7"]
    assert first.has_identity
    assert second.has_identity


@for_each(["", "null", "''", "~", "5"])
def test_non_string_namespace_is_ignored(namespace: str) -> None:
    (manifest,) = objects(f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  namespace: {namespace}\n")
    assert manifest.namespace is None


@for_each(
    [
        ("{generateName: a-}", True),
        ("{generateName: a-, name: b}", False),
        ("{name: b}", False),
        ("{}", False),
        ("null", False),
    ]
)
def test_generate_name_is_recognised(metadata: str, generated: bool) -> None:
    (manifest,) = objects(f"apiVersion: v1\nkind: ConfigMap\nmetadata: {metadata}\n")
    assert manifest.has_generated_name is generated
    assert manifest.has_identity is ("name: b" in metadata)


@for_each(["foo\n", "- a\n", "5\n", f"[{json_map('a')}]\n", "''\n", "false\n", "0\n"])
def test_document_that_is_not_an_object_is_refused(content: str) -> None:
    assert "not an object" in refusal(content)[1]


def test_yaml_error_names_the_line_without_quoting_it() -> None:
    with pytest.raises(RefusedManifest) as caught:
        objects(f"# c\n---\n{config_map('a')}data: [{CANARY}\n")
    error = caught.value
    assert (error.line, error.problem) == (6, "can't be read as YAML: a `[` without its `]`, or a missing comma")
    assert CANARY not in f"{error!r} {error}"


def test_values_stay_out_of_reprs() -> None:
    content = config_map("a", f"data: {{k: {CANARY}}}\n")
    (document,) = split_documents("a.yaml", content)
    reading = parse_document(document)
    assert CANARY in document.text
    assert CANARY not in f"{document!r} {reading!r}"


# lists


def written_list(kind: str, *items: str) -> str:
    return f"apiVersion: v1\nkind: {kind}\nitems: [{', '.join(items)}]\n"


def test_the_items_of_a_list_are_the_objects_whatever_its_kind() -> None:
    for kind in ("List", "ConfigMapList", "Whatever"):
        assert names(written_list(kind, json_map("a"), json_map("b"))) == ["a", "b"]
    assert objects(written_list("List")) == []


def test_an_item_of_a_typed_list_has_its_kind_from_the_list() -> None:
    typed = objects(
        written_list("ConfigMapList", "{metadata: {name: a}}", json_map("b").replace("ConfigMap", "Secret"))
    )
    assert [(m.api_version, m.kind, m.name) for m in typed] == [("v1", "ConfigMap", "a"), ("v1", "Secret", "b")]
    assert typed[0].tree == {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
    (half,) = objects(written_list("ConfigMapList", "{kind: Secret, metadata: {name: a}}"))
    assert (half.api_version, half.kind, half.has_identity) == ("", "Secret", False)
    (bare,) = objects(written_list("List", "{metadata: {name: a}}"))
    assert not bare.has_identity


@for_each(CASES["list_that_kubectl_would_read_partly_is_refused"])
def test_list_that_kubectl_would_read_partly_is_refused(content: str, problem: str) -> None:
    assert problem in refusal("# c\n" + content)[1]
    assert refusal("# c\n" + content)[0] == 2


def test_nested_items_field_is_not_a_list_of_objects() -> None:
    assert names(config_map("a", "spec: {items: [1]}\n")) == ["a"]


# JSON


@pytest.mark.parametrize("leads", [True, False])
@pytest.mark.parametrize(
    "content", [json_map("a"), f"\n  {json_map('a')}\n\n", json_map("a").replace(" ", "\n\t"), json_map("a") + " # c\n"]
)
def test_json_is_read(content: str, *, leads: bool) -> None:
    assert names(content, leads=leads) == ["a"]


@pytest.mark.parametrize("leads", [True, False])
def test_text_that_only_begins_like_json_is_read_as_yaml(*, leads: bool) -> None:
    for content in ("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}", json_map("a").replace('"a"}', '"a",}')):
        assert names(content, leads=leads) == ["a"]
    (manifest,) = objects(json_map("a").removesuffix("}") + ', "d": NaN}', leads=leads)
    assert manifest.tree["d"] == "NaN"


@for_each([("", 1), (" ", 1), ("\n", 2), ("\n\n\t", 3), ("\nnull\n", 3)])
def test_each_of_several_json_values_is_an_object(between: str, line: int) -> None:
    found = objects(json_map("a") + between + json_map("b"))
    assert [(manifest.name, manifest.line) for manifest in found] == [("a", 1), ("b", line)]


@for_each([",{}", '{"cut": ', "a: 1", "# c\u2028{}", "... {}", "5"])
def test_other_content_after_a_json_value_is_refused(more: str) -> None:
    assert refusal(f"{json_map('a')}\n{more}")[0] == 2


def test_jsonnet_stream_is_parsed() -> None:
    assert names(f"---\n{json_map('a')}\n---\n{json_map('b')}\n...\n") == ["a", "b"]


@pytest.mark.parametrize("leads", [True, False])
@pytest.mark.parametrize(
    ("escape", "value"),
    [
        (r"\/", "/"),
        (r"\\/", "\\/"),
        (r"\uD83D\ude00", "😀"),
        (r"\\ud83d", r"\ud83d"),
        (r"cut \ud83d", "cut \ufffd"),
        (r"\ude00\ud83d\ud83d\ude00", "\ufffd\ufffd😀"),
    ],
)
def test_escapes_of_json_are_read_as_go_reads_them(escape: str, value: str, *, leads: bool) -> None:
    content = json_map("a").removesuffix("}") + f', "d": "{escape}"}}'
    assert objects(content, leads=leads)[0].tree["d"] == value


def test_json_after_a_separator_uses_yaml_line_breaks_like_kubectl() -> None:
    content = json_map("a").removesuffix("}") + ', "d": "one \u2028 two"}'
    assert objects(content)[0].tree["d"] == "one \u2028 two"
    assert objects(content, leads=False)[0].tree["d"] == "one\u2028two"


def test_nesting_is_bounded_in_json_too() -> None:
    deep = "[" * 100_000 + "]" * 100_000
    assert "deep" in refusal('{"a": ' + deep + "}")[1]


def test_duplicate_keys_are_noted_in_yaml_and_json() -> None:
    assert readings(config_map("a", "data:\n  k: 1\n  k: 2\n"))[0].repeated_key_lines == [6]
    twice = json_map("a").removesuffix("}") + ',\n"d": {\n"k": 1,\n"k": 2}}'
    assert readings(f"{json_map('b')}\n{twice}")[0].repeated_key_lines == [5]


def test_a_document_keeps_the_line_at_which_it_starts() -> None:
    found = split_documents("a.yaml", "# c\n---\na: 1\n---\n---\n\nb: 1")
    assert [(each.line, each.text) for each in found] == [(1, "# c\n"), (3, "a: 1\n"), (5, ""), (6, "\nb: 1\n")]
