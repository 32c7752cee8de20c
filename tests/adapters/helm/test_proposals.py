from pathlib import Path

from sluiceway.adapters.helm.chart.proposals import propose, reads
from sluiceway.model.stacks import Stack


def chart(root: Path, path: str, needs: str = "") -> None:
    (root / path).mkdir(parents=True)
    listed = f"dependencies: [{{name: x, version: 1.0.0, repository: 'file://{needs}'}}]\n" if needs else ""
    (root / path / "Chart.yaml").write_text(f"apiVersion: v2\nname: {Path(path).name}\nversion: 1.0.0\n{listed}")


def test_a_release_for_each_chart_that_stands_for_itself(tmp_path: Path) -> None:
    chart(tmp_path, "charts/web", "../base")
    chart(tmp_path, "charts/base")
    chart(tmp_path, "charts/web/charts/held")
    chart(tmp_path, "charts/shared")
    with (tmp_path / "charts/shared/Chart.yaml").open("a") as file:
        file.write("type: library\n")
    (tmp_path / "charts/web/values-prod.yaml").write_text("a: 1\n")
    (found,) = propose(tmp_path)
    assert found.path == "charts/web"
    assert found.options == {
        "release": "web",
        "namespace": "web",
        "chart": "./",
        "valuesFiles": ["values-prod.yaml"],
    }
    assert found.unsure == "the release's name, its namespace and its values file are guessed"


def test_of_several_values_files_the_first_is_a_guess_that_is_said(tmp_path: Path) -> None:
    chart(tmp_path, "web")
    for name in ("staging", "prod"):
        (tmp_path / f"web/values-{name}.yaml").write_text("a: 1\n")
    (found,) = propose(tmp_path)
    assert found.options["valuesFiles"] == ["values-prod.yaml"]
    assert found.unsure.endswith("its values file are guessed, the first of 2: each may be a release of its own")


def test_what_a_release_reads_elsewhere_is_claimed(tmp_path: Path) -> None:
    chart(tmp_path, "charts/web", "../base")
    chart(tmp_path, "charts/base")
    (tmp_path / "envs").mkdir()
    (tmp_path / "values.yaml").write_text("a: 1\n")
    options = {"chart": "../charts/web", "valuesFiles": ["../values.yaml"]}
    assert reads(Stack("envs", "envs", "helm", options), tmp_path) == (
        "charts/base/**",
        "charts/web/**",
        "values.yaml",
    )
    assert reads(Stack("envs", "envs", "helm", {"chart": "repo/name"}), tmp_path) == ()


def test_a_chart_above_the_root_that_one_depends_on_is_claimed(tmp_path: Path) -> None:
    root = tmp_path / "project"
    chart(root, "web", "../../common/base")
    assert reads(Stack("web", "web", "helm", {"chart": "./"}), root) == ("../common/base/**", "web/**")


def test_a_chart_below_vendor_counts_but_not_that_of_a_go_module(tmp_path: Path) -> None:
    chart(tmp_path, "vendor/redis")
    chart(tmp_path, "api/vendor/example.com/lib/chart")
    (tmp_path / "api/vendor/modules.txt").touch()
    assert [found.path for found in propose(tmp_path)] == ["vendor/redis"]
