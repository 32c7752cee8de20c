"""Sets that bring what their own objects need: the row against the cluster after the deploy."""

from copy import deepcopy

import pytest

from sluiceway.adapters.kubernetes.object_changes import differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import write_path
from tests.live.repo import CANARY, SECRET, config_map, deployment, documents, secret
from tests.live.test_custom_kinds import defined, widget

pytestmark = pytest.mark.live

TEXT = {"type": "string"}
PART = {"type": "object", "required": ["name"], "properties": {"name": TEXT, "size": {"type": "number", "default": 1}}}


def plain(kind, name, **content):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **content}


def anew(repo, **options):
    """Send the stack to a namespace that is not there, and return its manifest."""
    repo.namespace += "-new"
    repo.only(**options)
    return plain("Namespace", repo.namespace)


def fields(definition, **properties):
    definition["spec"]["versions"][-1]["schema"]["openAPIV3Schema"]["properties"]["spec"] = {
        "type": "object",
        "properties": properties,
    }
    return properties


def unchecked(answer):
    return {change["type"] for change in answer.row["changes"] if change.get("unchecked")}


def applies(answer):
    return sum("--dry-run=server" not in argv for argv in answer.argv("apply"))


def test_whole_application_deploys_at_once(repo, widgets):
    namespace = anew(repo, prune=True, concurrency=2, ignoreDifferences=[{"kind": "Widget", "paths": ["spec.b"]}])
    pod = plain("Pod", "p", spec={"serviceAccountName": "robot", "containers": [{"name": "web", "image": "nginx"}]})
    rest = (pod, plain("ServiceAccount", "robot"), secret("s", p=SECRET), widgets, namespace)
    repo.write("app/all.yaml", documents(widget(widgets, spec={"a": "stale"}), *rest))
    stale = repo.preview().row["hash"]
    repo.write("app/all.yaml", documents(widget(widgets, spec={"a": CANARY}), *rest))

    seen = repo.preview()
    assert list(seen.changes.values()) == ["create"] * 6
    assert unchecked(seen) == {"Widget", "Pod", "ServiceAccount", "Secret"}
    assert "app |" not in seen.err
    assert "kind: Namespace" in repo.run("diff", "app").out
    assert repo.deploy(stale).row["outcome"] == "moved"
    assert repo.server.get("v1", "Namespace", None, repo.namespace) is None

    done = repo.deploy(seen.row["hash"])
    assert sorted(done.row["done"]["applied"]) == list(seen.changes)
    assert applies(done) == 3
    assert len(repo.listed()) == 6
    after = repo.preview().row
    assert (after["state"], after["notes"]) == ("in-sync", [])

    repo.write("app/more.yaml", documents(config_map("c")))
    assert applies(repo.put_out()) == 1


@pytest.mark.parametrize(
    "how", ["a field", "a word", "a version", "a version with a field", "a default", "client-side"]
)
def test_objects_that_use_what_their_definition_gets_are_updates(repo, widgets, how):
    keyed = {"type": "array", "items": PART, "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
    mode = {**TEXT, "enum": ["slow"]}
    declared = fields(
        widgets, a=TEXT, gone=TEXT, theirs=TEXT, mode=mode, parts=keyed, whole={"type": "array", "items": PART}
    )
    spec = {
        "a": CANARY,
        "gone": CANARY,
        "parts": [{"name": "x"}, {"name": "old"}],
        "whole": [{"name": "x", "size": 2.0}],
    }
    gear = widget(widgets, spec=spec)
    repo.only()
    repo.write("app/all.yaml", documents(gear, widgets))
    if how == "client-side":
        defined(repo, widgets)
        repo.by_hand("apply", "-f", "app")
    else:
        repo.put_out()
    theirs = widget(widgets, spec={"theirs": CANARY, "parts": [{"name": "theirs"}]})
    repo.by_hand("apply", "--server-side", "--field-manager=operator", "-f", "-", content=documents(theirs))
    before = repo.live("Widget", "w", gear["apiVersion"])

    versions = widgets["spec"]["versions"]
    if how == "a word":
        mode["enum"].append("fast")
        spec["mode"] = "fast"
    elif "version" in how:
        versions.append({**deepcopy(versions[0]), "name": "v2"})
        versions[0] |= {"storage": False, "served": how == "a version"}
        gear["apiVersion"] = f"{widgets['spec']['group']}/v2"
        if "field" in how:
            fields(widgets, **declared, b=TEXT)
            spec["b"] = CANARY
    elif how == "a default":
        declared["b"] = {**TEXT, "default": CANARY}
    else:
        declared["b"], spec["b"] = PART, {"name": CANARY}
    del spec["gone"]
    spec |= {"a": f"{CANARY}-2", "parts": [{"name": "new"}, {"name": "x"}, {"name": "z", "size": 0.5}]}
    repo.write("app/all.yaml", documents(gear, widgets))

    done = repo.put_out()

    after = repo.live("Widget", "w", gear["apiVersion"])
    assert unchecked(done) == {"Widget"}
    assert done.changes[LiveObject(after).address] == sorted(
        map(write_path, differing_paths(LiveObject(before), after))
    )
    assert after["metadata"]["uid"] == before["metadata"]["uid"]
    assert repo.preview().row["state"] == "in-sync"


def test_the_version_that_an_object_was_written_in_can_go(repo, widgets):
    (stored,) = widgets["spec"]["versions"]
    repo.only()
    for version in ("v2", "v3"):
        widgets["spec"]["versions"] = [stored, {**deepcopy(stored), "name": version, "storage": False}]
        gear = widget(widgets, apiVersion=f"{widgets['spec']['group']}/{version}", spec={"a": 1})
        repo.write("app/all.yaml", documents(widgets, gear))
        repo.put_out()

    assert repo.preview().row["state"] == "in-sync"


def test_a_role_goes_before_its_binding_for_who_may_not_bind_any_role(repo):
    rbac = "rbac.authorization.k8s.io"
    rules = [{"apiGroups": ["", rbac], "resources": ["*"], "verbs": ["get", "create", "patch"]}]
    role = plain("Role", "r", apiVersion=f"{rbac}/v1", rules=rules)
    binding = plain(
        "RoleBinding", "b", apiVersion=f"{rbac}/v1", roleRef={"apiGroup": rbac, "kind": "Role", "name": "r"}
    )
    repo.only()
    repo.write("app/all.yaml", documents(binding, role))

    assert unchecked(repo.preview()) == set()
    done = repo.put_out(KUBECONFIG=str(repo.cluster.user_kubeconfig(repo.namespace, rules)))

    assert (unchecked(done), applies(done)) == ({"RoleBinding"}, 2)
    assert repo.preview().row["state"] == "in-sync"


def test_error_that_no_order_avoids_fails_the_preview(repo, widgets):
    fields(widgets, a=TEXT)
    new = f"{repo.namespace}-new"
    wrong = {
        "typo": (deployment(replica=2), new, ("field", "spec.replica")),
        "custom": (widget(widgets, spec={"b": CANARY}), new, ("field", "spec.b")),
        "kind": (widget(widgets, kind="Gadget"), new, ("kind", "Gadget")),
        "place": (widget(widgets), "nowhere", ("namespace", "nowhere")),
        "other": (config_map("d"), "nowhere", ("namespace", "nowhere")),
    }
    repo.configure(*({"path": name, "tool": "kubectl"} for name in wrong))
    for name, (tree, namespace, _) in wrong.items():
        tree["metadata"]["namespace"] = namespace
        repo.write(f"{name}/all.yaml", documents(plain("Namespace", new), config_map("c", new), widgets, tree))

    rows = repo.preview().rows

    for name, (_, _, named) in wrong.items():
        assert named in rows[name]["reason"]["names"].items()


def test_a_failure_half_way_leaves_only_what_the_others_need(repo):
    repo.write("app/all.yaml", documents(config_map("c"), anew(repo, prune=True)))
    repo.write("app/web.yaml", documents(deployment(replicas=-1)))

    failed = repo.deploy(repo.preview().row["hash"])

    assert (failed.row["outcome"], failed.row["done"]["applied"]) == ("failed", [f"Namespace/{repo.namespace}"])
    assert failed.row["reason"]["names"]["file"] == "app/web.yaml"
    assert repo.config_maps() == set()
    repo.write("app/web.yaml", documents(deployment()))
    repo.put_out()
    assert repo.listed() == sorted(["c", "web", repo.namespace])


def test_an_object_that_would_change_more_than_its_row_is_not_applied(repo, widgets):
    declared = fields(widgets, a=TEXT)
    repo.only(forceConflicts=True)
    repo.write("app/all.yaml", documents(widgets, widget(widgets, spec={"a": "1"})))
    repo.put_out()
    declared["b"] = TEXT
    gear = widget(widgets, spec={"a": "1", "b": "2"})
    repo.write("app/all.yaml", documents(widgets, gear))
    patch = f"""patch -n {repo.namespace} {widgets["metadata"]["name"]} w --type=merge -p '{{"spec":{{"a":"x"}}}}'"""
    repo.hook(f'case "$*" in *dry-run*) ;; apply*) "$kubectl" {patch} >/dev/null;; esac')

    failed = repo.deploy(repo.preview().row["hash"])

    assert failed.row["reason"]["names"]["field"] == "spec.a"
    assert repo.live("Widget", "w", gear["apiVersion"])["spec"] == {"a": "x"}
