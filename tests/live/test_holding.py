"""Who holds what: a deploy takes over what the code states, and a row tells what former holders keep."""

from typing import Any

import pytest

from tests.live.repo import Repo, config_map, deployment, documents
from tests.live.test_client_side import BEFORE

pytestmark = pytest.mark.live

ODD = """
apiVersion: v1
kind: ServiceAccount
metadata: {name: bare, creationTimestamp: null}
secrets: []
---
apiVersion: v1
kind: ConfigMap
metadata: {name: hollow, labels: {}, annotations: {}, finalizers: []}
data: {}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, annotations: null, finalizers: [example.com/x]}
spec:
  replicas: 0
  serviceName: db
  updateStrategy: {}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}, creationTimestamp: null}
    spec:
      hostNetwork: false
      serviceAccountName: bare
      imagePullSecrets: [{name: a}]
      containers:
      - name: db
        image: db@sha256:0000000000000000000000000000000000000000000000000000000000000000
        resources: {}
        env: [{name: A, value: ""}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name, apiVersion: v1}}}]
        ports: [{containerPort: 53, protocol: UDP}, {containerPort: 53.0}]
status: {replicas: 0}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: b}]}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


@pytest.mark.parametrize(
    "made", [("create",), ("apply", "--server-side", "--field-manager=old")], ids=["create", "apply"]
)
def test_one_deploy_takes_over_all_and_leaves_no_note(repo: Repo, made: tuple[str, ...]) -> None:
    repo.only()
    repo.write("app/all.yaml", f"{BEFORE}---{ODD}")
    repo.by_hand(*made, "-f", "app")

    seen = repo.preview()

    assert seen.row["state"] == "in-sync"
    assert ("unchanged objects from kubectl-create" if made == ("create",) else "does not own it yet") in seen.notes
    assert repo.deploy(None).row["outcome"] == "deployed"
    assert repo.preview().row["notes"] == []
    assert repo.deploy(None).row["outcome"] == "in-sync"


@pytest.mark.parametrize("first", [{}, {"strategy": {}}], ids=["left out", "empty"])
def test_defaults_that_are_stated_once_can_be_taken_out(repo: Repo, first: dict[str, Any]) -> None:
    repo.only()
    repo.write("app/web.yaml", documents(deployment(**first)))
    repo.put_out()
    rolling = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}}
    repo.write("app/web.yaml", documents(deployment(strategy=rolling)))

    assert "does not own spec.strategy.rollingUpdate.maxSurge" in repo.preview().notes
    assert repo.deploy(None).row["outcome"] == "deployed"
    repo.write("app/web.yaml", documents(deployment(strategy={"type": "Recreate"})))
    repo.put_out()
    assert repo.live("Deployment", "web", "apps/v1")["spec"]["strategy"] == {"type": "Recreate"}


def test_a_new_field_manager_prunes_and_tells_what_the_old_one_keeps(repo: Repo) -> None:
    repo.only(prune=True)
    repo.write("app/a.yaml", documents(config_map("a", data={"level": "1", "flag": "1"}), config_map("old")))
    repo.put_out()
    repo.only(prune=True, fieldManager="team-a")
    assert repo.deploy(None).row["outcome"] == "deployed"

    repo.write("app/a.yaml", documents(config_map("a", data={"level": "2"})))
    done = repo.put_out()

    assert repo.config_maps() == {"a"}
    assert repo.live("ConfigMap", "a")["data"] == {"level": "2", "flag": "1"}
    told = "1 field that no manifest sets is owned by kubectl (Apply) and stays: data.flag"
    assert told in done.notes
    assert told in repo.preview().notes
    repo.server.patch("v1", "ConfigMap", repo.namespace, "a", {"data": {"flag": None}})
    assert repo.preview().notes == ""


def test_the_inventory_gets_the_labels_of_its_stack(repo: Repo) -> None:
    repo.only(prune=True)
    repo.write("app/a.yaml", documents(config_map("a")))
    repo.put_out()
    repo.only(prune=True, inventoryLabels={"team": "no"}, inventoryAnnotations={"example.com/a": 'b"\n---\n'})

    assert "inventory is out of date" in repo.preview().notes
    assert repo.deploy(None).row["outcome"] == "deployed"
    (name,) = repo.inventories()
    metadata = repo.live("ConfigMap", name)["metadata"]
    assert (metadata["labels"]["team"], metadata["annotations"]["example.com/a"]) == ("no", 'b"\n---\n')
