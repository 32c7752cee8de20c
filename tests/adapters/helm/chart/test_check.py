import os
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.helm.chart import check
from sluiceway.model.stacks import Stack


@pytest.fixture
def root(tmp_path: Path) -> Path:
    for directory in ("repo/web", "repo/charts/api", "outside"):
        (tmp_path / directory).mkdir(parents=True)
    root = tmp_path / "repo"
    for directory in ("repo/web", "repo/charts/api", "outside"):
        (tmp_path / directory / "Chart.yaml").write_text("apiVersion: v2\nname: web\nversion: 0.1.0\n")
    (tmp_path / "outside/values.yaml").write_text("a: 1\n")
    return root


def list_problems(root: Path, **options: Any) -> list[str]:
    stack = Stack("web", "web", "helm", options)
    return [
        f"{problem.file or ''}:{problem.line} {problem.key}: {problem.problem}"
        for problem in (*check.check_files(stack, root), *check.find_missing_values_files(stack, root))
    ]


def test_valid_chart_and_values_files_have_no_problems(root: Path) -> None:
    (root / "web/values.yaml").write_text("a: 1\n")
    (root / "common.yaml").write_text("a: 1\n")
    assert list_problems(root, chart="./", valuesFiles=["values.yaml", "../common.yaml", "./../web/values.yaml"]) == []
    assert list_problems(root, chart="../charts/api") == []
    assert list_problems(root, chart=".") == []


def test_missing_values_file_stops_only_the_stacks_own_preview(root: Path) -> None:
    stack = Stack("web", "web", "helm", {"chart": "./", "valuesFiles": ["gone.yaml"]})
    assert check.check_files(stack, root) == []
    assert [problem.fails_preview for problem in check.find_missing_values_files(stack, root)] == [True]


def test_missing_chart_option_is_skipped(root: Path) -> None:
    assert list_problems(root) == []
    assert list_problems(root, valuesFiles=["gone.yaml"]) == [
        ":0 options.valuesFiles[0]: there is no such file: fix the path, or create the file"
    ]


@pytest.mark.parametrize(
    ("chart", "expected"),
    [
        ("./gone", "there is no such directory: fix the path, or create the directory"),
        ("./Chart.yaml/x", "there is no such directory: fix the path, or create the directory"),
        ("./" + "x" * 300, "there is no such directory: fix the path, or create the directory"),
        ("./empty", "has no Chart.yaml: name the directory of a chart"),
        ("./x.tgz", "is a file, expected the directory of a chart"),
        ("./nowhere", "is a broken link: fix or remove it"),
        ("./round", "is a broken link: fix or remove it"),
        ("../../outside", "is outside the repo: use a path inside it"),
        ("../..", "is outside the repo: use a path inside it"),
        ("./linked", "is outside the repo: use a path inside it"),
        ("./linked/..", "is outside the repo: use a path inside it"),
        ("./dangling", "Chart.yaml is a broken link: fix or remove it"),
        ("./foreign", "Chart.yaml is outside the repo: use a path inside it"),
        ("./directory", "Chart.yaml is a directory, expected a file"),
        ("./pipe", "Chart.yaml is not a regular file: replace it with one"),
    ],
)
def test_path_that_is_not_a_chart_in_the_repo_is_reported(root: Path, chart: str, expected: str) -> None:
    web = root / "web"
    for name in ("empty", "dangling", "foreign", "directory/Chart.yaml", "pipe"):
        (web / name).mkdir(parents=True)
    (web / "x.tgz").touch()
    (web / "nowhere").symlink_to("gone")
    (web / "round").symlink_to("round")
    (web / "linked").symlink_to("../../outside")
    (web / "dangling/Chart.yaml").symlink_to("gone")
    (web / "foreign/Chart.yaml").symlink_to("../../../outside/Chart.yaml")
    os.mkfifo(web / "pipe/Chart.yaml")
    assert list_problems(root, chart=chart) == [f":0 options.chart: {expected}"]


def test_chart_yml_is_not_accepted_for_chart_yaml(root: Path) -> None:
    (root / "web/other").mkdir()
    (root / "web/other/Chart.yml").touch()
    assert list_problems(root, chart="./other") == [
        ":0 options.chart: has no Chart.yaml: name the directory of a chart"
    ]


@pytest.mark.parametrize(
    ("content", "line", "expected"),
    [
        (
            b"name: web\nx: [\n",
            3,
            "can't be read as YAML: a value is missing: write it, and close the `[` or `{` before it",
        ),
        (
            b"a: *x\n",
            1,
            (
                "can't be read as YAML: an alias without its anchor, which must come before it in the same file "
                "and document: "
                "copy the anchor there, or quote a string that starts with `*`"
            ),
        ),
        (b"a: 1\n\tb: 1\n", 2, "can't be read as YAML: a tab in the indentation: indent with spaces"),
        (b"a: .inf\n", 1, "can't be read as YAML: expected a finite number, as JSON requires"),
        (b"# a chart\n---\n- name: web\n", 3, "is not a mapping: write keys with their values"),
        (b"c4n4ry\n", 1, "is not a mapping: write keys with their values"),
        (b"false\n", 1, "is not a mapping: write keys with their values"),
        (b'""\n', 1, "is not a mapping: write keys with their values"),
        (b"a: 1\nb: \xe9\n", 2, "is not UTF-8 text: save it as UTF-8"),
        (b"\xff\xfea\x00", 1, "is not UTF-8 text: save it as UTF-8"),
    ],
)
def test_invalid_file_content_is_reported_with_its_line(root: Path, content: bytes, line: int, expected: str) -> None:
    (root / "web/Chart.yaml").write_bytes(content)
    assert list_problems(root, chart="./") == [f"web/Chart.yaml:{line} options.chart: {expected}"]
    (root / "values").mkdir()
    (root / "values/prod.yaml").write_bytes(content)
    assert list_problems(root, valuesFiles=["../web/../values/prod.yaml"]) == [
        f"values/prod.yaml:{line} options.valuesFiles[0]: {expected}"
    ]


# Tried with helm v3.18.0 and v4.3.0, which take each of them.
@pytest.mark.parametrize(
    "content",
    [b"", b"# nothing\n", b"---\n", b"null\n", b"~", b"a: 1\r\n", b"\xef\xbb\xbfa: 1\n", b'{"a": 1}', b"a: 1\na: 2\n"],
)
def test_empty_values_file_is_accepted(root: Path, content: bytes) -> None:
    (root / "web/values.yaml").write_bytes(content)
    assert list_problems(root, valuesFiles=["values.yaml"]) == []


def test_second_values_document_is_not_checked(root: Path) -> None:
    (root / "web/values.yaml").write_text("a: 1\n---\nb: [\n")  # Helm 3 never reads it, Helm 4 refuses it
    assert list_problems(root, valuesFiles=["values.yaml"]) == []


@pytest.mark.parametrize(
    ("file", "expected"),
    [
        ("gone.yaml", "there is no such file: fix the path, or create the file"),
        ("Chart.yaml/x", "can't be read (Not a directory): check its path and permissions"),
        ("x" * 300, "can't be read (File name too long): check its path and permissions"),
        ("../charts", "is a directory, expected a file"),
        ("pipe", "is not a regular file: replace it with one"),
        ("nowhere.yaml", "is a broken link: fix or remove it"),
        ("linked.yaml", "is outside the repo: use a path inside it"),
        ("linked/values.yaml", "is outside the repo: use a path inside it"),
        ("../../outside/values.yaml", "is outside the repo: use a path inside it"),
        ("../../outside/gone.yaml", "is outside the repo: use a path inside it"),
    ],
)
def test_path_that_is_not_a_values_file_in_the_repo_is_reported(root: Path, file: str, expected: str) -> None:
    web = root / "web"
    os.mkfifo(web / "pipe")
    (web / "nowhere.yaml").symlink_to("gone.yaml")
    (web / "linked.yaml").symlink_to("../../outside/values.yaml")
    (web / "linked").symlink_to("../../outside")
    (web / "values.yaml").write_text("a: 1\n")
    assert list_problems(root, valuesFiles=["values.yaml", file]) == [f":0 options.valuesFiles[1]: {expected}"]


def test_linked_values_file_is_checked_at_its_target(root: Path) -> None:
    (root / "common.yaml").write_text("- a\n")
    (root / "web/values.yaml").symlink_to("../common.yaml")
    assert list_problems(root, valuesFiles=["values.yaml"]) == [
        "common.yaml:1 options.valuesFiles[0]: is not a mapping: write keys with their values"
    ]


def test_permission_error_is_reported(root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def denied(*_: object) -> bytes:
        raise PermissionError(13, "Permission denied")

    (root / "web/values.yaml").touch()
    monkeypatch.setattr(Path, "open", denied)  # a test may run as root, whom no mode keeps out
    expected = "can't be read (Permission denied): check its path and permissions"
    assert list_problems(root, chart="./", valuesFiles=["values.yaml"]) == [
        f":0 options.chart: Chart.yaml {expected}",
        f":0 options.valuesFiles[0]: {expected}",
    ]


@pytest.mark.parametrize("there", ["directory", "file"])
def test_local_path_shadowing_a_remote_chart_is_reported(root: Path, there: str) -> None:
    (root / "web/charts").mkdir()
    (root / "web/charts/redis").mkdir() if there == "directory" else (root / "web/charts/redis").touch()
    (problem,) = list_problems(root, chart="charts/redis", version="1.2.3")
    assert problem == (
        ":0 options.chart: charts/redis also exists in the stack's directory, and helm would use that: write "
        "`./charts/redis` without a version, or rename it"
    )
    assert list_problems(root, chart="bitnami/redis", version="1.2.3") == []


def test_local_path_shadowing_an_oci_chart_is_reported(root: Path) -> None:
    assert list_problems(root, chart="oci://host/redis", version="1.2.3") == []
    (root / "web/oci:/host/redis").mkdir(parents=True)  # helm v3.18.0 and v4.3.0 take it for the chart
    assert len(list_problems(root, chart="oci://host/redis", version="1.2.3")) == 1
