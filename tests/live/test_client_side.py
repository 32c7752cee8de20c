"""What the dry run hides: an object that was once applied client-side, and loses what its manifest no longer states.

The oracle is the cluster: what the row lists must be what the deploy then changed, path by path.
"""

import json
import secrets
from base64 import b64encode
from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from sluiceway.adapters.kubectl.client_side.probes import build_probe
from tests.adapters.kubectl.client_side.test_migration import of_tree
from tests.live.repo import Repo, config_map, deployment, documents

pytestmark = pytest.mark.live

SERVERS_OWN = {"generation", "resourceVersion", "uid", "creationTimestamp", "managedFields"}
CONTROLLERS_OWN = {'metadata.annotations["deployment.kubernetes.io/revision"]'}

BEFORE = """
apiVersion: v1
kind: ConfigMap
metadata: {name: some, labels: {a: "1", b: "2"}, annotations: {n: m}}
data: {x: "1", z: "2"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: all, labels: {a: "1", b: "2"}}
data: {x: "1", z: "2"}
binaryData: {q: aGk=}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: same, labels: {a: "1"}}
data: {x: "1"}
---
apiVersion: v1
kind: Secret
metadata: {name: s, labels: {q: r}}
data: {a: aGk=, b: aGk=}
stringData: {c: c4n4ry-s3cr3t-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: small, labels: {app: small}}
spec:
  replicas: 1
  selector: {matchLabels: {app: small}}
  template:
    metadata: {labels: {app: small}}
    spec:
      containers:
      - name: web
        image: nginx:1
        imagePullPolicy: IfNotPresent
        env: [{name: A, value: "1"}, {name: B, value: "2"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: large, labels: {app: large}}
spec:
  replicas: 3
  strategy: {type: Recreate}
  revisionHistoryLimit: 3
  selector: {matchLabels: {app: large}}
  template:
    metadata: {labels: {app: large, extra: x}, annotations: {p: q}}
    spec:
      tolerations: [{key: a, operator: Exists}]
      nodeSelector: {disk: ssd}
      volumes: [{name: v, emptyDir: {}}, {name: w, configMap: {name: c}}]
      initContainers: [{name: i, image: b}]
      terminationGracePeriodSeconds: 5
      containers:
      - {name: old, image: b, imagePullPolicy: Never, terminationMessagePolicy: FallbackToLogsOnError}
      - name: web
        image: nginx:latest
        command: [sh, -c]
        args: [a]
        env: [{name: A, value: "1"}, {name: B, value: "2"}, {name: C, value: "3"}]
        volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}]
        ports: [{containerPort: 80}, {containerPort: 81, name: x}, {containerPort: 82, protocol: UDP}]
        resources: {limits: {cpu: "1", memory: 1Gi}, requests: {cpu: 500m}}
        readinessProbe: {httpGet: {path: /, port: 80}}
      - {name: side, image: b}
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {q: r}}
spec:
  type: NodePort
  selector: {a: b, c: d}
  sessionAffinity: ClientIP
  ports: [{port: 80, name: a}, {port: 81, name: b, targetPort: 9}]
---
apiVersion: v1
kind: Service
metadata: {name: opened, annotations: {n: m}}
spec:
  type: ClusterIP
  selector: {a: b}
  ports: [{port: 81, name: b, targetPort: 9}, {port: 80, name: c, protocol: UDP}, {port: 83, name: d}]
---
apiVersion: v1
kind: Service
metadata: {name: closed}
spec:
  type: NodePort
  externalTrafficPolicy: Local
  ports: [{port: 80, name: c, protocol: UDP}]
---
apiVersion: v1
kind: Service
metadata: {name: swapped}
spec:
  sessionAffinity: None
  ports: [{port: 81, name: b, targetPort: 9}, {port: 80, name: c, protocol: UDP}, {port: 80, name: a}]
---
apiVersion: v1
kind: Service
metadata: {name: balanced}
spec:
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
  ports: [{port: 80, name: a}, {port: 81, name: b}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: night}
spec:
  schedule: "* * * * *"
  suspend: true
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template: {spec: {restartPolicy: Never, containers: [{name: a, image: b, env: [{name: z, value: "1"}]}]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: net}
spec: {podSelector: {}, policyTypes: [Ingress, Egress], ingress: [{from: [{podSelector: {}}]}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, labels: {a: b}}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
- {apiGroups: [""], resources: [secrets], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bare}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent, b: c}}, spec: {containers: [{name: a, image: b}]}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot, annotations: {a: b}}
automountServiceAccountToken: false
"""

AFTER = """
apiVersion: v1
kind: ConfigMap
metadata: {name: some, labels: {a: "1"}}
data: {x: "1"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: all}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: same, labels: {a: "1"}}
data: {x: "1"}
---
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {a: hi}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: small, labels: {app: small}}
spec:
  selector: {matchLabels: {app: small}}
  template:
    metadata: {labels: {app: small}}
    spec:
      containers:
      - {name: web, image: "nginx:1", env: [{name: B, value: "2"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: large, labels: {app: large}}
spec:
  selector: {matchLabels: {app: large}}
  template:
    metadata: {labels: {app: large}}
    spec:
      volumes: [{name: w, configMap: {name: c}}]
      containers:
      - name: web
        image: nginx:1
        args: [b]
        env: [{name: C, value: "4"}]
        volumeMounts: [{name: w, mountPath: /w}]
        ports: [{containerPort: 81, name: x}]
        resources: {limits: {cpu: "2"}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {a: b}
  ports: [{port: 80, name: a}]
---
apiVersion: v1
kind: Service
metadata: {name: opened}
spec:
  type: NodePort
  externalTrafficPolicy: Local
  ports: [{port: 80, name: c, protocol: UDP}]
---
apiVersion: v1
kind: Service
metadata: {name: closed}
spec:
  sessionAffinity: None
  ports: [{port: 83, name: d, targetPort: x}, {port: 80, name: c, protocol: UDP}, {port: 81, name: b}]
---
apiVersion: v1
kind: Service
metadata: {name: swapped}
spec:
  ports: [{port: 81, name: b, targetPort: 9}, {port: 83, name: d}, {port: 80, name: a}]
---
apiVersion: v1
kind: Service
metadata: {name: balanced}
spec:
  type: LoadBalancer
  ports: [{port: 80, name: a}, {port: 81, name: b}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: night}
spec:
  schedule: "1 * * * *"
  suspend: true
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: b}]}}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: net}
spec: {podSelector: {}, policyTypes: [Ingress]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bare}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: a, image: b}]}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
"""


def leaves(tree: Any, at: str = "") -> Iterator[tuple[str, Any]]:
    """Yield every leaf of an object with its path, an empty map or list too."""
    if isinstance(tree, dict) and tree:
        for key, node in tree.items():
            plain = key.isidentifier() and key.isascii()
            yield from leaves(node, f"{at}.{key}".lstrip(".") if plain else f"{at}[{json.dumps(key)}]")
    elif isinstance(tree, list) and tree:
        for number, node in enumerate(tree):
            yield from leaves(node, f"{at}[{number}]")
    else:
        yield at, tree


def changed(before: Any, after: Any) -> set[str]:
    """Return every path at which two states of an object differ, without what the server keeps for itself."""
    old, new = (dict(leaves({key: tree[key] for key in tree if key != "status"})) for tree in (before, after))
    paths = {path for path in old.keys() | new.keys() if old.get(path, ...) != new.get(path, ...)}
    # An empty map or list is no leaf beside a filled one.
    empty = {at for at in paths if old.get(at) in ({}, []) or new.get(at) in ({}, [])}
    paths -= {at for at in empty if any(other.startswith((f"{at}.", f"{at}[")) for other in paths)}
    own = tuple(f"metadata.{name}" for name in SERVERS_OWN)
    return {path for path in paths if not path.startswith(own)} - CONTROLLERS_OWN


def states(repo: Repo, trees: list[Any]) -> dict[str, Any]:
    """Return the live objects by kind and name."""
    found = {}
    for tree in trees:
        live = repo.live(tree["kind"], tree["metadata"]["name"], tree["apiVersion"])
        found[f"{tree['kind']} {repo.namespace}/{tree['metadata']['name']}"] = live
    return found


@pytest.mark.parametrize(
    "options",
    [{}, {"fieldManager": "mine"}],
    ids=["kubectl", "another manager"],
)
@pytest.mark.parametrize("tracked", [True, False], ids=["with managed fields", "without"])
def test_the_row_is_what_the_deploy_then_changes(repo: Repo, options: dict[str, Any], tracked: bool) -> None:
    repo.only(**options)
    repo.write("app/all.yaml", AFTER)
    trees = list(yaml.safe_load_all(AFTER))
    repo.by_hand("apply", "-f-", content=BEFORE)
    for name in ("small", "large"):
        repo.by_hand(
            "wait",
            f"deployment/{name}",
            "--for=jsonpath={.metadata.annotations.deployment\\.kubernetes\\.io/revision}=1",
        )
    if not tracked:
        repo.server.patch("v1", "ConfigMap", repo.namespace, "same", {"data": {"by-hand": "1"}})
        repo.server.patch("apps/v1", "Deployment", repo.namespace, "small", {"spec": {"replicas": 2}})
        untrack(repo, trees)
    before = states(repo, trees)

    # kubectl masks a Secret's data, and not the annotation that holds all of it.
    for_a_person = repo.run("diff", "app")
    assert "last-applied-configuration" in for_a_person.out
    for value in ("c4n4ry-s3cr3t-1", b64encode(b"c4n4ry-s3cr3t-1").decode()):
        assert value not in for_a_person.out + for_a_person.err
    seen = repo.preview()
    done = repo.deploy(seen.row["hash"])

    assert (done.code, done.row["outcome"]) == (0, "deployed"), done.row.get("reason")
    after = states(repo, trees)
    shown = {
        f"{change['type']} {change['name']}": set(change["changedKeys"]) - CONTROLLERS_OWN
        for change in seen.row["changes"]
    }
    real = {name: changed(before[name], after[name]) for name in before}
    secret = f"Secret {repo.namespace}/s"
    real[secret] = {"data" if path.startswith("data") else path for path in real[secret]}
    assert shown == {name: paths for name, paths in real.items() if paths}
    afterwards = repo.preview()
    assert afterwards.row["state"] == "in-sync"
    assert "fixes that" not in afterwards.notes


def untrack(repo: Repo, trees: list[Any]) -> None:
    """Clear the managed fields, as an object from before Kubernetes 1.18 has none."""
    for tree in trees:
        cleared = {"metadata": {"managedFields": [{}]}}
        repo.server.patch(tree["apiVersion"], tree["kind"], repo.namespace, tree["metadata"]["name"], cleared)


def test_foreign_fields_of_an_object_without_managed_fields_are_on_the_row(repo: Repo) -> None:
    """Also of a Secret, and of a Service with a fixed node port."""
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "data": {"a": "aGk="}}
    ports = [{"port": 80, "nodePort": 30000 + secrets.randbelow(80)}]
    trees = [config_map("c"), secret, service("web", type="NodePort", ports=ports)]
    repo.only()
    repo.write("app/all.yaml", documents(*trees))
    repo.by_hand("apply", "-f", "app")
    space = repo.namespace
    repo.server.patch("v1", "ConfigMap", space, "c", {"data": {"mine": "1"}})
    repo.server.patch("v1", "Secret", space, "s", {"data": {"mine": "aGk="}})
    repo.server.patch("v1", "Service", space, "web", {"spec": {"selector": {"a": "b"}}})
    untrack(repo, trees)

    seen = repo.preview()

    kept = 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]'
    assert [{*keys} - {kept} for keys in seen.changes.values()] == [{"data.mine"}, {"data"}, {"spec.selector.a"}]
    assert f"ConfigMap/{space}/c has no managed fields" in seen.notes
    repo.by_hand("annotate", "configmap/c", "kubectl.kubernetes.io/last-applied-configuration-")  # as the note says
    repo.put_out()
    assert "mine" in repo.live("ConfigMap", "c")["data"]
    assert "mine" not in repo.live("Secret", "s")["data"]
    assert "selector" not in repo.live("Service", "web")["spec"]


def test_field_that_the_server_keeps_is_not_on_the_row(repo: Repo, widgets: dict[str, Any]) -> None:
    """What an object has by its name, and what a Service was given, stays although the manifest no longer states it."""
    node_port = 30000 + secrets.randbelow(2700)
    names = widgets["spec"]["names"]
    named = {**widgets, "metadata": {**widgets["metadata"], "labels": {"a": "1"}}}
    named["spec"] = {
        **widgets["spec"],
        "conversion": {"strategy": "None"},
        "names": {**names, "listKind": "WidgetList"},
    }
    del names["singular"]
    ports, selector = [{"port": 80}], {"app": "web"}
    before = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": f"{repo.namespace}-2", "labels": {"a": "1"}}},
        named,
        service("headless", clusterIP="None", selector=selector, sessionAffinity="ClientIP", ports=ports),
        service("open", type="NodePort", sessionAffinity="ClientIP", ports=[{"port": 80, "nodePort": node_port}]),
        service("closed", type="NodePort", ports=[{"port": 80, "nodePort": node_port + 1}]),
    ]
    after = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": f"{repo.namespace}-2"}},
        widgets,
        service("headless", selector=selector, ports=ports),
        service("open", type="NodePort", ports=ports),
        service("closed", ports=ports),
    ]
    repo.by_hand("apply", "-f-", content=documents(*before))
    repo.only()
    repo.write("app/all.yaml", documents(*after))
    old = states(repo, after)

    seen = repo.preview()
    repo.deploy(seen.row["hash"])

    kept = 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]'
    shown = {change["address"].rpartition("/")[2]: {*change["changedKeys"]} - {kept} for change in seen.row["changes"]}
    assert shown == {
        f"{repo.namespace}-2": {"metadata.labels.a"},
        widgets["metadata"]["name"]: {"metadata.labels.a"},
        "headless": {"spec.sessionAffinity", "spec.sessionAffinityConfig.clientIP.timeoutSeconds"},
        "open": {"spec.sessionAffinity", "spec.sessionAffinityConfig.clientIP.timeoutSeconds"},
        "closed": {"spec.externalTrafficPolicy", "spec.ports[0].nodePort", "spec.type"},
    }
    new = states(repo, after)
    assert list(shown.values()) == [changed(old[name], new[name]) - {kept} for name in sorted(old)]
    assert seen.notes == ""


def service(name: str, **spec: Any) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def test_rejected_field_removal_fails_the_deploy(repo: Repo) -> None:
    """kubectl says "deployed" of it, with a warning: only its second apply is refused."""
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "b"}]}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "j"}}
    spec = {"suspend": True, "template": {"spec": pod}}
    repo.by_hand("apply", "-f-", content=documents({**job, "spec": {**spec, "parallelism": 2}}))
    repo.only(prune=True)
    repo.write("app/all.yaml", documents({**job, "spec": spec}))

    seen = repo.preview()
    assert "spec.parallelism" in seen.changes[f"Job.batch/{repo.namespace}/j"]
    failed = repo.deploy(seen.row["hash"])

    assert (failed.code, failed.row["outcome"]) == (1, "failed")
    assert "left by a client-side apply of Job.batch j" in failed.row["reason"]["text"]
    assert repo.live("Job", "j", "batch/v1")["spec"]["parallelism"] == 2
    assert repo.preview().row["reason"]["detail"] == "immutable-field"


def test_two_of_one_name_each_lose_their_own(repo: Repo) -> None:
    """One with its namespace written, and one where only kubectl knows it."""
    other = f"{repo.namespace}-2"
    repo.server.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": other}})
    kubeconfig = repo.machine / "kubeconfig"
    kubeconfig.write_text(repo.cluster.kubeconfig.read_text())
    repo.environment["KUBECONFIG"] = str(kubeconfig)
    repo.by_hand("config", "set-context", "--current", f"--namespace={repo.namespace}")
    repo.configure({"path": "app", "tool": "kubectl"})
    repo.write("app/x.yaml", documents(config_map("c", other), config_map("c")))
    for namespace in (other, repo.namespace):
        labelled = documents(config_map("c", labels={"a": "1"}))
        repo.by_hand("apply", "-f-", content=labelled, namespace=namespace)

    seen = repo.preview()

    addresses = {f"ConfigMap/{namespace}/c" for namespace in (other, repo.namespace)}
    assert {address for address, keys in seen.changes.items() if "metadata.labels.a" in keys} == addresses
    assert set(repo.deploy(seen.row["hash"]).row["done"]["applied"]) == addresses


def held_against_the_cluster(repo: Repo, trees: list[Any]) -> Any:
    """Preview and deploy ``trees``, see that the row was true and the log is clean, and return the preview."""
    repo.only()
    repo.write("app/all.yaml", documents(*trees))
    before = states(repo, trees)
    seen = repo.preview()
    assert repo.deploy(seen.row.get("hash")).code == 0
    after = states(repo, trees)
    aside = {'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]', *CONTROLLERS_OWN}
    shown = {(at.rpartition("/")[2], key) for at, keys in seen.changes.items() for key in {*keys} - aside}
    assert shown == {(at.rpartition("/")[2], key) for at in before for key in changed(before[at], after[at]) - aside}
    assert "sluiceway-probe" not in seen.err
    return seen


@pytest.mark.parametrize("loses", [False, True], ids=["nothing goes", "something goes"])
def test_unique_allocated_values_cause_no_false_alarm(repo: Repo, loses: bool) -> None:
    spec = {"type": "LoadBalancer", "externalTrafficPolicy": "Local"}
    repo.by_hand("apply", "-f-", content=documents(service("web", **spec, ports=[{"port": 80}])))
    given = repo.live("Service", "web")["spec"]
    spec |= {key: given[key] for key in ("clusterIP", "clusterIPs", "healthCheckNodePort", "ports")}
    group = f"{repo.namespace}.example.com"
    served = {"group": group, "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 100}
    api = {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": f"v1.{group}"}}
    more = {"sessionAffinity": "ClientIP"} if loses else {}
    repo.by_hand("apply", "-f-", content=documents(service("web", **spec, **more), deployment()))

    seen = held_against_the_cluster(repo, [service("web", **spec), deployment()])

    assert "applied client-side before" not in seen.notes
    assert len(seen.argv("apply")) == loses
    probe = build_probe(of_tree({**api, "spec": served}), 0)
    repo.by_hand("apply", "--server-side", "--dry-run=server", "-f-", content=documents(probe))


def test_a_default_that_is_none_any_more_is_on_the_row(repo: Repo) -> None:
    """Nobody ever stated it, and the manifests are as they were last applied."""
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "net"}}
    web = deployment()
    for image, rules in (("nginx:latest", {}), ("nginx:1", {"egress": [{"ports": [{"port": 53, "protocol": "UDP"}]}]})):
        web["spec"]["template"]["spec"]["containers"][0]["image"] = image
        trees = [web, {**policy, "spec": {"podSelector": {}, **rules}}]
        repo.by_hand("apply", "-f-", content=documents(*trees))

    seen = held_against_the_cluster(repo, trees)

    shown = {key for keys in seen.changes.values() for key in keys}
    assert shown >= {"spec.policyTypes[1]", "spec.template.spec.containers[0].imagePullPolicy"}


def test_an_object_whose_defaults_are_refused_costs_the_others_nothing(repo: Repo) -> None:
    """kubectl prints nothing of a dry run in which one object is refused: here by a quota that is full."""
    ports = [{"port": 80}]
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q"}, "spec": {"hard": {"services": 2}}}
    before = [service("loses", ports=ports, internalTrafficPolicy="Local"), service("gains", ports=ports)]
    repo.by_hand("apply", "-f-", content=documents(*before, deployment(revisionHistoryLimit=10), quota))
    full = json.dumps({"status": {"hard": {"services": 2}, "used": {"services": 2}}})
    repo.by_hand("patch", "quota/q", "--subresource=status", "--patch", full)
    after = [service("loses", ports=ports), service("gains", ports=ports, selector={"a": "b"}), deployment()]

    seen = held_against_the_cluster(repo, after)

    assert f"Service/{repo.namespace}/loses was applied client-side before" in seen.notes
    assert seen.notes.count("applied client-side before") == 1
    assert len(seen.argv("apply")) == 2


def test_defaults_for_new_objects_do_not_come_back(repo: Repo) -> None:
    """The default class of an Ingress. A Job's labels, which it has from its template, do."""
    version, default = "networking.k8s.io/v1", {"ingressclass.kubernetes.io/is-default-class": "true"}
    named = {"name": repo.namespace, "annotations": default}
    chosen = {"apiVersion": version, "kind": "IngressClass", "metadata": named, "spec": {"controller": "a.example/b"}}
    spec = {"defaultBackend": {"service": {"name": "a", "port": {"number": 80}}}}
    ingress = {"apiVersion": version, "kind": "Ingress", "metadata": {"name": "web"}, "spec": spec}
    pod = {
        "metadata": {"labels": {"a": "b"}},
        "spec": {"restartPolicy": "Never", "containers": [{"name": "a", "image": "b"}]},
    }
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "j"}, "spec": {"template": pod}}
    repo.only()
    repo.write("app/all.yaml", documents(ingress, job))
    repo.by_hand(
        "apply",
        "-f-",
        content=documents(chosen, {**ingress, "spec": {**spec, "ingressClassName": repo.namespace}}, job),
    )
    before = states(repo, [ingress, job])

    done = repo.put_out()

    repo.by_hand("delete", "-f-", content=documents(chosen))
    after = states(repo, [ingress, job])
    assert "spec.ingressClassName" in next(iter(done.changes.values()))
    assert [set(keys) for keys in done.changes.values()] == [changed(before[name], after[name]) for name in before]


def test_a_bound_claim_without_managed_fields_is_not_put_at_risk(repo: Repo) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": spec}
    repo.only()
    repo.write("app/all.yaml", documents(claim))
    repo.by_hand("apply", "-f", "app")
    repo.server.patch("v1", "PersistentVolumeClaim", repo.namespace, "data", {"spec": {"volumeName": "v"}})
    untrack(repo, [claim])

    assert "Remove the last-applied annotation" in repo.preview().row["reason"]["text"]
    repo.by_hand("annotate", "-f", "app", "kubectl.kubernetes.io/last-applied-configuration-")
    assert repo.deploy(None).row["outcome"] == "deployed"
    assert repo.preview().notes == ""
