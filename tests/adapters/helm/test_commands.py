from pathlib import Path

from sluiceway.adapters.helm.commands import Commands
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model.stacks import Stack
from sluiceway.processes.streams import StderrFilter
from tests.strategies import for_each

OPTIONS = {"release": "web", "namespace": "shop", "chart": "./"}


@for_each(
    [
        "unknown anchor 'CANARY' referenced",
        'invalid map key: map[interface {}]interface {}{"a":"CANARY"}',
        "cannot decode !!str `CANARY` as a !!int",
    ]
)
def test_text_quoted_by_a_yaml_error_is_left_out_of_the_log(quoted: str) -> None:
    commands = Commands(
        HelmTarget.from_stack(Stack("web", "web", "helm", OPTIONS)), Path("/repo/web"), Path("/private")
    )
    said = f"Error: YAML parse error on c/templates/a.yaml: error converting YAML to JSON: yaml: {quoted}"
    for command in (commands.diff(), commands.render(), commands.upgrade()):
        relayed = StderrFilter(command)(said)
        assert relayed is not None
        assert "c/templates/a.yaml" in relayed
        assert "CANARY" not in relayed


def test_a_refused_value_is_left_out_of_the_log() -> None:
    commands = Commands(
        HelmTarget.from_stack(Stack("web", "web", "helm", OPTIONS)), Path("/repo/web"), Path("/private")
    )
    upgrade = commands.upgrade()
    for command in (commands.three_way(), commands.diff_for_user(), commands.render(), upgrade):
        assert StderrFilter(command)('spec: Invalid value: {"a":"CANARY"}: why') == "spec: Invalid value: ***: why"
