"""No snapshot has the modes of the files that are written for helm."""

from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.ignore_differences import write_plugin
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.post_renderer import IgnoredFields, PostRenderTask
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES
from sluiceway.model.settings import SettingValue
from tests.adapters.helm.scripted_runner import scripted_client


def test_only_the_user_can_read_values_helper_charts_and_the_post_renderer(tmp_path: Path) -> None:
    workplace = replace(
        scripted_client({}, tmp_path).workplace, settings={"token": SettingValue("value", is_secret=True)}
    )
    client = HelmClient.for_stack(workplace)
    client.write_helper_chart("helper", {"templates/a.yaml": "a"})
    write_plugin(tmp_path / "plugin", PostRenderTask(IgnoredFields(NO_IGNORE_RULES, {}, ClusterState()), "shop", []))

    paths = list(tmp_path.rglob("*"))
    assert {"set.yaml", "a.yaml", "task"} <= {path.name for path in paths}
    assert [path.name for path in paths if path.stat().st_mode & 0o077] == []


def test_helper_chart_keeps_no_file_of_an_earlier_one(tmp_path: Path) -> None:
    client = scripted_client({}, tmp_path)
    client.write_helper_chart("helper", {"crds/old.yaml": "a"})
    chart = client.write_helper_chart("helper", {})
    assert [path.name for path in chart.iterdir()] == ["Chart.yaml"]
