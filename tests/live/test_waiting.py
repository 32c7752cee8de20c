"""A deploy that waits. There is no node, so each test plays the kubelet, and decides when a pod is ready."""

import base64
import json
import os
import select
import signal
import socket
import ssl
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from tests.live.helm_repo import HelmRepo
from tests.live.repo import CANARY, HURRIED, SECONDS, SECRET, Answer, Repo, config_map, deployment, documents, secret

pytestmark = pytest.mark.live

READY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}

_SHORT_PAUSES = (
    "import runpy; from sluiceway.adapters.kubernetes.waiting import deadline; deadline._MAX_PAUSE_SECONDS = 0.4;"
    "runpy.run_module('sluiceway', run_name='__main__', alter_sys=True)"
)
EAGER = ("-c", _SHORT_PAUSES)
"""The same program, whose pauses between two looks do not grow to seconds."""


def stuck(reason: str) -> Any:
    waiting = {"reason": reason, "message": f"it quotes {SECRET}"}
    status = {"name": "web", "image": "", "imageID": "", "ready": False, "restartCount": 0}
    return {"containerStatuses": [{**status, "state": {"waiting": waiting}}]}


def until(found: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + SECONDS
    while not (result := found()):
        assert time.monotonic() < deadline
        time.sleep(0.05)
    return result


def pods(repo: Repo, count: int, phase: str = "Pending") -> list[str]:
    def names() -> list[str]:
        found = [it for it in repo.server.listed("v1", "Pod", repo.namespace) if it["status"]["phase"] == phase]
        return [it["metadata"]["name"] for it in found] if len(found) == count else []

    return until(names)


def set_status(repo: Repo, name: str, status: Any, kind: str = "Pod", version: str = "v1") -> None:
    repo.server.patch(version, kind, repo.namespace, name, {"status": status}, subresource="status")


def job(name: str = "migrate", **spec: Any) -> Any:
    template = {"spec": {"restartPolicy": "Never", "containers": [{"name": "web", "image": "nginx:1"}]}}
    spec = {"backoffLimit": 0, "template": template, **spec}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec}


class Deploy:
    """A deploy under way, whose log a test follows."""

    def __init__(self, repo: Repo, process: "subprocess.Popen[str]") -> None:
        self.repo, self.process, self.log, self._before = repo, process, "", len(repo.calls())

    def says(self, words: str) -> None:
        deadline, descriptor = time.monotonic() + SECONDS, self.process.stderr.fileno()
        while words not in self.log:
            assert time.monotonic() < deadline, self.log
            if select.select([descriptor], [], [], 1)[0]:
                chunk = os.read(descriptor, 65536)
                assert chunk, self.log + self.process.stdout.read()
                self.log += chunk.decode()

    def ended(self) -> Answer:
        assert SECRET not in self.log
        return self.repo.ended(self.process, self._before)


@contextmanager
def deploying(repo: Repo, *more: str, digest: str = "", **environment: str) -> Iterator[Deploy]:
    digest = digest or repo.preview("app", **environment).row["hash"]
    with repo.start(
        "deploy", "app", f"--hash={digest}", "--format=json", *more, python=EAGER, **environment
    ) as process:
        try:
            yield Deploy(repo, process)
        finally:
            process.terminate()


def test_a_rollout_is_waited_for_and_prunes_come_after_it(repo: Repo) -> None:
    def version(name: str) -> str:
        web = deployment(replicas=2, container={"envFrom": [{"configMapRef": {"name": name}}]})
        return documents(web, config_map(name))

    repo.only(prune=True, wait=True)
    repo.write("app/x.yaml", version("settings-2456789bcd"))
    row = repo.preview().row
    assert row["running"] is False
    with deploying(repo, digest=row["hash"]) as deploy:
        first, second = pods(repo, 2)
        set_status(repo, first, READY)
        set_status(repo, second, stuck("ImagePullBackOff"))
        deploy.says("app: waiting for Deployment web: 1 of 2 pods ready, newest: ImagePullBackOff")
        set_status(repo, second, READY)
        assert deploy.ended().row["outcome"] == "deployed"

    repo.write("app/x.yaml", version("settings-fghkmt2456"))
    old = f"ConfigMap/{repo.namespace}/settings-2456789bcd"
    assert repo.preview().changes[old] == "delete"
    with deploying(repo) as deploy:
        deploy.says("web: 0 of 2 pods ready, 2 old")  # the old pods are ready, and don't count
        set_status(repo, *pods(repo, 1), READY)
        deploy.says("web: 1 of 2 pods ready, 1 old")
        assert len(repo.config_maps()) == 2
        set_status(repo, *pods(repo, 1), READY)
        answer = deploy.ended()

    assert (answer.code, answer.row["done"]["deleted"]) == (0, [old])
    assert repo.config_maps() == {"settings-fghkmt2456"}
    assert (repo.preview().row["running"], repo.deploy(None).code) == (True, 0)


@pytest.fixture
def node(repo: Repo) -> Iterator[str]:
    """A node on which nothing is scheduled, and nothing runs."""
    spec = {"unschedulable": True, "taints": [{"key": "none", "effect": "NoSchedule"}]}
    repo.server.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": repo.namespace}, "spec": spec})
    yield repo.namespace
    repo.server.delete("v1", "Node", None, repo.namespace)


def test_a_generated_object_that_a_pod_still_reads_outlives_a_deploy_without_the_wait(repo: Repo, node: str) -> None:
    def version(name: str) -> str:
        web = deployment(container={"envFrom": [{"configMapRef": {"name": name}}]})
        web["spec"]["template"]["spec"]["nodeName"] = node
        return documents(web, config_map(name))

    repo.only(prune=True, wait=True)
    repo.write("app/x.yaml", version("settings-2456789bcd"))
    repo.write("app/y.yaml", documents(config_map("plain")))
    repo.put_out("--no-wait")
    (pod,) = pods(repo, 1)
    repo.write("app/x.yaml", version("settings-fghkmt2456"))
    repo.remove("app/y.yaml")

    answer = repo.put_out("--no-wait")

    assert list(answer.changes.values()).count("delete") == 2
    assert answer.row["done"]["deleted"] == [f"ConfigMap/{repo.namespace}/plain"]
    assert f"is kept for now: Pod/{repo.namespace}/{pod} still reads it" in answer.notes
    assert repo.config_maps() == {"settings-2456789bcd", "settings-fghkmt2456"}


def test_old_pods_that_may_not_be_listed_keep_a_generated_object(repo: Repo) -> None:
    def version(name: str) -> str:
        return documents(deployment(container={"envFrom": [{"configMapRef": {"name": name}}]}), config_map(name))

    verbs = ["get", "create", "patch", "delete"]
    rules = [{"apiGroups": ["", "apps"], "resources": ["configmaps", "deployments"], "verbs": verbs}]
    user = str(repo.cluster.user_kubeconfig(repo.namespace, rules))
    repo.only(prune=True, wait=True)
    repo.write("app/x.yaml", version("settings-2456789bcd"))
    repo.put_out("--no-wait")
    set_status(repo, *pods(repo, 1), READY)
    repo.write("app/x.yaml", version("settings-fghkmt2456"))

    with deploying(repo, KUBECONFIG=user) as deploy:
        deploy.says("web: 0 of 1 pod ready, 1 old")
        repo.server.patch("apps/v1", "Deployment", repo.namespace, "web", {"spec": {"paused": True}})
        answer = deploy.ended()

    for it in (answer, repo.preview(KUBECONFIG=user)):
        assert f"old ones of Deployment.apps/{repo.namespace}/web may still read it" in it.notes
    assert repo.config_maps() == {"settings-2456789bcd", "settings-fghkmt2456"}


def test_a_job_that_fails_prunes_nothing_and_does_not_turn_green(repo: Repo) -> None:
    repo.configure(repo.stack(prune=True, wait=True), repo.stack("later", {"dependsOn": ["app"]}))
    repo.write("later/x.yaml", documents(config_map("later")))
    repo.write("app/x.yaml", documents(config_map("old")))
    repo.put_out()
    repo.write("app/x.yaml", documents(job()))
    address, old = f"Job.batch/{repo.namespace}/migrate", f"ConfigMap/{repo.namespace}/old"

    with deploying(repo) as deploy:
        deploy.says("Job migrate: 0 of 1 pod completed")
        set_status(repo, *pods(repo, 1), {"phase": "Failed", "reason": "Evicted", "message": SECRET})
        answer = deploy.ended()

    reason = answer.row["reason"]
    assert (answer.code, answer.row["outcome"], reason["detail"]) == (1, "failed", "workload-failed")
    cause = "it failed (BackoffLimitExceeded), newest: Evicted"
    assert reason["names"] == {"object": address, "objects": address, "cause": cause, "notPruned": old}
    assert all(words in reason["text"] for words in (address, cause, f"Not pruned: {old}", "--no-wait"))
    assert repo.config_maps() == {"old"}

    assert repo.put_out("--no-wait").row["done"]["deleted"] == [old]
    previews = repo.preview().rows
    assert (previews["app"]["state"], previews["app"]["running"]) == ("in-sync", False)
    again = repo.run("deploy", "app", "later", f"--hash=later={previews['later']['hash']}", "--format=json")
    assert (again.code, [row["outcome"] for row in again.rows.values()]) == (1, ["failed", "refused"])


@pytest.mark.parametrize(("phase", "outcome"), [("Succeeded", "deployed"), ("Failed", "failed")])
def test_a_job_that_removes_itself_between_two_looks_is_known_by_its_events(
    repo: Repo, phase: str, outcome: str
) -> None:
    repo.only()
    repo.write("app/x.yaml", documents(job(ttlSecondsAfterFinished=0)))
    gate = repo.machine / "gate"
    repo.hook(f'case "$*" in *alone.yaml) while [ ! -e "{gate}" ]; do sleep 0.1; done;; esac')

    with deploying(repo, "--wait") as deploy:
        set_status(repo, *pods(repo, 1), {"phase": phase})
        until(lambda: repo.live("Job", "migrate", "batch/v1") is None)
        gate.touch()
        row = deploy.ended().row

    assert row["outcome"] == outcome
    assert outcome == "deployed" or row["reason"]["names"]["cause"] == "it failed (BackoffLimitExceeded)"


def test_a_definition_that_never_gets_served(repo: Repo, widgets: Any) -> None:
    repo.only(wait=True)
    repo.write("app/x.yaml", documents(widgets))
    repo.put_out()
    name = f"gadgets.{widgets['spec']['group']}"
    names = {"kind": "Gadget", "plural": "gadgets", "singular": "widget"}
    gadget = {"apiVersion": f"{widgets['spec']['group']}/v1", "kind": "Gadget", "metadata": {"name": "g"}}
    repo.write(
        "app/y.yaml", documents({**widgets, "metadata": {"name": name}, "spec": {**widgets["spec"], "names": names}})
    )
    try:
        repo.write("app/z.yaml", documents(gadget))
        with_an_object = repo.deploy(repo.preview().row["hash"])
        repo.remove("app/z.yaml")
        in_sync = repo.deploy(None)
    finally:
        repo.server.delete(widgets["apiVersion"], widgets["kind"], None, name)

    for answer in (with_an_object, in_sync):
        assert (answer.code, answer.row["outcome"]) == (1, "failed")
        assert answer.row["reason"]["names"]["object"] == f"CustomResourceDefinition.apiextensions.k8s.io/{name}"
        assert answer.row["reason"]["names"]["cause"].startswith("its names are already in use, so it is not served (")


def test_a_custom_resource_is_waited_for_by_its_conditions(repo: Repo, widgets: Any) -> None:
    (served,), version = widgets["spec"]["versions"], f"{widgets['spec']['group']}/v1"
    served["schema"]["openAPIV3Schema"]["properties"]["status"] = {"x-kubernetes-preserve-unknown-fields": True}
    served["subresources"] = {"status": {}}
    column = {"name": "Ready", "type": "string", "jsonPath": '.status.conditions[?(@.type=="Ready")].status'}
    served["additionalPrinterColumns"] = [column]
    repo.only(wait=True)

    def write(size: int) -> None:
        widget = {"apiVersion": version, "kind": "Widget", "metadata": {"name": "w"}, "spec": {"size": size}}
        repo.write("app/x.yaml", documents(widgets, widget, secret("s", word="SuchAGoodPassword")))

    def report(status: str, generation: int, reason: str = "Done") -> None:
        ready = {"type": "Ready", "status": status, "reason": reason, "observedGeneration": generation}
        set_status(repo, "w", {"conditions": [{**ready, "message": SECRET}]}, "Widget", version)

    write(1)
    with deploying(repo) as deploy:
        deploy.says("Widget w: no condition says that it is ready")
        report("False", 1, "SuchAGoodPassword")
        deploy.says("Widget w: Ready is False\n")
        report("True", 1)
        assert deploy.ended().row["outcome"] == "deployed"
    write(2)
    with deploying(repo) as deploy:
        deploy.says("Widget w: its controller has not seen this version yet")
        report("True", 2)
        assert deploy.ended().row["outcome"] == "deployed"


class Admits(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        body = json.dumps({**review, "response": {"uid": review.pop("request")["uid"], "allowed": True}}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_arguments: object) -> None:
        pass


class Webhook:
    """Guards the ConfigMaps of the repo's namespace. Its loopback port refuses connections until it is ``up``."""

    def __init__(self, repo: Repo) -> None:
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Admits, bind_and_activate=False)
        self._server.server_bind()
        self._thread = threading.Thread(target=self._server.serve_forever)
        self._certificate = repo.cluster.api.ca_file  # the API server's own is for 127.0.0.1 too
        url = f"https://127.0.0.1:{self._server.server_address[1]}/"
        hook = {
            "name": "guard.example.com",
            "clientConfig": {"url": url, "caBundle": base64.b64encode(self._certificate.read_bytes()).decode()},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["*"], "resources": ["configmaps"]}],
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": repo.namespace}},
            "objectSelector": {"matchLabels": {"guarded": "yes"}},
            "sideEffects": "None",
            "admissionReviewVersions": ["v1"],
        }
        self.manifest = {
            "apiVersion": "admissionregistration.k8s.io/v1",
            "kind": "ValidatingWebhookConfiguration",
            "metadata": {"name": repo.namespace},
            "webhooks": [hook],
        }

    def up(self) -> None:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self._certificate, self._certificate.with_suffix(".key"))
        self._server.socket = context.wrap_socket(self._server.socket, server_side=True)
        self._server.server_activate()
        self._thread.start()

    def close(self) -> None:
        if self._thread.is_alive():
            self._server.shutdown()
        self._server.server_close()


@pytest.fixture
def webhook(repo: Repo) -> Iterator[Webhook]:
    made = Webhook(repo)
    yield made
    repo.server.delete(made.manifest["apiVersion"], made.manifest["kind"], None, repo.namespace)
    made.close()


def guard(repo: Repo, webhook: Webhook) -> str:
    """Return a script that registers the webhook, and ends when the API server has taken that in."""
    file = repo.write("../machine/webhook.yaml", documents(webhook.manifest))
    probe = repo.write("../machine/probe.yaml", documents(config_map("probe", labels={"guarded": "yes"})))
    return (
        f'"$kubectl" apply --server-side -f "{file}" >/dev/null\n'
        f'while "$kubectl" create --dry-run=server -n {repo.namespace} -f "{probe}" >/dev/null 2>&1; do sleep 0.1; done'
    )


def test_a_webhook_of_the_set_that_is_not_up_yet_is_waited_for(repo: Repo, webhook: Webhook) -> None:
    repo.only(prune=True, wait=True)
    repo.write("app/x.yaml", documents(webhook.manifest, config_map("a", labels={"guarded": "yes"}), config_map("b")))
    # Left to itself, the API server may or may not know of the webhook by the next object.
    repo.hook(f'case "$*" in apply*manifests.yaml)\n{guard(repo, webhook)};;\nesac')

    with deploying(repo) as deploy:
        deploy.says("app: waiting for the webhook guard.example.com")
        assert repo.config_maps() == {"b"}
        webhook.up()
        answer = deploy.ended()

    assert (answer.code, answer.row["outcome"], len(answer.row["done"]["applied"])) == (0, "deployed", 3)
    assert repo.config_maps() == {"a", "b"}
    assert (deploy.log + answer.err).count("failed calling webhook") == 1


def test_a_webhook_of_another_stack_is_waited_for_in_the_preview(repo: Repo, webhook: Webhook) -> None:
    repo.only()
    repo.write("app/x.yaml", documents(config_map("a", labels={"guarded": "yes"})))
    digest = repo.preview().row["hash"]
    subprocess.run(repo.program("guard", f"kubectl=kubectl\n{guard(repo, webhook)}"), env=repo.environment, check=True)
    assert repo.deploy(digest).row["outcome"] == "failed"

    with deploying(repo, "--wait", digest=digest) as deploy:
        deploy.says("app: waiting for the webhook guard.example.com")
        webhook.up()
        assert deploy.ended().row["outcome"] == "deployed"


def test_sigterm_while_waiting(repo: Repo) -> None:
    repo.only(prune=True, wait=True)
    repo.write("app/x.yaml", documents(config_map("old")))
    repo.put_out()
    repo.write("app/x.yaml", documents(deployment()))

    with deploying(repo) as deploy:
        deploy.says("web: 0 of 1 pod ready")
        deploy.process.send_signal(signal.SIGTERM)
        answer = deploy.ended()

    web, names = f"Deployment.apps/{repo.namespace}/web", answer.row["reason"]["names"]
    assert (answer.code, answer.row["outcome"]) == (128 + signal.SIGTERM, "failed")
    assert (names["object"], names["notPruned"]) == (web, f"ConfigMap/{repo.namespace}/old")
    assert "asked to end" in answer.row["reason"]["text"]
    assert answer.row["done"] == {"applied": [web], "deleted": []}
    assert repo.config_maps() == {"old"}


def test_time_runs_out_on_many_objects_with_few_requests(repo: Repo) -> None:
    def claim(name: str) -> Any:
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
        return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": spec}

    web = deployment()
    web["spec"]["template"]["spec"]["volumes"] = [{"name": "v", "persistentVolumeClaim": {"claimName": "used"}}]
    spec = {"type": "LoadBalancer", "ports": [{"port": 80}]}
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": spec}
    idle = [deployment(f"idle{n}", replicas=0) for n in range(5)] + [deployment("held", paused=True), job(suspend=True)]
    repo.only()
    repo.write("app/x.yaml", documents(service, web, claim("used"), claim("unused"), *idle))
    repo.put_out()
    pods(repo, 1)

    answer = repo.run("deploy", "app", "--wait", "--timeout=1", "--format=json", python=HURRIED)

    reason, at = answer.row["reason"], repo.namespace
    assert (answer.code, reason["kind"], reason["detail"]) == (1, "timed-out", "not-ready")
    assert reason["text"].startswith(f"Not ready after 1 minute: Service/{at}/web: its load balancer has no address; ")
    assert reason["names"]["objects"] == f"Service/{at}/web, Deployment.apps/{at}/web, PersistentVolumeClaim/{at}/used"
    kinds = "Service.v1.,Deployment.v1.apps,PersistentVolumeClaim.v1.,Job.v1.batch"
    assert {argv[1] for argv in answer.argv("get") if "--show-managed-fields" not in argv} == {kinds, "Pod.v1."}


def test_an_account_that_may_list_nothing_waits_all_the_same(repo: Repo) -> None:
    repo.by_hand("create", "role", "r", "--verb=get,create,patch", "--resource=deployments,configmaps")
    repo.by_hand("create", "rolebinding", "r", "--role=r", "--user=ci")
    repo.hook('case "$1" in version) ;; *) set -- "$@" --as=ci;; esac')
    repo.only(wait=True)
    repo.write("app/x.yaml", documents(deployment(), *(deployment(f"idle{n}", replicas=0) for n in range(5))))
    until(lambda: repo.preview().code == 0)

    with deploying(repo) as deploy:
        deploy.says("web: 0 of 1 pod ready\n")
        set_status(repo, *pods(repo, 1), READY)
        answer = deploy.ended()

    assert answer.row["outcome"] == "deployed"
    assert "(scaled to 0)" in answer.notes
    assert "orbidden" not in deploy.log + answer.err


def test_the_server_is_away_for_a_moment_and_then_someone_deletes_the_workload(repo: Repo) -> None:
    away = repo.machine / "away"
    repo.only(wait=True)
    repo.write("app/x.yaml", documents(deployment(container={"args": [CANARY]})))
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        repo.hook(f'[ -e "{away}" ] && set -- "$@" --server=https://127.0.0.1:{closed.getsockname()[1]}')
        with deploying(repo) as deploy:
            deploy.says("web: 0 of 1 pod ready")
            away.touch()
            deploy.says("app: waiting for the cluster: ")
            repo.server.delete("apps/v1", "Deployment", repo.namespace, "web")
            away.unlink()
            answer = deploy.ended()

    assert answer.row["reason"]["names"]["cause"] == "it is not in the cluster any more"


def test_the_flags_on_a_helm_release(shop: HelmRepo) -> None:
    web, never = deployment(), job(activeDeadlineSeconds=1, ttlSecondsAfterFinished=3600)
    never["spec"]["template"]["spec"]["nodeSelector"] = {"no": "node"}
    shop.only(wait=False)
    shop.chart(web)
    (upgrade,) = shop.put_out("--wait").argv("upgrade")
    assert {"--wait", "--atomic", "--rollback-on-failure"} & set(upgrade) == {"--wait"}
    assert shop.deploy(None, "--wait").row["outcome"] == "in-sync"

    shop.only()
    shop.chart(web, never)
    (upgrade,) = shop.put_out("--no-wait").argv("upgrade")
    assert not {"--wait", "--atomic", "--rollback-on-failure"} & set(upgrade)
    answer = shop.deploy(None, "--wait")
    assert (answer.code, answer.row["state"], answer.row["outcome"]) == (1, "in-sync", "failed")
    assert answer.row["reason"]["names"]["cause"].startswith("it failed (DeadlineExceeded)")
    assert shop.deploy(None, "--no-wait").code == 0

    shop.only(wait=False)
    shop.chart(web, never, config_map("more"))
    answer = shop.deploy(shop.preview().row["hash"], "--wait")
    assert answer.row["outcome"] == "failed"
    assert answer.row["reason"]["names"]["object"].endswith("migrate")  # Helm 4 sees that itself, Helm 3 does not
