"""What new kinds change of a chart, carried over to the render that asked the cluster."""

from sluiceway.adapters.helm.crds.merge import merge_renders
from sluiceway.adapters.helm.manifests import parse_manifests
from tests.adapters.helm.builders import Tree, config, manifest
from tests.strategies import for_each

A, B = config("a"), config("b")
CASES = {
    "comes": ([A], [A], [A, B], [A, B]),
    "goes": ([A, B], [A, B], [A], [A]),
    "only with a cluster": ([A], [], [B], [A, B]),
    "only without one": ([], [A], [A, B], [B]),
    "twice": ([], [], [A, A], [A, A]),
    "by chance": ([config(k="1")], [config(k="2")], [config(k="3")], [config(k="1")]),
    "a drawn name": ([config("x1")], [config("x2")], [config("x3")], [config("x1")]),
    "fields of both": (
        [config(k="é", old="")],
        [config(k="", old="")],
        [config(k="", new="")],
        [config(k="é", new="")],
    ),
}


@for_each(zip(CASES.values()))
def test_offline_difference_is_merged_into_the_online_render(sides: tuple[list[Tree], ...]) -> None:
    asking, before, after, wanted = (manifest(*side) for side in sides)
    assert parse_manifests(merge_renders(asking, before, after), "shop") == parse_manifests(wanted, "shop")
