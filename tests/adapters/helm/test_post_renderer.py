"""Helm runs the post-renderer in a process of its own, and no recording has its input. So no replay covers it."""

import io
import pickle
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from sluiceway.adapters.helm import post_renderer
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import drop_namespaces, index_plain_objects, parse_manifests
from sluiceway.adapters.helm.post_renderer import IgnoredFields, PostRenderTask
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules

RULES = IgnoreRules([{"kind": kind, "paths": ["data.ignored"]} for kind in ("ConfigMap", "Widget")])
TEMPLATE_KEY = "postrenderer.helm.sh/postrender-filename"
FROM_HELM_4 = f"annotations: {{{TEMPLATE_KEY}: web/templates/a.yaml}}"
SOURCE = "---\n# Source: web/templates/a.yaml\n"


def config_map(metadata: str = "name: a", data: str = "ignored: code") -> str:
    return f"{{apiVersion: v1, kind: ConfigMap, metadata: {{{metadata}}}, data: {{{data}}}}}\n"


def make_task(*, stored: str = "", live: str = "", approved: str = "") -> PostRenderTask:
    def read(text: str) -> Any:
        return drop_namespaces(parse_manifests(text, "shop"), {("example.com", "Widget")})

    cluster = ClusterState({manifest.ref: manifest.object for manifest in read(live)})
    return PostRenderTask(IgnoredFields(RULES, index_plain_objects(read(stored)), cluster), "shop", read(approved))


def process(task: PostRenderTask, render: str) -> list[Any]:
    return list(yaml.safe_load_all(task.process(render)))


EDITED = make_task(stored=config_map(), live=config_map(data="ignored: live"))


def test_main_filters_standard_input(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "task").write_bytes(pickle.dumps(EDITED))
    output = io.BytesIO()
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(config_map().encode())))
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(output))

    post_renderer.main(str(tmp_path / "task"))

    assert output.getvalue() == EDITED.process(config_map()).encode()


@pytest.mark.parametrize("metadata", ["name: other", "name: a, annotations: {helm.sh/hook: pre-upgrade}"])
def test_new_objects_and_hooks_keep_their_text(metadata: str) -> None:
    render = SOURCE + config_map(metadata)
    assert EDITED.process(render) == render


@pytest.mark.parametrize("header", [SOURCE, "---\n"])
def test_rewritten_object_keeps_its_header(header: str) -> None:
    assert EDITED.process(header + config_map()).startswith(header + "{")


@pytest.mark.parametrize("metadata", ["name: a", "name: a, namespace: shop", "generateName: a"])
def test_rewritten_object_has_the_metadata_that_the_chart_wrote(metadata: str) -> None:
    assert process(EDITED, config_map(metadata)) == [yaml.safe_load(config_map(metadata, "ignored: live"))]


def test_list_is_split_into_named_objects() -> None:
    render = f"{{apiVersion: v1, kind: List, items: [{config_map()}, {config_map('name: b')}]}}"
    assert [(tree["metadata"]["name"], tree["data"]) for tree in process(EDITED, render)] == [
        ("a", {"ignored": "live"}),
        ("b", {"ignored": "code"}),
    ]


def test_cluster_scoped_object_is_found_without_the_namespace_of_the_render() -> None:
    widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, data: {%s}}"
    task = make_task(stored=widget % "ignored: code", live=widget % "ignored: live")
    assert process(task, widget % "")[0]["data"] == {"ignored": "live"}


def test_object_that_is_taken_over_leaves_its_ignored_field_out_of_the_patch() -> None:
    task = make_task(live=config_map(data="ignored: live"))
    assert process(task, config_map(data="ignored: code, other: code"))[0]["data"] == {"other": "code"}


@pytest.mark.parametrize(
    ("rendered", "approved", "expected"),
    [
        pytest.param(r'"a\n\n b"', r'"a\n b\n"', "a\n b\n", id="folded"),
        pytest.param('["a", ""]', r'["a\n", null]', ["a\n", None], id="in a list"),
        pytest.param("two", "one", "two", id="random"),
        pytest.param("one", "null", "one", id="was null"),
        pytest.param("1", '"1"', 1, id="number"),
        pytest.param('"1"', "1", "1", id="was a number"),
    ],
)
def test_only_the_reformatting_of_helm_4_is_undone(rendered: str, approved: str, expected: object) -> None:
    sibling = SOURCE + config_map("name: b", "value: other")
    task = make_task(approved=SOURCE + config_map(data=f"value: {approved}") + sibling)
    (tree,) = process(task, config_map(f"name: a, {FROM_HELM_4}", f"value: {rendered}"))
    assert tree["data"] == {"value": expected}
    assert tree["metadata"] == {"name": "a", "annotations": {TEMPLATE_KEY: "web/templates/a.yaml"}}


@pytest.mark.parametrize(("source", "expected"), [(SOURCE, None), ("", "")])
def test_object_with_a_random_name_is_found_by_its_template(source: str, expected: object) -> None:
    task = make_task(approved=source + config_map("name: first", "value: null"))
    assert process(task, config_map(f"name: second, {FROM_HELM_4}", 'value: ""'))[0]["data"] == {"value": expected}
