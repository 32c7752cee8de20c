"""Paths from a row can be pasted into ``ignoreDifferences`` and ``showValues``; a wrong one gets a note."""

from collections.abc import Iterable, Iterator
from random import Random
from typing import Any

from sluiceway.adapters.kubectl.options import KubectlOptions
from sluiceway.adapters.kubernetes.errors.conflicts import parse_conflicts
from sluiceway.adapters.kubernetes.ignore_differences.live_values import keep_ignored
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.adapters.kubernetes.object_changes import differing_paths, update_change
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change
from sluiceway.model.path_patterns import parse_pattern
from sluiceway.model.rows import field_paths
from sluiceway.model.show_values import COMMON_PATHS, ShowValues
from sluiceway.reports.field_lines import FieldLine, change_lines
from tests.strategies import for_all, for_each, random_generator, text_of

NEVER_IGNORED = ("apiVersion", "kind", "metadata")


def printed(lines: Iterable[FieldLine], start: str = "") -> Iterator[str]:
    for line in lines:
        path = f"{start}.{line.name}" if start else line.name
        if line.below:
            yield from printed(line.below, path)
        elif line.name:  # a line without a name is about the whole object
            yield path


def rules(kind: str, *paths: str) -> IgnoreRules:
    entries = [{"kind": kind, "paths": list(paths)}]
    KubectlOptions.model_validate({"ignoreDifferences": entries})
    return IgnoreRules(entries)


def check_pasting(tool: str, change: Change) -> int:
    """Check each path that a row or a conflict prints of ``change``, and return how many there are."""
    in_full = field_paths(change.changed_keys, change.edits)
    paths = {*in_full, *printed(change_lines(change))}
    for path in paths:
        if "[***]" not in path:
            parse_pattern(path)
            assert any(map(ShowValues([path]), {*in_full, *change.changed_keys})), path
            if tool in {"kubectl", "helm"} and path not in NEVER_IGNORED:
                rules(change.type, path)
    return len(paths)


def workload(rng: Random) -> dict[str, Any]:
    def random_subset(*choices: Any) -> list[Any]:
        return [choice for choice in choices if rng.random() < 0.7]

    def text() -> str:
        return rng.choice("xy")

    containers = [
        {
            "name": name,
            "image": text(),
            "env": [{"name": key, "value": text()} for key in random_subset("A", "a.b", "1", 'q "]', "A")],
            "ports": [
                {"containerPort": 53, "protocol": protocol, "hostIP": text()}
                for protocol in random_subset("TCP", "UDP")
            ],
            "volumeMounts": [
                {"name": "v", "mountPath": path, "subPath": text()} for path in random_subset("/a.b", "/c d")
            ],
        }
        for name in random_subset("proxy", "web", "10.0.0.1")
    ]
    template = {
        "metadata": {"labels": {"app": "a", **{key: text() for key in random_subset("a.io/b", "c-d", "0", "e\\")}}},
        "spec": {"containers": [{key: node for key, node in container.items() if node} for container in containers]},
    }
    kind, spec = rng.choice(
        [("Deployment", {"template": template}), ("CronJob", {"jobTemplate": {"spec": {"template": template}}})]
    )
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "a"}, "spec": spec}


def change_of(live: LiveObject, tree: Any, *shown: str) -> Change:
    return update_change(live, tree, differing_paths(live, tree), ShowValues(shown))


@for_all(random_generator, examples=8)
def test_pasted_path_is_ignored_or_shows_its_value(rng: Random) -> None:
    live, manifest = LiveObject(workload(rng)), workload(rng)
    while manifest["kind"] != live.kind:
        manifest = workload(rng)
    change = change_of(live, manifest)
    check_pasting("kubectl", change)
    lines = list(printed(change_lines(change)))
    for edit, path in zip(change.edits, lines, strict=True):
        if "[A" in path:  # which of two namesakes is which depends on their values
            continue
        remaining = change_of(live, keep_ignored(manifest, live.tree, rules(live.kind, path).paths_for(live)))
        assert edit.path not in {other.path for other in remaining.edits}
        assert {
            other.path for other in change.edits if not other.path.startswith(edit.path) and "[A" not in other.path
        } <= {other.path for other in remaining.edits}
        if edit.op == "change":
            assert [other.path for other in change_of(live, manifest, path).edits if other.values] == [edit.path]
    assert (
        not change.edits
        or not change_of(live, keep_ignored(manifest, live.tree, rules(live.kind, "spec").paths_for(live))).edits
    )


@for_all(text_of('a0.*[]"\\/ =', 14), examples=200, plain_examples=200)
def test_any_string_is_parsed_or_refused(text: str) -> None:
    ShowValues([text])("a[0].b")
    try:
        ignored = rules("Deployment", text)
    except ValueError:
        return
    assert keep_ignored(WEB.tree, WEB.tree, ignored.paths_for(WEB)) == WEB.tree
    assert len(list(ignored.unmatched_notes([WEB]))) <= 1


CONTAINERS = [{"name": "proxy", "image": "web"}, {"name": "web", "image": "a"}]
WEB = LiveObject(
    {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web"},
        "spec": {"replicas": 1, "template": {"spec": {"containers": CONTAINERS}}},
    }
)
IMAGES = [("spec", "template", "spec", "containers", index, "image") for index in range(2)]


@for_each(
    [
        ("containers[web].image", [False, True]),
        ("spec.template.spec.containers[web].image", [False, True]),
        ("containers[0].image", [True, False]),
        ("containers[*].image", [True, True]),
        ("spec.template.spec.containers[].image", [True, True]),
        ("spec..containers[*].image", [True, True]),
        ("spec..containers[p*]", [True, False]),
    ]
)
def test_each_spelling_of_an_image_path_covers_the_right_containers(path: str, covered: list[bool]) -> None:
    assert list(map(rules("Deployment", path).paths_for(WEB).covers, IMAGES)) == covered


def test_paths_printed_by_init_and_conflicts_are_accepted() -> None:
    assert not list(rules("Deployment", *(path for path in COMMON_PATHS if "rules" not in path)).unmatched_notes([WEB]))
    conflict = ['conflicts with "m":', "- .metadata.labels.a.io/b", "- .data.ca.crt", '- .spec.a[name="b"].c']
    fields = parse_conflicts([("ConfigMap", conflict)])["field"]
    assert fields == 'metadata.labels["a.io/b"], data["ca.crt"], spec.a[].c'
    assert rules("ConfigMap", *fields.split(", "))


def test_an_item_of_a_custom_kind_is_selected_by_its_merge_keys() -> None:
    items = [{"name": "a", "zone": "x", "id": 7}, {"name": "a", "zone": "y", "id": 8}]
    live = LiveObject({"apiVersion": "a.example/v1", "kind": "Pool", "metadata": {"name": "a"}, "spec": {"n": items}})
    for path in ("spec.n[a/y]", "spec.n[id=8]"):
        assert [rules("Pool", path).paths_for(live).covers(("spec", "n", index)) for index in range(2)] == [False, True]


@for_each(
    [
        ("replicas", "replicas is at spec.replicas"),
        ("spec.replica", "did you mean spec.replicas?"),
        ("spec.containers[*].image", "containers is at spec.template.spec.containers"),
        ("containers.image", "is a list"),
        ("containers[wbe].image", "has no item of that name"),
        ("containers[web].imag", "did you mean"),
        ("spec[0]", "is a map"),
        ("spec.replicas.a", "has nothing below it"),
        ("webhooks[*].a", "which has no webhooks"),
        ("containers[injected]", ""),
        ("containers[web].resources.limits", ""),
        ("initContainers[*].image", ""),
        ('spec.template.metadata.annotations["a/b"]', ""),
        ("spec.template.spec.securityContext", ""),
    ]
)
def test_a_path_that_does_not_fit_the_object_gets_a_note(path: str, explanation: str) -> None:
    notes = list(rules("Deployment", path).unmatched_notes([WEB]))
    assert len(notes) == bool(explanation)
    assert all(
        note.startswith("ignoreDifferences[0].paths[0] matches nothing in ") and explanation in note for note in notes
    )
