"""What a hash without a key covers of a stack's files, and what it must not confirm."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.file_use import FileUse
from sluiceway.adapters.kubectl.manifests.public_code import cover_stack_files
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.manifests.sources import SourceFile
from sluiceway.model.covered_files import CoveredFiles, PublicCode
from tests.adapters.kubectl.factories import manifest, workplace

JSON_PATCH = "- {op: add, path: /data/password, value: VALUE}"


def read(text: str, *, is_yaml: bool = True, **rendered: Any) -> PublicCode:
    """Return the public code of one file, in a checkout without git."""

    def cover_files(use: FileUse) -> CoveredFiles:
        return CoveredFiles("", lambda: PublicCode(str(use.code), tuple(path.name for path in use.sources)))

    file = SourceFile(Path("/repo/web/a.yaml"), text.encode(), is_yaml)
    stack = replace(Rendered(b"", (), files=(file,)), **rendered)
    files = cover_stack_files(workplace(cover_files=cover_files), stack, [])
    assert files is not None
    return files.read_public_code()


@pytest.mark.parametrize(
    "text",
    [
        "{kind: ConfigMap, data: {a: VALUE}}",
        "{kind: Pod, spec: {volumes: [{hostPath: {path: /data/VALUE}}]}}",
        "configMapGenerator: [{literals: [a=VALUE]}]",
        "patches: [{patch: '{kind: Deployment, spec: {a: VALUE}}'}]",
    ],
)
def test_code_counts_without_comments_and_layout(text: str) -> None:
    assert read(text) == read(f"# a comment\r\n---\r\n{text}\r\n")
    assert read(text).digest != read(text.replace("VALUE", "other")).digest
    assert read(text).left_out == ()


@pytest.mark.parametrize(
    "text",
    [
        "{kind: Secret, stringData: {a: VALUE}}",
        "{kind: List, items: [{kind: Secret, data: {a: VALUE}}]}",
        "{kind: any, data: {a: VALUE}}",
        "{kind: Secret, metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: VALUE}}}",
        "SecretGenerator: [{Literals: [a=VALUE]}]",
        "{kind: SecretGenerator, literals: [a=VALUE]}",
        JSON_PATCH,
        json.dumps({"patches": [{"patch": JSON_PATCH}]}),
        json.dumps({"patchesStrategicMerge": ["kind: Secret\ndata: {a: VALUE}"]}),
        "{unreadable: VALUE",
    ],
)
def test_a_secrets_values_are_left_to_git(text: str) -> None:
    assert read(text) == read(text.replace("VALUE", "other"))
    assert read(text).left_out == ("a.yaml",)


def test_the_rest_of_a_file_with_a_secret_counts() -> None:
    text = "{kind: Secret, data: {a: b}}\n---\n{kind: Deployment, spec: {replicas: 10}}"
    assert read(text).digest != read(text.replace("10", "2000")).digest


def test_a_generators_input_is_left_to_git() -> None:
    assert read("a: b", is_yaml=False) == read("a: c", is_yaml=False)


def test_a_remote_base_counts_unless_the_output_may_have_a_secret() -> None:
    def read_with_base(text: str, name: str) -> PublicCode:
        return read(text, has_remote_base=True, manifests=(manifest(name=name),))

    assert read_with_base("resources: [x]", "a") != read_with_base("resources: [x]", "b")
    assert read_with_base(JSON_PATCH, "a") == read_with_base(JSON_PATCH, "b")
    assert read_with_base(JSON_PATCH, "a").left_out == ("a.yaml", "remote bases")
