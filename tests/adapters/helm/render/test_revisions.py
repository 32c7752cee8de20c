"""A chart from a repository can't be searched for ``.Release.Revision``, so a dry run of the upgrade has to tell."""

import json
import tarfile
from pathlib import Path

import pytest

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.comparison import compare
from sluiceway.adapters.helm.manifests import RANDOM_VALUE
from sluiceway.adapters.helm.render import inputs
from sluiceway.adapters.helm.render.random_values import RandomValues
from sluiceway.adapters.helm.render.revisions import may_depend_on_revision
from sluiceway.adapters.helm.render.second_render import SecondRender
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import Tree, config, kube_object, manifest
from tests.adapters.helm.scripted_runner import exited, helm_stack, printed


def dry_run(*trees: Tree) -> Outcome:
    return printed(json.dumps({"version": 2, "manifest": manifest(*trees)}))


def probed(root: Path, first: Tree, *dry_runs: Outcome) -> tuple[RandomValues, list[str]]:
    answers = {"helm upgrade": list(dry_runs), "helm template": printed(manifest(first))}
    here = helm_stack(root, answers, chart="repo/web", version="1.0.0")
    items, mode = manifests.parse_manifests(manifest(first), "shop"), RenderMode(upgrade=True)
    drawn = SecondRender.start(
        HelmClient.for_stack(here.workplace), items, mode, may_deploy=True, suspects_revision=True
    ).finish()
    assert isinstance(drawn, RandomValues), drawn
    return drawn, [command.argv[1] for command in here.runner.calls]


def test_name_that_hashes_the_revision_comes_from_the_dry_run(tmp_path: Path) -> None:
    drawn, _ = probed(tmp_path, config("run-ab"), dry_run(config("run-cd")), dry_run(config("run-cd")))
    assert [item.object.name for item in drawn.manifests] == ["run-cd"]
    assert (drawn.revision_dependent, drawn.paths) == (("ConfigMap/shop/run-ab", "ConfigMap/shop/run-cd"), {})


def test_revision_is_not_marked_as_random(tmp_path: Path) -> None:
    first, second, third = (config(number=number, key=key) for number, key in (("r1", "a"), ("r2", "b"), ("r2", "c")))
    drawn, _ = probed(tmp_path, first, dry_run(second), dry_run(third))
    assert drawn.manifests[0].tree["data"] == {"number": "r2", "key": RANDOM_VALUE}


@pytest.mark.parametrize(
    ("answer", "key", "commands"),
    [
        (dry_run(config(key="a")), "a", ["upgrade"]),
        (dry_run(config(key="b")), RANDOM_VALUE, ["upgrade"]),
        (exited("Error: refused"), "a", ["upgrade", "template"]),
        (printed(), "a", ["upgrade", "template"]),
    ],
)
def test_the_dry_run_replaces_the_second_render_unless_it_fails(
    tmp_path: Path, answer: Outcome, key: str, commands: list[str]
) -> None:
    drawn, asked = probed(tmp_path, config(key="a"), answer)
    assert (drawn.manifests[0].tree["data"], drawn.revision_dependent, asked) == ({"key": key}, (), commands)


@pytest.mark.parametrize(
    ("template", "names"),
    [
        ("{{ $.Release.Revision }}", True),
        ('{{ index .Release "Revision" }}', True),
        ("description: status.Revision {{/* .Release.Revision */}} {{ .Values.RevisionLimit }}", False),
    ],
)
def test_local_chart_is_searched_for_the_revision(tmp_path: Path, template: str, names: bool) -> None:
    workplace = helm_stack(tmp_path, {}).workplace
    (workplace.directory / "web" / "templates").mkdir()
    (workplace.directory / "web" / "templates" / "a.yaml").write_text(template)
    assert inputs.mentions_revision(HelmClient.for_stack(workplace)) is names


def test_the_notes_of_a_packaged_subchart_cost_no_dry_run(tmp_path: Path) -> None:
    workplace, notes = helm_stack(tmp_path, {}).workplace, tmp_path / "NOTES.txt"
    notes.write_text("Revision {{ .Release.Revision }}")
    (workplace.directory / "web" / "charts").mkdir()
    with tarfile.open(workplace.directory / "web" / "charts" / "db-1.0.0.tgz", "w:gz") as package:
        package.add(notes, "db/templates/NOTES.txt")
    assert inputs.mentions_revision(HelmClient.for_stack(workplace)) is False


@pytest.mark.parametrize(
    ("stored", "rendered", "revision", "suspect"),
    [
        (config(k="a"), config(k="b"), 1, False),
        (config("run-ab"), config("run-cd"), 7, True),
        (config("run-1"), config("run-1"), 1, True),
        (config("shard-1"), config("shard-1"), 7, False),
        (kube_object("Job", "run-ab", "batch/v1"), kube_object("Job", "run-ab", "batch/v1"), 1, True),
    ],
)
def test_only_a_row_with_signs_of_the_revision_costs_a_dry_run(
    stored: Tree, rendered: Tree, revision: int, suspect: bool
) -> None:
    compared = compare(*(manifests.parse_manifests(manifest(tree), "shop") for tree in (stored, rendered)))
    assert may_depend_on_revision(compared, revision, "web") == suspect
