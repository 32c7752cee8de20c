"""Asks the real kubectl of both versions about the cases of ``yaml_cases.yaml`` and ``saved.py``."""

import json
import os
import subprocess
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from recorder import tools
from recorder.tools import MissingToolError
from sluiceway.adapters.kubectl.manifests import rendering
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from sluiceway.adapters.kubectl.manifests.subsets import split_round_robin
from sluiceway.adapters.kubernetes import gojson, goyaml
from sluiceway.adapters.kubernetes.goscalars import JSON
from tests.adapters.kubectl import saved
from tests.adapters.kubectl.strategies import HOSTILE_TEXTS
from tests.adapters.kubernetes.yaml_cases import CASES

pytestmark = [pytest.mark.live, pytest.mark.every_version]


HEAD = "apiVersion: example.com/v1\nkind: Asked\nmetadata: {name: asked}\nitem:\n"


class Kubectl:
    """One kubectl, asked what it reads in a file; it reaches no cluster."""

    def __init__(self, path: Path, room: Path) -> None:
        self._path = path
        self._file = room / "asked.yaml"

    def ask(self, lines: Iterable[str]) -> list[Any] | None:
        """Return the items of a list written one a line, or None when kubectl refuses the file."""
        answer = self._answer(HEAD + "".join(f"- {line}\n" for line in lines), "json")
        return None if answer is None else items_of(JSON.decode(answer))

    def prints(self, items: list[Any]) -> str:
        """Return what kubectl prints as YAML for a list."""
        answer = self._answer(json.dumps({**goyaml.load(HEAD), "item": items}), "yaml")
        assert answer is not None
        return answer

    def _answer(self, content: str, form: str) -> str | None:
        self._file.write_text(content, encoding="utf-8", newline="")
        return self.run("annotate", "--local", "-f", self._file, "asked=true", f"--output={form}")

    def reads(self, directory: Path) -> list[str]:
        """Return the objects that it reads in the files of a directory."""
        answer = self.run("annotate", "--local", "-f", directory, "asked=true", "--output=json")
        assert answer is not None
        trees = [value.tree for value in gojson.parse_values(answer)]
        for tree in trees:
            del tree["metadata"]["annotations"]
        return saved.spelled(trees)

    def run(self, *arguments: str | Path) -> str | None:
        """Return what it prints, or None when it fails."""
        answer = subprocess.run(
            [self._path, *arguments],
            env={"HOME": str(self._file.parent), "KUBECONFIG": os.devnull, "KUBERC": "off"},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            timeout=60,
            check=False,
        )
        return answer.stdout.decode("utf-8") if answer.returncode == 0 else None


def items_of(tree: Any) -> list[Any]:
    items = tree["item"]
    assert isinstance(items, list)
    return items


@pytest.fixture(scope="module")
def kubectl(kubectl_version: str, tmp_path_factory: pytest.TempPathFactory) -> Kubectl:
    try:
        path = tools.need("kubectl", kubectl_version[1:]).path
    except MissingToolError as missing:
        pytest.fail(str(missing))
    return Kubectl(path, tmp_path_factory.mktemp("yaml"))


def written(tree: Any) -> str:
    return json.dumps(tree, default=str, ensure_ascii=False)


def test_kubectl_reads_every_value_of_the_table_as_it_is_pinned(kubectl: Kubectl) -> None:
    answers = kubectl.ask(f"value: {text}" for text in CASES["values"])
    assert answers is not None
    assert {
        text: (type(a["value"]), written(a["value"])) for text, a in zip(CASES["values"], answers, strict=True)
    } == {text: (type(value), written(value)) for text, value in CASES["values"].items()}


def test_kubectl_reads_every_key_of_the_table_as_it_is_pinned(kubectl: Kubectl) -> None:
    answers = kubectl.ask(f"{text} : x" for text in CASES["keys"])
    assert answers is not None
    assert {text: list(answer) for text, answer in zip(CASES["keys"], answers, strict=True)} == {
        text: [key] for text, key in CASES["keys"].items()
    }


def test_kubectl_refuses_what_is_pinned_as_refused(kubectl: Kubectl) -> None:
    refused = [*CASES["refused"], *CASES["refused_by_kubectl"]]
    assert [text for text in refused if kubectl.ask([f"value: {text}"]) is not None] == []


def test_kubectl_takes_a_comma_right_behind_a_tag_into_the_tag(kubectl: Kubectl) -> None:
    answers = kubectl.ask(f"value: {text}" for text in CASES["refused_here"])
    assert answers is not None
    assert all(len(answer["value"]) == 1 for answer in answers)


def test_kubectl_rounds_what_is_past_64_bits(kubectl: Kubectl) -> None:
    answers = kubectl.ask(f"value: {text}" for text in CASES["past_int64"])
    assert answers is not None
    assert [float(answer["value"]) for answer in answers] == [float(value) for value in CASES["past_int64"].values()]


def test_kubectl_keeps_one_of_two_keys_that_are_one_text(kubectl: Kubectl) -> None:
    answers = kubectl.ask(f"value: {text}" for text in CASES["ambiguous_keys"])
    assert answers is not None
    assert all(len(answer["value"]) == 1 for answer in answers)


def test_kubectl_output_survives_a_round_trip(kubectl: Kubectl) -> None:
    texts = [text for text in HOSTILE_TEXTS if "\x85" not in text]  # kubectl loses a NEL itself: it prints a space
    values = [{"value": text} for text in texts]
    as_keys = [{text: [{text: 1}]} for text in texts]
    items = [*values, *as_keys, {"number": 1.5e300}, {"number": 2**62}, {"a": [[], {}, [[None]], True]}]
    read = goyaml.load(kubectl.prints(items), refuse_tags=True, single_document=True)
    assert [written(item) for item in items_of(read)] == [written(item) for item in JSON.decode(json.dumps(items))]


def laid(directory: Path, files: Iterable[bytes]) -> Path:
    directory.mkdir()
    for number, data in enumerate(files):
        (directory / f"{number:05}.yaml").write_bytes(data)
    return directory


def test_kubectl_reads_from_files_the_objects_that_were_saved(kubectl: Kubectl, tmp_path: Path) -> None:
    files = [file for file in saved.files(1, 400) if file.for_kubectl]
    assert len(files) > 200
    found = kubectl.reads(laid(tmp_path / "files", (file.data for file in files)))
    assert found == saved.spelled(tree for file in files for tree in file.trees)


def test_kubectl_reads_our_trees_from_the_set_and_from_its_parts(kubectl: Kubectl, tmp_path: Path) -> None:
    files = [file.data for file in saved.files(1, 400)]
    for data in saved.damaged(1, 1500):
        with suppress(RefusedManifest):
            if all(manifest.has_identity for manifest in rendering.render_kustomize_output(data, "a.yaml").manifests):
                files.append(data)
    # A byte order mark in a text, at each place of the parser's buffer.
    files += [f"{HEAD.replace('asked', f'm{n:03}')}- {'x' * n}\ufeffy\nlast: 1\n".encode() for n in range(1, 520)]
    joined = rendering.render_files(laid(tmp_path / "files", files), tmp_path, recursive=False)
    ours = saved.spelled(manifest.tree for manifest in joined.manifests)

    assert kubectl.reads(laid(tmp_path / "set", [joined.content])) == ours
    in_parts = laid(tmp_path / "parts", map(str.encode, split_round_robin(joined.content.decode(), 16)))
    assert sorted(kubectl.reads(in_parts)) == sorted(ours)


def test_kustomize_drops_the_last_object_of_the_files_that_are_refused_for_it(kubectl: Kubectl, tmp_path: Path) -> None:
    (tmp_path / "kustomization.yaml").write_text("resources: [a.yaml]\n")
    for data in (*saved.HALVED_BY_KUSTOMIZE, *saved.WHOLE_FOR_KUSTOMIZE):
        (tmp_path / "a.yaml").write_bytes(data)
        built = kubectl.run("kustomize", tmp_path)
        assert built is not None
        assert ("name: last" in built) is (data in saved.WHOLE_FOR_KUSTOMIZE), data
