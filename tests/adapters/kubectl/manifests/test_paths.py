import errno
import json
import os
import subprocess
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests.paths import (
    check_directory_stack,
    find_file_problem,
    find_kustomization,
    list_manifest_names,
)
from sluiceway.adapters.kubectl.manifests.rendering import Rendered, render
from sluiceway.config.discovery import Discovered, discover
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Problem, Stack
from tests.adapters.kubernetes.random_trees import seeded_random, seeds
from tests.strategies import builds, text_of, tuples_of


def declared(root: Path, path: str, **options: bool) -> Discovered | tuple[Problem, ...]:
    (root / "sluiceway.yaml").write_text(
        json.dumps({"stacks": [{"path": path, "tool": "kubectl", "options": options}]})
    )
    return discover(root)


def kubectl_at(root: Path, path: str, **options: bool) -> Kubectl:
    found = declared(root, path, **options)
    assert isinstance(found, Discovered), found
    return Kubectl.for_stack(Workplace(found.stacks[0], root, None, root))


def said_of_empty(root: Path, path: str) -> str:
    at = kubectl_at(root, path, allowEmpty=True, prune=True)
    result = returns_failure(render)(at.workplace, at.commands)
    return result.reason.text if isinstance(result, Failure) else "".join(result.notes)


@pytest.mark.parametrize("path", ["web/a.yaml", "web/install", "web/-a,b.txt", "a.yaml"])
def test_file_stack_reads_only_that_file_whatever_its_name(tmp_path: Path, path: str) -> None:
    make(tmp_path, "web/kustomization.yaml", "web/other.yaml")
    (tmp_path / path).write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
    at = kubectl_at(tmp_path, path)
    result = render(at.workplace, at.commands)
    assert isinstance(result, Rendered)
    assert ([one.location for one in result.manifests], result.empty_files) == ([f"{path}:1"], ())
    assert at.commands.diff().cwd == (tmp_path / path).parent


@pytest.mark.parametrize(
    ("path", "options", "said"),
    [
        ("web/kustomization.yaml", {}, "use its directory, `web`"),
        ("web/a.yaml", {"recursive": True}, "remove this option"),
        ("out.yaml", {}, "leads out of the repo"),
        ("pipe.yaml", {}, "not a regular file"),
        ("gone", {}, "allowEmpty: true"),
        ("bare", {}, "allowEmpty: true"),
        ("dangling", {"allowEmpty": True}, "is a broken link"),
        ("dangling/web", {"allowEmpty": True}, "is a broken link"),
        ("web/*.yaml", {"allowEmpty": True}, "matches no directory"),
    ],
)
def test_invalid_stack_path_is_refused(tmp_path: Path, path: str, options: dict[str, bool], said: str) -> None:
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
        ("gone/deep", "does not exist"),
        ("bare/gone.yaml", "does not exist"),
        ("bare", "contains no manifest"),
        ("web", "contains no manifest (those in its subdirectories are read only with recursive: true)"),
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


def test_path_missing_from_a_sparse_checkout_is_not_empty(tmp_path: Path) -> None:
    git(committed(tmp_path), "sparse-checkout", "set", "other")
    assert "the checkout is sparse" in said_of_empty(tmp_path, "web")
    git(tmp_path, "sparse-checkout", "disable")
    assert "the stack is empty" in said_of_empty(tmp_path, "gone")


@pytest.mark.slow
def test_submodule_that_is_not_checked_out_is_not_empty(tmp_path: Path) -> None:
    root = committed(tmp_path / "repo")
    git(root, "submodule", "add", str(committed(tmp_path / "theirs")), "vendor/their app")
    assert "the stack is empty" in said_of_empty(root, "vendor/their app/gone")
    git(root, "submodule", "deinit", "--force", "--all")
    for path in ("vendor", "vendor/their app", "vendor/their app/web/a.yaml"):
        assert "submodule is not checked out" in said_of_empty(root, path)
    assert "the stack is empty" in said_of_empty(root, "vendor/gone")


def make(root: Path, *names: str) -> None:
    for name in names:
        path = root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("# nothing\n")


def problems(root: Path, path: str = "web", **options: bool) -> list[tuple[str, str]]:
    return [(found.key, found.problem) for found in check_directory_stack(Stack(path, path, "kubectl", options), root)]


# which files


def test_manifests_are_yaml_yml_and_json_one_level_deep_in_code_unit_order(tmp_path: Path) -> None:
    make(
        tmp_path,
        *(f"web/{name}" for name in ("b.yaml", "a.yml", "Z.json", "é.yaml", "\uffee.yaml", "😀.yaml", "-.yaml")),
    )
    make(tmp_path, "web/x.YAML", "web/x.yaml.bak", "web/README.md", "web/yaml", "web/sub/y.yaml", "web/.hidden.yaml")
    found = ["-.yaml", ".hidden.yaml", "Z.json", "a.yml", "b.yaml", "é.yaml", "😀.yaml", "\uffee.yaml"]
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=False) == found


def test_a_directory_with_the_name_of_a_manifest_is_a_directory(tmp_path: Path) -> None:
    make(tmp_path, "web/a.yaml/b.yaml", "web/c.yaml")
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=False) == ["c.yaml"]
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=True) == ["a.yaml/b.yaml", "c.yaml"]


def test_link_to_a_directory_is_treated_as_a_file_like_kubectl(tmp_path: Path) -> None:
    make(tmp_path, "other/x.yaml", "web/a.yaml")
    (tmp_path / "web" / "sub").symlink_to("../other")
    (tmp_path / "web" / "sub.yaml").symlink_to("../other")
    for recursive in (False, True):
        assert list_manifest_names(tmp_path / "web", tmp_path, recursive=recursive) == ["a.yaml", "sub.yaml"]


def test_recursive_order_matches_the_directory_walk_of_go(tmp_path: Path) -> None:
    make(
        tmp_path,
        *(f"web/{name}" for name in ("a/x.yaml", "a.yaml", "a-b.yaml", "a/b/y.json", "B/z.yml", ".git/c.yaml")),
    )
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=True) == [
        ".git/c.yaml",
        "B/z.yml",
        "a/b/y.json",
        "a/x.yaml",
        "a-b.yaml",
        "a.yaml",
    ]


def test_recursive_is_in_byte_order_where_code_units_differ(tmp_path: Path) -> None:
    make(tmp_path, "web/😀.yaml", "web/\uffee.yaml")
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=True) == ["\uffee.yaml", "😀.yaml"]
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=False) == ["😀.yaml", "\uffee.yaml"]


segments = builds(lambda name: name if name.strip(".") else "a", text_of("ab-.Z0é", 3, 1))


@seeds
def test_recursive_reads_every_manifest_once_in_the_order_of_the_walk(tmp_path: Path, seed: int) -> None:
    root, paths = tmp_path, tuples_of(tuples_of(segments, 3, 1), 60, 60)(seeded_random(seed))
    expected: set[tuple[str, ...]] = set()
    for *folders, name in paths:
        try:
            make(root, "/".join(["web", *folders, f"{name}.yaml"]))
        except (FileExistsError, NotADirectoryError, IsADirectoryError):  # drawn both as a file and as a directory
            continue
        expected.add((*folders, f"{name}.yaml"))
    in_order = sorted(expected, key=lambda parts: [os.fsencode(part) for part in parts])
    assert list_manifest_names(root / "web", root, recursive=True) == ["/".join(parts) for parts in in_order]


@pytest.mark.parametrize("own", ["sluiceway.yaml", "sluiceway.yml"])
def test_config_file_is_skipped_only_at_the_root(tmp_path: Path, own: str) -> None:
    make(tmp_path, own, "a.yaml", f"web/{own}")
    assert list_manifest_names(tmp_path, tmp_path, recursive=False) == ["a.yaml"]
    assert list_manifest_names(tmp_path / "web", tmp_path, recursive=False) == [own]


# what a file is


def test_a_regular_file_and_a_link_to_one_inside_the_repo_are_no_problem(tmp_path: Path) -> None:
    make(tmp_path, "web/a.yaml")
    (tmp_path / "web" / "b.yaml").symlink_to("a.yaml")
    assert find_file_problem(tmp_path / "web" / "a.yaml", tmp_path) is None
    assert find_file_problem(tmp_path / "web" / "b.yaml", tmp_path) is None


def test_repo_root_may_be_a_link(tmp_path: Path) -> None:
    make(tmp_path, "real/web/a.yaml")
    (tmp_path / "repo").symlink_to("real")
    (tmp_path / "real" / "web" / "b.yaml").symlink_to(tmp_path / "real" / "web" / "a.yaml")
    assert find_file_problem(tmp_path / "repo" / "web" / "b.yaml", tmp_path / "repo") is None


def test_links_out_of_the_repo_are_problems(tmp_path: Path) -> None:
    make(tmp_path, "outside.yaml", "repository-b/a.yaml", "repo/web/x.yaml")
    targets = [str(tmp_path / "outside.yaml"), "../../outside.yaml", "../../repository-b/a.yaml"]
    for name, target in zip("abc", targets, strict=True):
        (tmp_path / "repo" / "web" / f"{name}.yaml").symlink_to(target)
    (tmp_path / "repo" / "web" / "d.yaml").symlink_to("a.yaml")
    found = [find_file_problem(tmp_path / "repo" / "web" / f"{name}.yaml", tmp_path / "repo") for name in "abcd"]
    assert found == ["is a link that leads out of the repo: replace it with a copy of its target"] * 4


def test_broken_links_and_special_files_are_problems(tmp_path: Path) -> None:
    (tmp_path / "a.yaml").symlink_to("nowhere")
    (tmp_path / "b.yaml").symlink_to("b.yaml")
    os.mkfifo(tmp_path / "c.yaml")
    (tmp_path / "d.yaml").mkdir()
    assert "can't be read" in str(find_file_problem(tmp_path / "a.yaml", tmp_path))
    assert "can't be read" in str(find_file_problem(tmp_path / "b.yaml", tmp_path))
    assert find_file_problem(tmp_path / "c.yaml", tmp_path) == "is not a regular file: replace it with one"
    assert find_file_problem(tmp_path / "d.yaml", tmp_path) == "is not a regular file: replace it with one"


# the check of discovery


@pytest.mark.parametrize("name", ["kustomization.yaml", "kustomization.yml", "Kustomization"])
def test_a_kustomization_is_found_by_the_names_that_kustomize_reads(tmp_path: Path, name: str) -> None:
    make(tmp_path, f"web/{name}")
    assert find_kustomization(tmp_path / "web") == name
    assert problems(tmp_path) == []
    assert [key for key, _ in problems(tmp_path, recursive=True)] == ["options.recursive"]


def test_a_directory_of_that_name_and_other_spellings_are_no_kustomization(tmp_path: Path) -> None:
    make(tmp_path, "web/kustomization.yaml/a.yaml", "web/Kustomization.yaml", "web/kustomization.json")
    assert find_kustomization(tmp_path / "web") is None


def test_a_directory_with_no_manifest_is_a_problem(tmp_path: Path) -> None:
    make(tmp_path, "web/README.md", "web/sub/a.yaml")
    ((key, problem),) = problems(tmp_path)
    assert key == "path"
    assert "has no kustomization and no manifest" in problem
    assert problems(tmp_path, recursive=True) == []


def test_root_with_only_the_config_file_is_a_problem(tmp_path: Path) -> None:
    make(tmp_path, "sluiceway.yaml")
    assert [key for key, _ in problems(tmp_path, ".")] == ["path"]
    make(tmp_path, "a.yaml")
    assert problems(tmp_path, ".") == []


def test_recursive_at_the_root_is_a_problem(tmp_path: Path) -> None:
    make(tmp_path, "a.yaml", ".github/workflows/ci.yaml")
    ((key, problem),) = problems(tmp_path, ".", recursive=True)
    assert key == "options.recursive"
    assert "every file of the repo" in problem


def test_nested_kustomization_is_a_problem_only_with_recursive(tmp_path: Path) -> None:
    make(tmp_path, "web/a.yaml", "web/b/kustomization.yaml", "web/a/c/Kustomization")
    assert problems(tmp_path) == []
    found = problems(tmp_path, recursive=True)
    assert [key for key, _ in found] == ["options.recursive"] * 2
    assert ["web/a/c/Kustomization" in found[0][1], "web/b/kustomization.yaml" in found[1][1]] == [True, True]


def test_every_file_that_cannot_be_read_is_named(tmp_path: Path) -> None:
    make(tmp_path, "repo/web/a.yaml", "outside.yaml")
    web = tmp_path / "repo" / "web"
    (web / "b.yaml").symlink_to("../../outside.yaml")
    (web / "c.yaml").symlink_to("nowhere")
    os.mkfifo(web / "d.json")
    found = dict(enumerate(problem for _key, problem in problems(tmp_path / "repo")))
    assert ["web/b.yaml is a link that leads out" in found[0], "web/c.yaml can't be read" in found[1]] == [True, True]
    assert found[2] == "web/d.json is not a regular file: replace it with one"
    assert len(found) == 3


def test_a_directory_that_may_not_be_read_is_a_problem(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refused(*_arguments: object) -> None:
        raise PermissionError(errno.EACCES, "Permission denied")

    make(tmp_path, "web/a.yaml")
    monkeypatch.setattr(os, "scandir", refused)
    assert problems(tmp_path) == [("path", "can't be read (Permission denied): check its path and permissions")]
