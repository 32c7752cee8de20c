"""``ignoreDifferences``: what others wrote is in the cluster after every deploy, with kubectl and with both helms."""

import json
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import quote

import pytest

from tests.live.helm_repo import HelmRepo
from tests.live.repo import SECRET, Repo, config_map, deployment, documents, secret

pytestmark = pytest.mark.live

LEFT = [
    {"kind": "Deployment", "paths": ["spec.replicas", "spec.template.spec.tolerations[*].value"]},
    {"kind": "Secret", "paths": ["data.token"]},
]
FOLDED = (
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: texts, annotations: {}}\n"
    "data:\n  folded: >\n    a\n      b\n    c\n  last: |\n    line"
)
"""What Helm 4 does not hand to a post-renderer as it is."""
REFUSED = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "bad"}, "spec": {"ports": [{"port": 99999}]}}


def objects(version: int, **spec: Any) -> list[Any]:
    web = deployment(revisionHistoryLimit=version, **spec)
    web["spec"]["template"]["spec"]["tolerations"] = [{"key": "in-an-atomic-list", "value": "code"}]
    return [web, secret("keys", token="", own=str(version)), config_map("settings")]


def theirs(repo: Repo) -> tuple[int, str, str]:
    spec = repo.live("Deployment", "web", "apps/v1")["spec"]
    token = repo.live("Secret", "keys")["data"]["token"]
    return spec["replicas"], spec["template"]["spec"]["tolerations"][0]["value"], token


def others_write(repo: Repo, number: int) -> tuple[int, str, str]:
    patch = [{"op": "replace", "path": "/spec/template/spec/tolerations/0/value", "value": f"other-{number}"}]
    repo.by_hand("scale", "deployment", "web", f"--replicas={number}")
    repo.by_hand("patch", "deployment", "web", "--type=json", f"-p={json.dumps(patch)}")
    repo.by_hand("patch", "secret", "keys", f"-p={json.dumps({'stringData': {'token': f'{SECRET}-{number}'}})}")
    return theirs(repo)


def story(repo: Repo, write: Callable[[list[Any]], object], **options: Any) -> None:
    repo.only(**options)
    write(objects(1, replicas=2))
    repo.put_out()

    # The option comes later, and the code drops a field that nobody else has written yet.
    repo.only(ignoreDifferences=LEFT, **options)
    write(objects(2))
    repo.put_out()
    assert theirs(repo) == (2, "code", "")

    others_write(repo, 3)
    write(objects(2, replicas=1))
    assert repo.drift().row["state"] == "in-sync"

    write(objects(3, replicas=1))
    repo.by_hand("patch", "configmap", "settings", '-p={"data":{"k":"hand"}}')
    seen = repo.drift()
    assert seen.changes[f"Deployment.apps/{repo.namespace}/web"] == ["spec.revisionHistoryLimit"]
    assert list(seen.drift) == [f"ConfigMap/{repo.namespace}/settings"]
    written = others_write(repo, 4)
    assert repo.deploy(seen.row["hash"], "--repair-drift").row["outcome"] == "deployed"
    assert theirs(repo) == written
    after = repo.drift()
    assert after.row["state"] == "in-sync"
    assert "own" not in after.notes

    repo.by_hand("delete", "deployment", "web")
    repo.deploy(repo.drift().row["hash"], "--repair-drift")
    assert theirs(repo) == (1, "code", written[2])


def test_kubectl_leaves_them(repo: Repo) -> None:
    story(repo, lambda trees: repo.write("app/all.yaml", documents(*trees)), prune=True, forceConflicts=True)


def test_an_object_once_applied_client_side_stays_in_sync(repo: Repo) -> None:
    repo.only(ignoreDifferences=LEFT)
    repo.by_hand("apply", "-f", str(repo.write("app/all.yaml", documents(*objects(1, replicas=2)[:2]))))
    written = others_write(repo, 3)
    assert repo.preview().row["state"] == "in-sync"
    repo.put_out()
    assert theirs(repo) == written


def test_helm_leaves_them_and_so_does_a_deploy_that_fails(shop: HelmRepo) -> None:
    story(shop, lambda trees: shop.chart(*trees, text=FOLDED))
    assert shop.live("ConfigMap", "texts")["data"] == {"folded": "a\n  b\nc\n", "last": "line\n"}
    written = others_write(shop, 2)
    shop.chart(*objects(4), REFUSED, text=FOLDED)
    assert "not rolled back" in shop.put_out_fails().notes
    assert theirs(shop) == written


def pasting_story(repo: Repo, write: Callable[[list[Any]], object]) -> None:
    def code(password: str, *sidecars: Any) -> list[Any]:
        web = deployment(container={"env": [{"name": "URL", "value": f"db://app:{quote(password, safe='')}@db"}]})
        web["spec"]["template"]["spec"]["containers"][:0] = sidecars
        return [web, secret("keys", password=password)]

    def containers() -> dict[str, Any]:
        pod = repo.live("Deployment", "web", "apps/v1")["spec"]["template"]["spec"]
        return {container["name"]: container for container in pod["containers"]}

    write(code(f"{SECRET}/old"))
    repo.only()
    repo.put_out()
    repo.by_hand("set", "image", "deployment/web", "web=web:sha1")
    pasted = re.findall(r"changed +(containers\S+)", repo.run("drift").out)
    assert pasted == ["containers[web].image"]
    repo.by_hand("set", "env", "deployment/web", "SHA=1")

    entry = {"kind": "Deployment", "paths": [*pasted, "containers[web].env[SHA]"]}
    repo.configure(repo.stack(ignoreDifferences=[entry]), dashboard={"showValues": ["containers[*].env[URL].value"]})
    write(code(f"{SECRET}/new", {"name": "proxy", "image": "envoy:1"}))
    seen = repo.run("preview").out
    assert "db://app:***@db → db://app:***@db" in seen
    assert "image" not in seen.replace("image, ", "")
    repo.put_out()
    assert {name: container["image"] for name, container in containers().items()} == {
        "proxy": "envoy:1",
        "web": "web:sha1",
    }
    assert {"name": "SHA", "value": "1"} in containers()["web"]["env"]

    repo.by_hand("set", "image", "deployment/web", "web=web:sha2")
    assert repo.drift().row["state"] == "in-sync"
    repo.by_hand("set", "image", "deployment/web", "proxy=envoy:2")
    assert re.findall(r"changed +(containers\S+)", repo.run("drift").out) == ["containers[proxy].image"]


def test_kubectl_takes_a_pasted_path_and_shows_no_secret(repo: Repo) -> None:
    pasting_story(repo, lambda trees: repo.write("app/all.yaml", documents(*trees)))


def test_helm_takes_a_pasted_path_and_shows_no_secret(shop: HelmRepo) -> None:
    pasting_story(shop, lambda trees: shop.chart(*trees))
