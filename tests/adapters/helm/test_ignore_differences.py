import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.helm import ignore_differences, manifests
from sluiceway.adapters.helm.comparison import compare
from sluiceway.adapters.helm.ignore_differences import find_ignored_fields_risk
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, index_plain_objects
from sluiceway.adapters.helm.post_renderer import IgnoredFields, PostRenderTask
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.model.reasons import Reason
from tests.adapters.helm.scripted_runner import returns_reason, scripted_client

RULES = IgnoreRules([{"kind": "ConfigMap", "name": "a", "paths": ["data.theirs"]}])
FILE = "annotations: {postrenderer.helm.sh/postrender-filename: web/templates/a.yaml}"


def text(data: str, more: str = "", name: str = "a") -> str:
    return f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}, {more}}}\ndata: {{{data}}}\n"


def read(printed: str) -> list[ChartManifest]:
    return manifests.parse_manifests(printed, "shop")


CODE = text("theirs: code, ours: one")
LIVE = ClusterState({item.ref: item.object for item in read(text("theirs: live, ours: hand"))})
FIELDS = IgnoredFields(RULES, index_plain_objects(read(CODE)), LIVE)


def test_ignored_field_is_a_change_only_in_a_hook() -> None:
    (compared,) = compare(read(CODE), read(text("ours: two", "annotations: {}")), RULES)
    assert compared.paths == (("data", "ours"),)
    hook = "annotations: {helm.sh/hook: pre-upgrade}"
    (compared,) = compare(read(text("theirs: a", hook)), read(text("theirs: b", hook)), RULES)
    assert compared.paths == (("data", "theirs"),)


@pytest.mark.slow
def test_post_renderer_sets_live_values_and_keeps_other_documents(tmp_path: Path) -> None:
    plugin, other = tmp_path / "it's $a plugin", text("theirs: code", name="b")
    (tmp_path / "pickle.py").write_text("raise SystemExit(1)")
    ignore_differences.write_plugin(plugin, PostRenderTask(FIELDS, "shop", read(CODE)))
    done = subprocess.check_output(
        ["/bin/sh", plugin / "run.sh"], input=CODE + other, text=True, cwd=tmp_path, timeout=60
    )
    assert read(done)[0].tree["data"] == {"theirs": "live", "ours": "one"}
    assert done.endswith(other)
    assert "namespace" not in done


def test_post_renderer_undoes_helm_4_reformatting_but_keeps_random_values() -> None:
    approved = read(text(r'folded: "a\n b\n", empty: null, drawn: one', name="b"))
    handed = text(r'folded: "a\n\n b", empty: "", drawn: two', FILE, "b")
    (done,) = read(PostRenderTask(FIELDS, "shop", approved).process(handed))
    assert done.tree["data"] == {"folded": "a\n b\n", "empty": None, "drawn": "two"}
    assert done.tree["metadata"] == read(handed)[0].tree["metadata"]


def test_rollback_is_blocked_if_stored_revision_sets_an_ignored_field() -> None:
    assert str(find_ignored_fields_risk(RULES, read(text("theirs: live")), read(CODE), LIVE, is_helm_3=True)).endswith(
        "ConfigMap/shop/a"
    )
    assert find_ignored_fields_risk(RULES, read(text("ours: one")), read(CODE), LIVE, is_helm_3=True) is None


def test_post_renderer_gets_and_requires_only_objects_with_ignored_fields(tmp_path: Path) -> None:
    client, (ours, other) = scripted_client({}, tmp_path), read(CODE + text("k: elsewhere", name="b"))
    live = ClusterState({**LIVE.objects, other.ref: other.object})
    post = returns_reason(ignore_differences.set_up_post_renderer)(
        client, replace(FIELDS, live=live), [ours], is_helm_3=True
    )
    task = (tmp_path / "plugins" / "sluiceway-leave" / "task").read_bytes()
    assert (post.flags[0], b"hand" in task, b"elsewhere" in task) == ("--post-renderer=/bin/sh", True, False)
    denied = Reason("tool-error", "may not get it")
    for ref, stops in ((ours.ref, True), (other.ref, False)):
        fields = replace(FIELDS, live=ClusterState(denied={ref: denied}))
        assert (
            returns_reason(ignore_differences.set_up_post_renderer)(client, fields, [ours, other], is_helm_3=True)
            is denied
        ) == stops
