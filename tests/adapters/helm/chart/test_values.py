import os
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm.chart import check
from sluiceway.adapters.helm.chart.charts import find_stack_charts
from sluiceway.adapters.helm.chart.values import find_values_to_mask
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.model.stacks import Stack
from tests.adapters.helm.scripted_runner import exited, helm_stack
from tests.fakes import FakeRunner


@pytest.mark.parametrize(
    ("text", "line", "cause"),
    [
        ("a:\n\tb: 1\n", 2, "indent with spaces"),
        ("x: 1\na:\xa01\nb: 2\n", 2, "a no-break space"),
        ("a:\xa01\n", 1, "a no-break space"),
        ("a:\n\xa0\xa0b: 1\n", 2, "a no-break space"),
        ("```yaml\na: 1\n```\n", 1, "a Markdown fence"),
        ("a: 1\nworker: *common\n", 2, "in the same file"),
        ("a: 1\nb: {{ x }}\n", 2, "a template placeholder"),
    ],
)
def test_the_check_names_line_and_cause(tmp_path: Path, text: str, line: int, cause: str) -> None:
    workplace = helm_stack(tmp_path, {}, valuesFiles=["v.yaml"]).workplace
    (workplace.directory / "v.yaml").write_text(text, "utf-8")
    (problem,) = check.check_files(workplace.stack, tmp_path)
    assert (problem.line, cause in problem.problem) == (line, True)


@pytest.mark.parametrize(
    ("file", "said"), [("v.yaml", "failed to parse v.yaml"), ("web/values.yaml", "cannot load values.yaml")]
)
def test_helm_failure_names_line_and_cause_in_a_later_document(tmp_path: Path, file: str, said: str) -> None:
    workplace = helm_stack(tmp_path, {}, valuesFiles=["v.yaml"]).workplace
    (workplace.directory / file).write_text("a: 1\n---\nb:\n\tc: 1\n")
    reason = HelmClient.for_stack(workplace).explain_failure(
        exited(f"Error: {said}: error converting YAML to JSON: \n"), "helm template"
    )
    assert reason.next_step.startswith("Line 4 can't be read as YAML: a tab")


def values(root: Path, **options: Any) -> list[str]:
    chosen = {"release": "web-eu", "namespace": "shop", "chart": "../charts/web", **options}
    (root / "apps").mkdir(exist_ok=True)
    stack = Stack("apps", "apps", "helm", chosen)
    return find_values_to_mask(Workplace(stack, root, FakeRunner(), root), find_stack_charts(stack, root))


def write(root: Path, path: str, content: str) -> None:
    (root / path).parent.mkdir(parents=True, exist_ok=True)
    (root / path).write_text(content)


def chart(root: Path, name: str, *needs: str, content: str | None = None) -> None:
    listed = "".join(f"- {{name: {need}, version: 0.1.0, repository: 'file://../{need}'}}\n" for need in needs)
    write(root, f"charts/{name}/Chart.yaml", f"name: {name}\ndependencies:\n{listed}")
    if content is not None:
        write(root, f"charts/{name}/values.yaml", content)


def test_values_of_files_chart_and_dependencies_are_masked(tmp_path: Path) -> None:
    chart(tmp_path, "web", "base", content="password: of-the-chart\n")
    chart(tmp_path, "base", "deep", content="base: {token: [of-the-base, {a: of-a-list}]}\n")
    chart(tmp_path, "deep", content="a: of-the-deepest\n")
    chart(tmp_path, "other", content="a: of-no-concern\n")
    write(tmp_path, "apps/one.yaml", "a: of-a-file\nb: of-the-chart\n")
    write(tmp_path, "two.yaml", "a: |\n  of two\n  lines\n")
    found = values(tmp_path, valuesFiles=["one.yaml", "../two.yaml"])
    assert sorted(found) == [
        "of two\nlines\n",
        "of-a-file",
        "of-a-list",
        "of-the-base",
        "of-the-chart",
        "of-the-deepest",
    ]


def test_remote_chart_masks_only_the_values_files(tmp_path: Path) -> None:
    chart(tmp_path, "web", content="password: of-the-chart\n")
    write(tmp_path, "apps/one.yaml", "a: of-a-file\n")
    write(tmp_path, "apps/values.yaml", "a: of-no-concern\n")
    assert values(tmp_path, chart="charts/web", version="1.2.3", valuesFiles=["one.yaml"]) == ["of-a-file"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("written", "found"),
    [
        ("text", ["text"]),
        ("abc", []),
        ("'on'", []),
        ("true", []),
        ("yes", []),
        ("2001-01-01", ["2001-01-01"]),
        ("12345", []),
        ("123456", ["123456", "1.23456e+05"]),
        ("'123456'", ["123456"]),
        ("1234567", ["1234567", "1.234567e+06"]),
        ("-1000000", ["-1000000", "-1e+06"]),
        ("18446744073709551615", ["18446744073709551615", "1.8446744073709552e+19"]),
        ("123456.5", ["123456.5", "1.234565e+05"]),
        ("0.00123456", ["0.00123456", "1.23456e-03"]),
        ("1.5", []),
        ("~", []),
        ("{secret-key: 1}", []),
        ("!!binary aGVsbG8=", ["hello"]),
    ],
)
def test_only_long_strings_and_numbers_are_masked(tmp_path: Path, written: str, found: list[str]) -> None:
    write(tmp_path, "apps/one.yaml", f"a: {written}\n")
    assert values(tmp_path, valuesFiles=["one.yaml"]) == found


@pytest.mark.parametrize("name", ["web-eu", "shop", "../charts/web", "website"])
def test_exact_names_of_the_stack_are_not_masked(tmp_path: Path, name: str) -> None:
    chart(tmp_path, "web", content=f"a: {name}\nb: {name}-more\n")
    write(tmp_path, "charts/web/Chart.yaml", "name: website\n")
    assert values(tmp_path) == [f"{name}-more"]


def test_values_of_every_document_are_masked(tmp_path: Path) -> None:
    write(tmp_path, "apps/one.yaml", "%YAML 1.1\n---\na: first\n--- # x\nb: [\n---\n- third\n--- {d: fourth}\n---")
    assert values(tmp_path, valuesFiles=["one.yaml"]) == ["first", "third", "fourth"]


def test_unreadable_values_files_are_skipped(tmp_path: Path) -> None:
    root = tmp_path / "repo"
    chart(root, "web", content="a: [\n")
    write(root, "apps/right.yaml", "a: right\n")
    write(tmp_path, "outside.yaml", "a: outside\n")
    (root / "apps/linked.yaml").symlink_to("../../outside.yaml")
    os.mkfifo(root / "apps/pipe")
    (root / "apps/latin.yaml").write_bytes(b"a: text\xe9\n")
    files = ["gone.yaml", "linked.yaml", "pipe", "latin.yaml", "../charts", "right.yaml"]
    assert values(root, valuesFiles=files) == ["right"]


def test_missing_chart_is_skipped(tmp_path: Path) -> None:
    write(tmp_path, "apps/one.yaml", "a: of-a-file\n")
    assert values(tmp_path, chart="./gone", valuesFiles=["one.yaml"]) == ["of-a-file"]
