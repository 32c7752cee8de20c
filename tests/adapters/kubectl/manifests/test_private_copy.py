"""What kustomize gets to read. A replay has only kustomize's output, so it can't show this."""

from dataclasses import replace

import pytest

from sluiceway.adapters import decryption
from sluiceway.adapters.kubectl.manifests.placeholders import Placeholders
from sluiceway.adapters.kubectl.manifests.private_copy import KustomizeSources
from sluiceway.adapters.kubectl.manifests.sources import SourceReader
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import walk_nodes
from sluiceway.model.settings import SettingValue
from tests.adapters.kubectl.factories import workplace

TEXT = "\"a: b\" # ${N}\n'ü'\u2028\\"
SETTINGS = {"TEXT": SettingValue(TEXT), "N": SettingValue(3, is_literal=True), "OUTPUT": SettingValue(3)}


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("é😀: ${TEXT} # comment\nb: ${N}", {"é😀": TEXT, "b": 3}),
        ("\ufeffa: ${OUTPUT}\r\nb: x${N}\r\n", {"a": "3", "b": "x3"}),
        ("${N}: ['${N}', '${OTHER}', '$N']", {"3": [3, "${OTHER}", "$N"]}),
        ("a:\n  b: |\n    ${N}\n\n  c: >-\n    x\n    ${N}\nd: |\n  e", {"a": {"b": "3\n", "c": "x 3"}, "d": "e"}),
        ("a: &x !!str ${N}\nb: *x", {"a": "3", "b": "3"}),
        ('{\n\t"a": "${TEXT}", "b": "\\ud83d\\ude00${N}"}', {"a": TEXT, "b": "😀3"}),
        ("patch: 'a: ${OUTPUT}'", {"patch": "a: 3"}),
    ],
)
def test_only_the_strings_of_a_document_are_filled(source, expected):
    filled = Placeholders(SETTINGS).fill_yaml(source)

    assert goyaml.load(filled) == expected
    assert filled.count("\n") == source.count("\n")


def test_aliased_nodes_are_searched_for_placeholders_once():
    value = ["x"]
    for _ in range(60):
        value = [value, value]

    assert sum(node == "x" for node in walk_nodes(value)) == 1


def copy_of(tmp_path, files, links=()):
    """Return the files of the private copy, and the targets of its symlinks."""
    root, copy = tmp_path / "repo", tmp_path / "copy"
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    for name, target in dict(links).items():
        (root / name).symlink_to(target)

    sources = KustomizeSources(root, SourceReader(replace(workplace(root=root), settings=SETTINGS)))
    sources.collect("web")
    with sources.write(copy):
        contents = {
            path.relative_to(copy).as_posix(): path.resolve().relative_to(copy)
            if path.is_symlink()
            else path.read_text()
            for path in copy.rglob("*")
            if path.is_symlink() or path.is_file()
        }
    assert not copy.exists()
    return contents


def test_every_file_that_kustomize_reads_is_copied_and_filled(tmp_path):
    kustomization = """
        Resources: [../base, 'https://a.example/b']
        components: ['../part${N}']
        patches: [{path: patch}, {patch: 'a: ${OUTPUT}'}]
        patchesStrategicMerge: [merge]
        openapi: {path: schema}
        transformers: [plugin, 'path: of-inline-plugin']
    """
    filled = ["base/a", "part3/a", "web/patch", "web/merge", "web/schema", "web/of-plugin", "web/of-inline-plugin"]
    files = {
        "web/kustomization.yaml": kustomization,
        "web/plugin": "paths: [of-plugin]",
        "base/kustomization.yaml": "resources: [a, ../web]",
        "part3/Kustomization": "resources: [a]",
    }

    copy = copy_of(tmp_path, {**files, **dict.fromkeys(filled, "a: ${N}"), "web/unread": ""})

    assert copy.keys() == {*files, *filled}
    assert {copy[name] for name in filled} == {"a: 3"}
    assert goyaml.load(copy["web/kustomization.yaml"])["patches"][1] == {"patch": 'a: "3"'}


def test_a_generator_gets_each_value_as_it_is(tmp_path):
    generator = "{literals: [\"a='${TEXT}'\", b=c], envs: [filled, plain], files: [key=file]}"
    files = {"web/filled": "# x\n d=${TEXT}\r\ne='f' \n", "web/plain": "g=${HOME}", "web/file": "<${TEXT}>"}

    copy = copy_of(tmp_path, {"web/kustomization.yaml": f"secretGenerator: [{generator}]", **files})

    assert goyaml.load(copy["web/kustomization.yaml"])["secretGenerator"] == [
        {"literals": [f'a="{TEXT}"', "b=c", f'd="{TEXT}"', "e=\"'f' \""], "envs": ["plain"], "files": ["key=file"]}
    ]
    assert (copy["web/plain"], copy["web/file"]) == ("g=${HOME}", f"<{TEXT}>")


def test_links_lead_into_the_copy_and_nothing_outside_the_repo_is_copied(tmp_path):
    (tmp_path / "outside").write_text("a: b")
    files = {"web/kustomization.yaml": "resources: [link, out, ../../outside]", "lib/base/kustomization.yaml": "{}"}

    copy = copy_of(tmp_path, files, {"web/link": "../lib/base", "web/out": tmp_path / "outside"})

    assert str(copy.pop("web/link")) == "lib/base"
    assert copy == files


CIPHERTEXT = "ENC[AES256_GCM,data:AA==,iv:AA==,tag:AA==,type:str]"
ENCRYPTED = f"password: {CIPHERTEXT}\nsops:\n  lastmodified: x\n  mac: {CIPHERTEXT}\n  version: 3.13.1\n"
ALLOW = "{sluiceway.dev/allow-ciphertext: 'true'}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("overlay", "expected"),
    [
        ("", "plain"),
        (f"configMapGenerator: [{{files: [other], options: {{annotations: {ALLOW}}}}}]", "plain"),
        (f"configMapGenerator: [{{files: [../base/file], options: {{annotations: {ALLOW}}}}}]", ENCRYPTED),
        (f"commonAnnotations: {ALLOW}", ENCRYPTED),
        ("patches: [{path: allow}]", ENCRYPTED),
        ("transformers: [allow]", ENCRYPTED),
        ("patches: [{patch: '[{path: /metadata/annotations/sluiceway.dev~1allow-ciphertext}]'}]", ENCRYPTED),
    ],
)
def test_a_file_that_may_be_meant_as_ciphertext_is_not_decrypted(tmp_path, monkeypatch, overlay, expected):
    monkeypatch.setattr(decryption, "decrypt", lambda *_: b"plain")
    files = {
        "web/kustomization.yaml": f"resources: [../base]\n{overlay}",
        "web/allow": f"annotations: {ALLOW}",
        "base/kustomization.yaml": "configMapGenerator: [{files: [file]}]",
        "base/file": ENCRYPTED,
    }

    assert copy_of(tmp_path, files)["base/file"] == expected


@pytest.mark.parametrize(("kind", "is_decrypted"), [("Database", True), ("Vault", False)])
def test_only_the_custom_kinds_without_a_sops_field_are_decrypted(tmp_path, monkeypatch, kind, is_decrypted):
    monkeypatch.setattr(decryption, "decrypt", lambda *_: b"plain")
    content = f"apiVersion: example.com/v1\nkind: {kind}\n{ENCRYPTED}".encode()
    reader = SourceReader(workplace(root=tmp_path), plain_kinds={"Database"})

    assert reader.read_yaml(tmp_path / "object.yaml", content) == (b"plain" if is_decrypted else content)
