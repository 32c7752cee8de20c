from pathlib import Path

import pytest

from sluiceway.adapters.kubectl.manifests.kustomize import KustomizeInputs
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from tests.adapters.kubectl import saved


def kustomization(root: Path, directory: str, content: str) -> None:
    path = root / directory / "kustomization.yaml"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(content, encoding="utf-8")


def follow(root: Path) -> list[str]:
    bases = KustomizeInputs(root)
    bases.scan(root / "web")
    return bases.remote_bases


def refusal(root: Path) -> tuple[str, str]:
    with pytest.raises(RefusedManifest) as caught:
        follow(root)
    return caught.value.file, caught.value.problem


def test_bases_inside_the_repo_are_no_problem(tmp_path: Path) -> None:
    kustomization(tmp_path, "web", "resources: [../base, a.yaml]\ncomponents:\n- ../extra\n")
    kustomization(tmp_path, "base", "bases: [../deeper]\n")
    kustomization(tmp_path, "deeper", "resources: [a.yaml]\n")
    kustomization(tmp_path, "extra", "kind: Component\n")
    assert follow(tmp_path) == []


@pytest.mark.parametrize("key", ["resources", "bases", "components", "generators", "transformers", "validators"])
def test_a_base_outside_the_repo_is_refused(tmp_path: Path, key: str) -> None:
    kustomization(tmp_path, "outside", "resources: []\n")
    kustomization(tmp_path, "repo/web", f"{key}:\n- a.yaml\n- ../../outside\n")
    file, problem = refusal(tmp_path / "repo")
    assert file == "web/kustomization.yaml"
    assert f"{key}[1]" in problem
    assert "out of the repo" in problem


def test_a_base_that_is_reached_through_other_bases_is_refused_too(tmp_path: Path) -> None:
    kustomization(tmp_path, "outside", "resources: []\n")
    kustomization(tmp_path, "repo/web", "resources: [../one]\n")
    kustomization(tmp_path, "repo/one", "components: [../two]\n")
    kustomization(tmp_path, "repo/two", "resources: [../../outside]\n")
    assert refusal(tmp_path / "repo")[0] == "two/kustomization.yaml"


def test_a_file_outside_and_a_link_that_leads_out_are_refused(tmp_path: Path) -> None:
    (tmp_path / "a.yaml").touch()
    kustomization(tmp_path, "repo/web", "resources: [../../a.yaml]\n")
    assert "out of the repo" in refusal(tmp_path / "repo")[1]
    kustomization(tmp_path, "repo/web", "resources: [link.yaml]\n")
    (tmp_path / "repo/web/link.yaml").symlink_to(tmp_path / "a.yaml")
    assert "out of the repo" in refusal(tmp_path / "repo")[1]
    kustomization(tmp_path, "repo/web", f"resources: [{tmp_path}/a.yaml]\n")
    assert "out of the repo" in refusal(tmp_path / "repo")[1]


def test_a_kustomization_that_is_a_link_out_of_the_repo_is_refused(tmp_path: Path) -> None:
    kustomization(tmp_path, "outside", "resources: []\n")
    (tmp_path / "repo" / "web").mkdir(parents=True)
    (tmp_path / "repo" / "web" / "kustomization.yaml").symlink_to(tmp_path / "outside" / "kustomization.yaml")
    assert "out of the repo" in refusal(tmp_path / "repo")[1]


def test_cycle_of_bases_terminates(tmp_path: Path) -> None:
    kustomization(tmp_path, "web", "resources: [../base]\n")
    kustomization(tmp_path, "base", "resources: [../web, .]\n")
    assert follow(tmp_path) == []


@pytest.mark.parametrize(
    "entry",
    [
        "https://github.com/example/repo//deploy?ref=v1",
        "github.com/example/repo/deploy?ref=main",
        "git@github.com:example/repo.git",
        "ssh://git@example.com/repo",
        "example.com/repo/deploy",
        "https://example.com/a.yaml",
    ],
)
def test_remote_base_is_reported(tmp_path: Path, entry: str) -> None:
    kustomization(tmp_path, "web", f"resources: [a.yaml, '{entry}']\n")
    (remote,) = follow(tmp_path)
    assert remote == "web/kustomization.yaml (resources[1])"


@pytest.mark.parametrize("entry", ["a.yaml", "sub/a.yaml", "../nowhere", "./a.b/c", "a b.yaml", "é.yaml"])
def test_missing_local_resource_is_left_to_kustomize(tmp_path: Path, entry: str) -> None:
    kustomization(tmp_path, "web", f"resources: ['{entry}']\n")
    assert follow(tmp_path) == []


@pytest.mark.parametrize(
    "content", ["", "a: [", "- x\n", "resources: x\n", 'resources: [1, null, {a: 1}, \'\', "a\\nb", "\\0"]\n', "\x07"]
)
def test_a_kustomization_that_cannot_be_read_is_left_to_kustomize(tmp_path: Path, content: str) -> None:
    kustomization(tmp_path, "web", content)
    assert follow(tmp_path) == []


def test_a_directory_without_a_kustomization_has_no_bases(tmp_path: Path) -> None:
    (tmp_path / "web").mkdir()
    assert follow(tmp_path) == []


def test_secret_generator_literals_are_collected_for_masking(tmp_path: Path) -> None:
    kustomization(
        tmp_path, "web", "resources: [../base]\nsecretGenerator: [{name: a, literals: [p=first=x, bare]}, 5]\n"
    )
    kustomization(tmp_path, "base", "secretGenerator: [{name: b, literals: [q=second]}, {literals: 5}]\n")
    bases = KustomizeInputs(tmp_path)
    bases.scan(tmp_path / "web")
    assert {"p=first=x", "first=x", "bare", "q=second", "second"} <= set(bases.secret_literals)
    assert "first" not in repr(bases)


def test_literal_among_generator_files_is_collected_but_a_path_is_not(tmp_path: Path) -> None:
    generator = "{name: s, envs: [a.env, p=fi/rst], files: [b.txt, q=second, tls.key=certs/a.key, c=d.txt]}"
    (tmp_path / "kustomization.yaml").write_text(f"secretGenerator: [{generator}]\n", encoding="utf-8")
    bases = KustomizeInputs(tmp_path)
    bases.scan(tmp_path)
    assert bases.secret_literals == ["p=fi/rst", "fi/rst", "q=second", "second"]


@pytest.mark.parametrize(
    "data",
    [
        b"# c\rresources:\r- ../..\r",
        "# c\u2028resources: [../..]".encode(),
        "resources: [../..]".encode("utf-16"),
        "resources: [../..]".encode("utf-8-sig"),
        b"Resources: [../..]",
        b'namePrefix: "\\\'"\nresources: [../..]',
        b"---\nresources: [../..]\n---\n# c\n",
    ],
)
def test_kustomization_is_followed_in_any_encoding(tmp_path: Path, data: bytes) -> None:
    kustomization(tmp_path, "web", "")
    (tmp_path / "web/kustomization.yaml").write_bytes(data)
    assert "out of the repo" in refusal(tmp_path)[1]


@pytest.mark.parametrize("before", ["namespace: a\n---\n", " namespace: a\n"])
def test_kustomization_with_content_after_its_end_is_refused(tmp_path: Path, before: str) -> None:
    kustomization(tmp_path, "web", f"{before}resources: [a.yaml]\n")
    assert "would drop" in refusal(tmp_path)[1]


def with_resource(root: Path, data: bytes) -> KustomizeInputs:
    kustomization(root, "web", "resources: [a.yaml]\n")
    (root / "web/a.yaml").write_bytes(data)
    bases = KustomizeInputs(root)
    bases.scan(root / "web")
    return bases


@pytest.mark.parametrize(("data", "cause"), saved.HALVED_BY_KUSTOMIZE.items())
def test_resource_that_kustomize_reads_partly_is_refused(tmp_path: Path, data: bytes, cause: str) -> None:
    with pytest.raises(RefusedManifest, match=rf"web/a\.yaml:\d: kustomize would drop .*{cause}"):
        with_resource(tmp_path, data)


@pytest.mark.parametrize("data", saved.WHOLE_FOR_KUSTOMIZE)
def test_resource_that_kustomize_reads_completely_is_accepted(tmp_path: Path, data: bytes) -> None:
    bases = with_resource(tmp_path, data)
    bases.check_syntax()
    assert bases.empty_files == []


@pytest.mark.parametrize("data", [b"", b"---\n# c\n---\n"])
def test_empty_resource_is_named(tmp_path: Path, data: bytes) -> None:
    assert with_resource(tmp_path, data).empty_files == ["web/a.yaml"]


def test_syntax_error_in_a_resource_is_explained(tmp_path: Path) -> None:
    bases = with_resource(tmp_path, b"a: 1\n---\n```\nb: 1\n")
    with pytest.raises(RefusedManifest, match=r"web/a\.yaml:3: .*Markdown fence"):
        bases.check_syntax()
