import base64
import errno
import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

import pytest

from sluiceway.adapters.kubectl.manifests import rendering
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.manifests.subsets import split_round_robin
from sluiceway.adapters.kubernetes import goyaml
from tests.adapters.kubectl import saved
from tests.adapters.kubectl.manifests.test_documents import config_map, json_map
from tests.adapters.kubernetes.random_trees import seeds

CANARY = "c4n4ry-v4lue"


def render(root: Path, files: Mapping[str, str | bytes], *, recursive: bool = False) -> Rendered:
    for name, content in files.items():
        path = root / "web" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)
    return rendering.render_files(root / "web", root, recursive=recursive)


def refusal(root: Path, files: Mapping[str, str | bytes]) -> RefusedManifest:
    with pytest.raises(RefusedManifest) as caught:
        render(root, files)
    return caught.value


# joining


def test_files_are_joined_in_code_unit_order(tmp_path: Path) -> None:
    first, second, third = config_map("a"), "# c\r\n" + config_map("b").replace("\n", "\r\n"), json_map("c")
    result = render(tmp_path, {"b.yml": second, "Z.yaml": first, "c.json": third, "notes.txt": "x"})
    assert result.content == f"{first}---\n{second}---\n{third}\n".replace("\r", "").encode()
    assert [manifest.name for manifest in result.manifests] == ["a", "b", "c"]
    assert [manifest.location for manifest in result.manifests] == ["web/Z.yaml:1", "web/b.yml:2", "web/c.json:1"]


def test_a_final_newline_is_added_where_it_is_missing_and_nowhere_else(tmp_path: Path) -> None:
    result = render(tmp_path, {"a.yaml": config_map("a").rstrip(), "b.yaml": "", "c.yaml": "\n", "d.yaml": "# d"})
    assert result.content == f"{config_map('a')}---\n---\n\n---\n# d\n".encode()


def test_recursive_reads_subdirectories_in_name_order(tmp_path: Path) -> None:
    files = {
        name: config_map(f"n{number}") for number, name in enumerate(["a/x.yaml", "a.yaml", "a/b/y.yaml", "B.yaml"])
    }
    result = render(tmp_path, files, recursive=True)
    assert [manifest.file for manifest in result.manifests] == [
        "web/B.yaml",
        "web/a/b/y.yaml",
        "web/a/x.yaml",
        "web/a.yaml",
    ]


def test_a_directory_without_objects_gives_an_empty_set(tmp_path: Path) -> None:
    assert render(tmp_path, {"a.yaml": "# nothing\n", "b.yaml": ""}).manifests == ()


def test_values_stay_out_of_the_repr(tmp_path: Path) -> None:
    result = render(tmp_path, {"a.yaml": config_map("a", f"data: {{k: {CANARY}}}\n")})
    assert CANARY.encode() in result.content
    assert CANARY not in repr(result)


def test_kustomize_output_is_used_unchanged() -> None:
    output = (config_map("a") + "---\n" + config_map("b")).encode()
    result = rendering.render_kustomize_output(output, "web/kustomization.yaml")
    assert result.content == output
    assert [manifest.location for manifest in result.manifests] == [
        "web/kustomization.yaml (rendered):1",
        "web/kustomization.yaml (rendered):5",
    ]
    assert rendering.render_kustomize_output(b"", "k").manifests == ()


def test_the_items_of_a_list_are_documents_of_their_own(tmp_path: Path) -> None:
    listed = "apiVersion: v1\nkind: ConfigMapList\nitems:\n- {metadata: {name: a}, data: &d {k: }}\n- {data: *d}\n"
    rest = '"data": {"k": null}, "apiVersion": "v1", "kind": "ConfigMap"}\n'
    assert render(tmp_path, {"a.yaml": listed}).content.decode() == (
        f'---\n{{"metadata": {{"name": "a"}}, {rest}---\n{{{rest}'
    )


def test_documents_without_objects_are_passed_on_to_kubectl(tmp_path: Path) -> None:
    content = "# a\u2028# b\n--- # c\nnull\n---\napiVersion: v1\nkind: List\nitems: []\n"
    assert render(tmp_path, {"a.yaml": content}).content == content.encode()
    assert render(tmp_path, {"a.yaml": json_map("a") + " # d"}).content.endswith(b"\n---\n# d\n")


def kubectl_objects(content: str) -> list[object]:
    """Read a stream as Go's ``YAMLReader`` does: a separator ends a document, one at its beginning belongs to it."""
    chunks = [""]
    for line in content.removesuffix("\n").split("\n"):
        if line.startswith("---") and chunks[-1]:
            chunks.append("")
        else:
            chunks[-1] += line + "\n"
    return [tree for tree in map(goyaml.load, chunks) if tree is not None]


@pytest.mark.slow
@seeds
def test_objects_survive_rendering_and_splitting_in_any_file_format(tmp_path: Path, seed: int) -> None:
    files = saved.files(seed, 40)
    stated = saved.spelled(tree for file in files for tree in file.trees)
    result = render(tmp_path, {file.name: file.data for file in files})
    content = result.content.decode()
    assert saved.spelled(manifest.tree for manifest in result.manifests) == stated
    assert saved.spelled(kubectl_objects(content)) == stated
    assert sorted(
        saved.spelled(tree for part in split_round_robin(content, 3) for tree in kubectl_objects(part))
    ) == sorted(stated)
    assert not {"\r", "\ufeff"} & set(content)


@seeds
def test_damaged_file_is_refused_or_parses_the_same_at_any_position(seed: int) -> None:
    taken = 0
    for data in saved.damaged(seed, 250):
        with suppress(RefusedManifest):
            result = rendering.render_kustomize_output(data, "a.yaml")
            taken += 1
            for before in ("", "---\n", "---\n---\n"):
                assert kubectl_objects(before + result.content.decode()) == [each.tree for each in result.manifests]
    assert 50 < taken < 200


# one object twice


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (config_map("a"), config_map("a", "data: {k: v}\n")),
        (
            "apiVersion: apps/v1\nkind: D\nmetadata: {name: a}\n",
            "apiVersion: apps/v1beta1\nkind: D\nmetadata: {name: a}\n",
        ),
        (config_map("a"), f"apiVersion: v1\nkind: List\nitems: [{json_map('a')}]\n"),
        (config_map("a"), "apiVersion: v1\nkind: ConfigMapList\nitems: [{metadata: {name: a}}]\n"),
    ],
)
def test_duplicate_object_is_refused_with_both_locations(tmp_path: Path, first: str, second: str) -> None:
    error = refusal(tmp_path, {"a.yaml": first, "b.yaml": f"# c\n{second}"})
    assert (error.file, error.line) == ("web/b.yaml", 2)
    assert "a is declared twice, first at web/a.yaml:1" in error.problem


@pytest.mark.parametrize(
    "other",
    [
        config_map("b"),
        config_map("{name: a, namespace: t}").replace("{name: {name", "{name").replace("}}", "}"),
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n",
        "apiVersion: e.com/v1\nkind: ConfigMap\nmetadata: {name: a}\n",
    ],
)
def test_another_name_namespace_kind_or_group_is_another_object(tmp_path: Path, other: str) -> None:
    assert len(render(tmp_path, {"a.yaml": config_map("a"), "b.yaml": other}).manifests) == 2


def test_objects_with_generated_names_may_look_alike(tmp_path: Path) -> None:
    generated = "apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: a-}\n"
    assert len(render(tmp_path, {"a.yaml": generated, "b.yaml": generated}).manifests) == 2


# what is refused


def test_a_refusal_names_the_file_of_the_repo_and_its_line(tmp_path: Path) -> None:
    error = refusal(tmp_path, {"a.yaml": config_map("a"), "b.yaml": f"{config_map('b')}data: [{CANARY}"})
    assert str(error) == "web/b.yaml:4: can't be read as YAML: a `[` without its `]`, or a missing comma"


def test_reserialised_documents_are_bounded_in_depth_and_size(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rendering, "MAX_SET_BYTES", 2**20)
    assert "too deep" in refusal(tmp_path, {"a.yaml": '{"a": ' + "[" * 300 + "]" * 300 + "}"}).problem
    aliased = f"apiVersion: v1\nkind: List\nitems: [{{a: &a {'x' * 2**16}, b: [{'*a, ' * 20}]}}]\n"
    assert "1 MiB" in refusal(tmp_path, {"a.yaml": aliased}).problem


def test_a_directory_of_too_many_bytes_is_refused_before_it_is_read(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rendering, "MAX_SET_BYTES", 2**20)
    half = "#" + "x" * (2**19 - 1)
    assert render(tmp_path, {"a.yaml": half, "b.yaml": half}).manifests == ()
    error = refusal(tmp_path, {"c.yaml": "#"})
    assert (error.file, "1 MiB" in error.problem) == ("web/c.yaml", True)


@pytest.mark.parametrize("content", ["a: 1\n".encode("utf-16"), b"\0", b"\xff"])
def test_bytes_that_kubectl_would_read_differently_are_refused(tmp_path: Path, content: bytes) -> None:
    assert refusal(tmp_path, {"a.yaml": config_map("a"), "b.yaml": content}).file == "web/b.yaml"


@pytest.mark.slow
def test_duplicate_key_gives_a_note_with_its_location(tmp_path: Path) -> None:
    result = render(tmp_path, {"a.yaml": f"---\n{config_map('a')}data:\n  {CANARY}: 1\n  {CANARY}: 2\n"})
    assert [note.partition(": ")[0] for note in result.notes] == ["web/a.yaml:7"]
    assert CANARY not in "".join(result.notes)


# links and other files


def link(path: Path, target: Path | str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.symlink_to(target)


def test_a_link_to_a_file_inside_the_repo_is_read(tmp_path: Path) -> None:
    (tmp_path / "shared.txt").write_text(config_map("a"))
    link(tmp_path / "web" / "a.yaml", "../shared.txt")
    assert [manifest.location for manifest in render(tmp_path, {}).manifests] == ["web/a.yaml:1"]


def test_a_link_that_leads_out_of_the_repo_is_refused(tmp_path: Path) -> None:
    root = tmp_path / "repo"
    (tmp_path / "outside.yaml").write_text(config_map("a"))
    link(root / "web" / "a.yaml", "../../outside.yaml")
    error = refusal(root, {})
    assert (error.file, error.line) == ("web/a.yaml", 0)
    assert "leads out of the repo" in error.problem


def test_a_link_to_nothing_or_to_itself_is_refused(tmp_path: Path) -> None:
    link(tmp_path / "web" / "a.yaml", "nowhere")
    assert "can't be read" in refusal(tmp_path, {}).problem
    (tmp_path / "web" / "a.yaml").unlink()
    link(tmp_path / "web" / "a.yaml", "a.yaml")
    assert "can't be read" in refusal(tmp_path, {}).problem


def test_named_pipe_is_refused_without_blocking(tmp_path: Path) -> None:
    (tmp_path / "web").mkdir()
    os.mkfifo(tmp_path / "web" / "a.yaml")
    assert "not a regular file" in refusal(tmp_path, {}).problem


def test_a_link_to_a_directory_with_the_name_of_a_manifest_is_refused(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    link(tmp_path / "web" / "a.yaml", "../other")
    assert "not a regular file" in refusal(tmp_path, {}).problem


def test_a_file_that_may_not_be_read_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refused(*_arguments: object) -> None:
        raise PermissionError(errno.EACCES, "Permission denied")

    render(tmp_path, {"a.yaml": config_map("a")})
    monkeypatch.setattr(Path, "open", refused)
    assert refusal(tmp_path, {}).problem == "can't be read (Permission denied)"


@pytest.mark.parametrize(
    "name", ["-f.yaml", " a b .yaml", ".hidden.yaml", "é😀.yml", "$(x).json", "a\nb.yaml", ".yaml"]
)
def test_files_of_any_name_are_read(tmp_path: Path, name: str) -> None:
    (manifest,) = render(tmp_path, {name: json_map("a")}).manifests
    assert manifest.file == f"web/{name}"


def test_file_name_with_invalid_utf_8_is_read(tmp_path: Path) -> None:
    name = os.fsdecode(b"\xff.yaml")
    try:
        (manifest,) = render(tmp_path, {name: config_map("a")}).manifests
    except OSError:
        pytest.skip("this file system takes names of UTF-8 only")
    assert manifest.name == "a"


# what a Secret holds


def test_every_secret_value_is_collected_for_masking(tmp_path: Path) -> None:
    encoded = base64.b64encode(b"first").decode()
    binary = base64.b64encode(b"\xff\xfe").decode()
    secret = (
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n"
        f"data: {{a: {encoded}, b: {binary}, c: '%%%'}}\nstringData: {{d: second, e: 5}}\n"
    )
    others = config_map("b", "data: {k: not-secret}\n") + "---\n" + secret.replace("v1", "e.com/v1").replace("a:", "z:")
    values = set(rendering.secret_values(render(tmp_path, {"a.yaml": secret, "b.yaml": others}).manifests))
    assert values >= {encoded, "first", binary, "%%%", "second", "5"}
    assert not values & {"not-secret"}


def test_values_of_a_malformed_secret_are_collected(tmp_path: Path) -> None:
    parts = "data: plain\nstringData: {a: {b: [deep, true, null]}, c: 98765432.125, d: 3}\n"
    manifest = f"apiVersion: v1\nkind: Secret\nmetadata: {{name: a}}\n{parts}"
    values = set(rendering.secret_values(render(tmp_path, {"a.yaml": manifest}).manifests))
    # kubectl prints 9.8765432125e+07 for what a manifest calls 98765432.125 (seen).
    assert values >= {"plain", "deep", "98765432.125", "9.8765432125e+07", "3"}
    assert not values & {"True", "true", "None", "a", "b"}


def test_invalid_secret_key_is_collected_as_a_value(tmp_path: Path) -> None:
    # kustomize makes a key of each line of an env file that has no `=`, as of those of a private key (seen).
    manifest = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {KEY: eA==, a.b-c_1: eA==, MIIEv+Q/IB: ''}\n"
    values = set(rendering.secret_values(render(tmp_path, {"a.yaml": manifest}).manifests))
    assert "MIIEv+Q/IB" in values
    assert not values & {"KEY", "a.b-c_1"}


def test_the_items_of_a_list_of_secrets_are_secrets(tmp_path: Path) -> None:
    listed = "apiVersion: v1\nkind: SecretList\nitems: [{metadata: {name: a}, stringData: {k: second}}]\n"
    assert "second" in set(rendering.secret_values(render(tmp_path, {"a.yaml": listed}).manifests))


def test_files_without_objects_are_named(tmp_path: Path) -> None:
    files = {
        "a.yaml": "",
        "b.yaml": config_map("b") + "---\n",
        "c.yaml": "# c\n---\n",
        "d.yaml": "apiVersion: v1\nkind: List\nitems: []",
    }
    (tmp_path / "app").mkdir()
    for name, content in files.items():
        (tmp_path / "app" / name).write_text(content)
    found = rendering.render_files(tmp_path / "app", tmp_path, recursive=False)
    assert found.empty_files == ("app/a.yaml", "app/c.yaml", "app/d.yaml")
