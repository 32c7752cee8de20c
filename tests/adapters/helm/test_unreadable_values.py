from pathlib import Path

import pytest

from sluiceway.adapters.helm.chart import check
from sluiceway.adapters.helm.client import HelmClient
from tests.adapters.helm.answering import exited, world


@pytest.mark.parametrize(
    ("text", "line", "cause"),
    [
        ("a:\n\tb: 1\n", 2, "indent with spaces"),
        ("x: 1\na:\xa01\nb: 2\n", 2, "a no-break space"),
        ("a:\xa01\n", 1, "a no-break space"),
        ("a:\n\xa0\xa0b: 1\n", 2, "a no-break space"),
        ("```yaml\na: 1\n```\n", 1, "a Markdown fence"),
        ("a: 1\nworker: *common\n", 2, "in the same file"),
        ("a: 1\nb: {{ x }}\n", 2, "a placeholder of a template"),
    ],
)
def test_the_check_names_line_and_cause(tmp_path: Path, text: str, line: int, cause: str) -> None:
    place = world(tmp_path, {}, valuesFiles=["v.yaml"]).place
    (place.directory / "v.yaml").write_text(text, "utf-8")
    (problem,) = check.check(place.stack, tmp_path)
    assert (problem.line, cause in problem.problem) == (line, True)


@pytest.mark.parametrize(
    ("file", "said"), [("v.yaml", "failed to parse v.yaml"), ("web/values.yaml", "cannot load values.yaml")]
)
def test_so_does_the_reason_where_only_helm_reads_it(tmp_path: Path, file: str, said: str) -> None:
    place = world(tmp_path, {}, valuesFiles=["v.yaml"]).place
    (place.directory / file).write_text("a: 1\n---\nb:\n\tc: 1\n")
    reason = HelmClient.at(place).failed(exited(f"Error: {said}: error converting YAML to JSON: \n"), "helm template")
    assert reason.next_step.startswith("Line 4 can't be read as YAML: a tab")
