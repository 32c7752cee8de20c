"""Stacks whose path is no directory of manifests: one file, an empty directory, nothing at all."""

import json
import os
import subprocess
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests.rendering import Rendered, render
from sluiceway.config.discovery import Discovered, discover
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Problem
from tests.adapters.kubectl.test_files import make


def declared(root: Path, path: str, **options: bool) -> Discovered | tuple[Problem, ...]:
    (root / "sluiceway.yaml").write_text(
        json.dumps({"stacks": [{"path": path, "tool": "kubectl", "options": options}]})
    )
    return discover(root)


def kubectl_at(root: Path, path: str, **options: bool) -> Kubectl:
    found = declared(root, path, **options)
    assert isinstance(found, Discovered), found
    return Kubectl.at(Workplace(found.stacks[0], root, None, root))


def said_of_empty(root: Path, path: str) -> str:
    at = kubectl_at(root, path, allowEmpty=True, prune=True)
    result = render(at.place, at.commands)
    return result.reason.text if isinstance(result, Failure) else "".join(result.notes)


@pytest.mark.parametrize("path", ["web/a.yaml", "web/install", "web/-a,b.txt", "a.yaml"])
def test_a_file_is_read_whatever_its_name_and_nothing_beside_it(tmp_path: Path, path: str) -> None:
    make(tmp_path, "web/kustomization.yaml", "web/other.yaml")
    (tmp_path / path).write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
    at = kubectl_at(tmp_path, path)
    result = render(at.place, at.commands)
    assert isinstance(result, Rendered)
    assert ([one.place for one in result.manifests], result.empty_files) == ([f"{path}:1"], ())
    assert at.commands.diff().cwd == (tmp_path / path).parent


@pytest.mark.parametrize(
    ("path", "options", "said"),
    [
        ("web/kustomization.yaml", {}, "write its directory, `web`"),
        ("web/a.yaml", {"recursive": True}, "leave recursive out"),
        ("out.yaml", {}, "leads out of the repo"),
        ("pipe.yaml", {}, "no regular file"),
        ("gone", {}, "allowEmpty: true"),
        ("bare", {}, "allowEmpty: true"),
        ("dangling", {"allowEmpty": True}, "leads to nothing"),
        ("dangling/web", {"allowEmpty": True}, "leads to nothing"),
        ("web/*.yaml", {"allowEmpty": True}, "no glob"),
    ],
)
def test_a_path_that_is_refused(tmp_path: Path, path: str, options: dict[str, bool], said: str) -> None:
    root = tmp_path / "repo"
    make(root, "web/kustomization.yaml", "web/a.yaml", "bare/.gitkeep", "../elsewhere.yaml")
    (root / "out.yaml").symlink_to("../elsewhere.yaml")
    (root / "dangling").symlink_to("nowhere")
    os.mkfifo(root / "pipe.yaml")
    found = declared(root, path, **options)
    assert isinstance(found, tuple)
    assert [said in one.problem for one in found] == [True]


@pytest.mark.parametrize(
    ("path", "found"),
    [
        ("gone/deep", "is not there"),
        ("bare/gone.yaml", "is not there"),
        ("bare", "holds no manifest"),
        ("web", "holds no manifest (those in its subdirectories are read only with recursive: true)"),
    ],
)
def test_a_stack_without_files_says_why_it_is_empty(tmp_path: Path, path: str, found: str) -> None:
    make(tmp_path, "bare/.gitkeep", "bare/README.md", "web/sub/a.yaml")
    assert said_of_empty(tmp_path, path).startswith(f"{path} {found}, so the stack is empty")
    assert kubectl_at(tmp_path, path, allowEmpty=True).commands.diff().cwd.is_dir()


def git(root: Path, *words: str) -> None:
    settings = ("-c", "user.name=a", "-c", "user.email=a@example.com", "-c", "protocol.file.allow=always")
    subprocess.run(["git", *settings, *words], cwd=root, check=True, capture_output=True)  # noqa: S607 - any git


def committed(root: Path) -> Path:
    make(root, "web/a.yaml", "other/a.yaml")
    for words in (["init"], ["add", "."], ["commit", "-mfirst"]):
        git(root, *words)
    return root


def test_what_a_sparse_checkout_lacks_is_not_taken_as_empty(tmp_path: Path) -> None:
    git(committed(tmp_path), "sparse-checkout", "set", "other")
    assert "the checkout is sparse" in said_of_empty(tmp_path, "web")
    git(tmp_path, "sparse-checkout", "disable")
    assert "the stack is empty" in said_of_empty(tmp_path, "gone")


def test_nor_is_a_submodule_that_is_not_checked_out(tmp_path: Path) -> None:
    root = committed(tmp_path / "repo")
    git(root, "submodule", "add", str(committed(tmp_path / "theirs")), "vendor/their app")
    assert "the stack is empty" in said_of_empty(root, "vendor/their app/gone")
    git(root, "submodule", "deinit", "--force", "--all")
    for path in ("vendor", "vendor/their app", "vendor/their app/web/a.yaml"):
        assert "submodule is not checked out" in said_of_empty(root, path)
    assert "the stack is empty" in said_of_empty(root, "vendor/gone")
