from pathlib import Path

import pytest

from sluiceway.adapters.helm.chart.input_globs import list_input_globs
from sluiceway.adapters.helm.chart.proposals import propose_releases
from sluiceway.model.stacks import Stack
from tests.adapters.kubectl.manifests.test_inputs import write


def chart(root: Path, path: str, needs: str = "") -> None:
    (root / path).mkdir(parents=True)
    listed = f"dependencies: [{{name: x, version: 1.0.0, repository: 'file://{needs}'}}]\n" if needs else ""
    (root / path / "Chart.yaml").write_text(f"apiVersion: v2\nname: {Path(path).name}\nversion: 1.0.0\n{listed}")


def test_only_standalone_charts_are_proposed(tmp_path: Path) -> None:
    chart(tmp_path, "charts/web", "../base")
    chart(tmp_path, "charts/base")
    chart(tmp_path, "charts/web/charts/held")
    chart(tmp_path, "charts/shared")
    with (tmp_path / "charts/shared/Chart.yaml").open("a") as file:
        file.write("type: library\n")
    (tmp_path / "charts/web/values-prod.yaml").write_text("a: 1\n")
    (found,) = [one for one in propose_releases(tmp_path, lambda _chart: None) if not one.left_out]
    assert found.path == "charts/web"
    assert found.options == {
        "release": "web",
        "namespace": "web",
        "chart": "./",
        "valuesFiles": ["values-prod.yaml"],
        "createNamespace": True,
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    "form", ["values-{}.yaml", "values.{}.yml", "{}-values.yaml", "values/{}.yaml", "envs/{}/values.yaml"]
)
def test_each_environment_gets_its_own_release_and_namespace(tmp_path: Path, form: str) -> None:
    chart(tmp_path, "web")
    for name in (form.format("staging"), form.format("prod"), "values-ha.yaml", "values.yaml"):
        (tmp_path / "web" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "web" / name).write_text("a: 1\n")
    *releases, unused = propose_releases(tmp_path, lambda _chart: None)
    assert unused.path == "web/values-ha.yaml"
    assert [(one.name, one.options["namespace"], one.options["valuesFiles"]) for one in releases] == [
        (name, f"web-{name}", [form.format(name)]) for name in ("prod", "staging")
    ]


def test_chart_is_proposed_once_even_if_its_example_depends_on_it(tmp_path: Path) -> None:
    chart(tmp_path, "web")
    chart(tmp_path, "packaging/web")
    chart(tmp_path, "examples/shop", "../../web")
    left_out = {one.path: one.left_out for one in propose_releases(tmp_path, lambda _chart: None)}
    assert (left_out["web"], left_out["packaging/web"]) == ("", "the same chart name as web")


def test_input_globs_cover_chart_dependencies_and_values_files(tmp_path: Path) -> None:
    chart(tmp_path, "charts/web", "../base")
    chart(tmp_path, "charts/base")
    (tmp_path / "envs").mkdir()
    (tmp_path / "values.yaml").write_text("a: 1\n")
    options = {"chart": "../charts/web", "valuesFiles": ["../values.yaml"]}
    assert list_input_globs(Stack("envs", "envs", "helm", options), tmp_path) == (
        "charts/base/**",
        "charts/web/**",
        "values.yaml",
    )
    assert list_input_globs(Stack("envs", "envs", "helm", {"chart": "repo/name"}), tmp_path) == ()


def test_input_globs_cover_dependency_above_the_root(tmp_path: Path) -> None:
    root = tmp_path / "project"
    chart(root, "web", "../../common/base")
    assert list_input_globs(Stack("web", "web", "helm", {"chart": "./"}), root) == ("../common/base/**", "web/**")


def test_vendored_chart_is_proposed_unless_in_a_go_module(tmp_path: Path) -> None:
    chart(tmp_path, "vendor/redis")
    chart(tmp_path, "api/vendor/example.com/lib/chart")
    (tmp_path / "api/vendor/modules.txt").touch()
    assert [found.path for found in propose_releases(tmp_path, lambda _chart: None)] == ["vendor/redis"]


@pytest.mark.parametrize("form", ["envs/{}/values.yaml", "values/{}.yaml", "values-{}.yaml"])
def test_outer_values_files_are_used_only_if_there_is_one_chart(tmp_path: Path, form: str) -> None:
    chart(tmp_path, "web")
    common, dev, prod, other = files = [form.format(name) for name in ("common", "dev", "prod", "redis-prod")]
    for file in files:
        write(tmp_path, file, "a: 1\n")
    *releases, unused = propose_releases(tmp_path, lambda _chart: None)
    assert [one.options["valuesFiles"] for one in releases] == [[f"../{common}", f"../{own}"] for own in (dev, prod)]
    assert unused.path == other
    chart(tmp_path, "api")
    assert [one.path for one in propose_releases(tmp_path, lambda _chart: None) if one.left_out] == files
