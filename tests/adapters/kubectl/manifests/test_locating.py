from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.manifests.rendering import render
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome
from tests.adapters.kubectl.factories import kubectl_for, manifest, workplace

WRONG_TYPE = (
    "Error from server: failed to create typed patch object (shop/a; /v1, Kind=ConfigMap): .data.b: expected string, "
)
ANNOTATION = (
    'error: unable to decode "/tmp/set.yaml": json: cannot unmarshal bool into Go struct field '
    "ObjectMeta.metadata.annotations of type string"
)


def why(said: str, *manifests: Manifest) -> str:
    ended, _, what = locate_error(
        explain_failure(Outcome("exited", 2, b"", said), "kubectl diff"), manifests, "kubectl diff"
    ).what.partition(": ")
    assert ended == "kubectl diff exited with code 2"
    return what


def test_refused_object_is_located_in_the_files() -> None:
    found, other, twin = manifest(name="a"), manifest(name="b"), manifest(name="a", namespace="other")
    words = "data.b of ConfigMap a is not of the type string"
    assert why(WRONG_TYPE, other, found) == f"{found.location}: {words}"
    assert why(WRONG_TYPE, other) == why(WRONG_TYPE, found, twin) == words


def test_non_string_annotation_is_located_without_an_object_name() -> None:
    def annotated(line: int, value: Any) -> Manifest:
        tree = {"metadata": {"annotations": {"a": value}}}
        return Manifest("v1", "Service", None, "a", "web/a.yaml", line, tree)

    said = why(ANNOTATION, annotated(1, "true"), annotated(9, True))
    assert said == "web/a.yaml:9: a value in metadata.annotations is not of the type string"


@pytest.mark.parametrize(
    ("said", "wrong", "words"),
    [
        (
            'error: unable to recognize "set.yaml": no matches for kind "Ingress" in version "extensions/v1beta1"',
            manifest("Ingress", version="extensions/v1beta1"),
            "the cluster serves no kind Ingress in extensions/v1beta1",
        ),
        (
            'error: the namespace from the provided object "other" does not match the namespace "shop".',
            manifest(namespace="other"),
            "an object names the namespace other, but options.namespace is shop",
        ),
        (
            "Error from server (BadRequest): metadata.managedFields must be nil",
            manifest(metadata={"name": "a", "managedFields": []}),
            "a manifest sets metadata.managedFields",
        ),
    ],
)
def test_first_matching_manifest_is_named(said: str, wrong: Manifest, words: str) -> None:
    first, second = (replace(wrong, line=line) for line in (7, 9))
    assert why(said, manifest(), first, second) == f"web/a.yaml:7: {words}"


def test_a_conflict_about_an_annotation_is_left_as_it_is() -> None:
    said = 'error: Apply failed with 1 conflict: conflict with "a" using v1: .metadata.annotations.b'
    assert why(said, manifest()).startswith("another field manager (a) owns metadata.annotations.b that")


@pytest.mark.parametrize("prune", [False, True])
@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("kind: ConfigMap\nmetadata: {name: a}\n", "this one lacks one of them"),
        ("apiVersion: v1\nkind: ConfigMap\n", "this one lacks one of them"),
        ("apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: a-}\n", "has only a generateName"),
    ],
)
def test_object_that_cannot_be_applied_is_refused_with_its_location(
    tmp_path: Path, text: str, said: str, *, prune: bool
) -> None:
    (tmp_path / "web").mkdir()
    (tmp_path / "web" / "a.yaml").write_text(f"# Ours\n---\n{text}")
    kubectl = kubectl_for(workplace(None, tmp_path, {"prune": prune}))
    found = returns_failure(render)(kubectl.workplace, kubectl.commands)
    assert isinstance(found, Failure)
    assert said in found.reason.what
    assert (found.reason.names["file"], found.reason.names["line"]) == ("web/a.yaml", "3")
