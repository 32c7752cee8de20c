"""The account of ``examples/preview-account`` can't write, and a pull request is previewed by it on the real tools."""

import json
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests.dashboard.pull_requests.checkouts import merge_of, pushed
from tests.live.helm_repo import HelmRepo
from tests.live.repo import CANARY, ROOT, SECONDS, SECRET, config_map, deployment, documents, secret
from tests.live.test_dashboard_story import TOKEN, github

pytestmark = pytest.mark.live

ACCOUNT = (ROOT / "examples" / "preview-account" / "account.yaml").read_text(encoding="utf-8")
REFUSED = "this account previews only"
RBAC = "rbac.authorization.k8s.io"
ROLE = {
    "apiVersion": f"{RBAC}/v1",
    "kind": "Role",
    "metadata": {"name": "janitor"},
    "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["delete"]}],
}


def tried(shop: HelmRepo, account: Path, words: str, content: str | None = None) -> str:
    """Return kubectl's error where the account types this; empty where it works."""
    argv = [shop.kubectl, f"--kubeconfig={account}", f"--namespace={shop.namespace}", *words.split()]
    done = subprocess.run(
        argv, env=shop.environment, input=content, capture_output=True, text=True, timeout=SECONDS, check=False
    )
    return done.stderr if done.returncode else ""


@pytest.fixture
def account(shop: HelmRepo) -> Iterator[Path]:
    """The kubeconfig of the example's account, once its rights and its policy are in force."""
    text = ACCOUNT.replace("namespace: shop", f"namespace: {shop.namespace}")
    for tree in yaml.safe_load_all(text):
        shop.by_hand("apply", "--filename=-", content=documents(tree), namespace=tree["metadata"].get("namespace"))
    config = yaml.safe_load(Path(shop.environment["KUBECONFIG"]).read_text(encoding="utf-8"))
    token = shop.by_hand("create", "token", "preview", namespace="ci").strip()
    config["users"] = [{"name": user["name"], "user": {"token": token}} for user in config["users"]]
    file = shop.machine / "preview-kubeconfig"
    file.write_text(json.dumps(config), encoding="utf-8")
    until = time.monotonic() + SECONDS
    while REFUSED not in tried(shop, file, "create configmap too-early"):
        assert time.monotonic() < until, "the policy did not come into force"
        shop.by_hand("delete", "configmap", "too-early", "--ignore-not-found")
    shop.program("kubectl", f'exec {shop.kubectl} "$@"')
    yield file
    shop.by_hand("delete", "clusterrolebinding/preview-in-the-cluster", "rolebinding/preview")
    shop.by_hand("delete", "validatingadmissionpolicybinding,validatingadmissionpolicy", "previews-write-nothing")


def test_the_account_cannot_write(shop: HelmRepo, account: Path) -> None:
    shop.by_hand("apply", "--filename=-", content=documents(config_map("there"), deployment(replicas=0)))
    shop.by_hand("create", "service", "clusterip", "nobody", "--tcp=80")
    shop.by_hand("create", "serviceaccount", "deployer")
    changed = documents(config_map("there", data={"k": "other"}), config_map("new"), ROLE)
    apply = "apply --server-side --force-conflicts --filename=-"

    assert tried(shop, account, f"{apply} --dry-run=server", changed) == ""
    assert tried(shop, account, apply, changed).count(REFUSED) == 3
    for words in (
        "create token deployer",
        "scale deployment web --replicas=1",
        "create namespace another",
        f"label namespace {shop.namespace} a=b",
        "create clusterrolebinding mine --clusterrole=cluster-admin --serviceaccount=ci:preview",
        f"get --raw /api/v1/namespaces/{shop.namespace}/services/nobody/proxy/",
    ):
        assert REFUSED in tried(shop, account, words), words
    token = f"create --raw /api/v1/namespaces/{shop.namespace}/serviceaccounts/deployer/token?dryRun=All --filename=-"
    assert REFUSED in tried(shop, account, token, '{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest"}')
    # What the policy does not guard, the roles must not give.
    for words in (
        "delete configmap there",
        "delete validatingadmissionpolicybinding previews-write-nothing",
        "label validatingadmissionpolicy previews-write-nothing a=b",
        f"get configmaps --as=system:serviceaccount:{shop.namespace}:deployer",
        "get secrets --namespace=kube-system",
    ):
        assert "forbidden" in tried(shop, account, words), words
    assert shop.config_maps() == {"there"}


def test_a_pull_request_is_previewed_by_that_account(shop: HelmRepo, account: Path) -> None:
    def write(*net: object, level: str, word: str) -> None:
        shop.write("net/all.yaml", documents(config_map("kept"), *net))
        shop.chart(config_map("site", data={"level": CANARY + level}), secret("s", p=SECRET + word), path="site")

    def configure(*more: object, shown: str = "spec.replicas") -> None:
        net = {"path": "net", "tool": "kubectl", "options": {"namespace": shop.namespace, "prune": True}}
        shop.configure(net, shop.stack("site"), *more, dashboard={"showValues": [shown]})

    def change() -> None:
        write(deployment(replicas=2), ROLE, level="three", word="two")
        shop.write("far/all.yaml", documents(config_map("far")))
        far = {"path": "far", "tool": "kubectl", "options": {"namespace": "not-the-accounts"}}
        configure(far, shown="data.*")  # which must show nothing

    write(config_map("theirs"), config_map("ours"), deployment(replicas=0), level="one", word="one")
    configure()
    shop.environment["GITHUB_REPOSITORY"] = "octo/shop"  # the stand-in's: an inventory is one repo's
    shop.put_out_all()
    # Merged, and not deployed: a delete, and two values of the chart, one of which the pull request sets anew.
    write(config_map("ours"), deployment(replicas=0), level="two", word="two")
    on_main = (shop.root / "sluiceway.yaml").read_bytes()
    head = merge_of(shop.root, change)
    kinds = (("v1", "ConfigMap"), ("v1", "Secret"), (f"{RBAC}/v1", "Role"))
    before, rows = shop.objects(*kinds), shop.machine / "rows.json"

    with github(shop) as runner:
        state, event = runner.server.state, pushed(runner.server, head)
        state.files["sluiceway.yaml"] = on_main
        state.token(TOKEN, state.bot, {"contents": "read", "pull-requests": "write"})
        words = ("pr-preview", "--tool=kubectl", "--tool=helm", f"--rows={rows}")
        first = runner.job("pull_request", *words, payload=event, KUBECONFIG=str(account))
        assert (first.code, runner.server.exchanges) == (1, []), first.out + first.err
        second = runner.job("pull_request", "pr-comment", f"--rows={rows}", payload=event, PATH="")
        assert second.code == 0, second.err
        (comment,) = state.issues[0].comments

    own, _, anyway = comment.body.partition("Not from this pull request")
    here = shop.namespace
    assert "**`net`**: **1 delete**, 1 create, 1 update" in own, comment.body
    assert f"**Will be deleted:** `ConfigMap/{here}/ours`" in own
    assert "`~ spec.replicas`: `0 → 2`" in own
    assert ("**`site`**: 1 update" in own, "`~ data.level`" in own, f"Secret/{here}/s" in own) == (True, True, False)
    assert f"**Will be deleted:** `ConfigMap/{here}/theirs`" in anyway
    assert f"update `Secret/{here}/s`" in anyway
    assert "theirs" not in own
    assert "### Preview failed\n\n- **`far`** (new stack)" in own
    assert CANARY not in comment.body + rows.read_text(encoding="utf-8")
    assert shop.objects(*kinds) == before
