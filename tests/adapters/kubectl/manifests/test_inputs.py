from pathlib import Path

from sluiceway.adapters.kubectl.manifests.inputs import find_external_inputs
from sluiceway.model.stacks import Stack


def write(root: Path, name: str, text: str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n") -> None:
    (root / name).parent.mkdir(parents=True, exist_ok=True)
    (root / name).write_text(text)


def test_inputs_include_files_read_through_bases(tmp_path: Path) -> None:
    write(tmp_path, "over/kustomization.yaml", "resources: [../base, own.yaml]\npatches: [{path: ../patches/p.yaml}]\n")
    write(tmp_path, "over/own.yaml")
    write(tmp_path, "patches/p.yaml")
    write(tmp_path, "base/kustomization.yml", "configMapGenerator: [{name: a, files: [key=../files/a.txt]}]\n")
    write(tmp_path, "files/a.txt", "a")
    stack = Stack("over", "over", "kubectl")
    assert {"base/**", "patches/p.yaml", "files/a.txt"} <= set(find_external_inputs(stack, tmp_path))
    assert find_external_inputs(Stack("patches", "patches", "kubectl"), tmp_path) == ()


def test_inputs_include_referenced_paths_that_no_longer_exist(tmp_path: Path) -> None:
    write(tmp_path, "over/kustomization.yaml", "resources: [../gone, ../other/gone.yaml, own-gone.yaml]\n")
    write(tmp_path, "other/all.yaml")
    found = set(find_external_inputs(Stack("over", "over", "kubectl"), tmp_path))
    assert found == {"gone", "gone/**", "other/gone.yaml", "other/gone.yaml/**"}


def test_cycles_and_paths_outside_the_repo_are_not_followed(tmp_path: Path) -> None:
    root = tmp_path / "repo"
    write(root, "a/kustomization.yaml", "resources: [../b, ../../outside, https://example.com/x]\n")
    write(root, "b/kustomization.yaml", "resources: [../a]\n")
    write(tmp_path, "outside/kustomization.yaml", "resources: []\n")
    assert set(find_external_inputs(Stack("a", "a", "kubectl"), root)) == {"b/**"}
