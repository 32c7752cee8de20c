"""An approval of a release covers what goes out: values, hooks, ``crds``, and the very object that is deleted."""

import shlex
import time
from typing import Any

import pytest

from sluiceway.model.sealing import NOT_TIED
from tests.live.helm_repo import HelmRepo, custom_kind, hook
from tests.live.repo import SECONDS, SECRET, config_map, documents, secret

pytestmark = pytest.mark.live

ONLY_IN_A_DEPLOY = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: asks}
data:
  level: {{ ternary .Values.level "none" (and .Release.IsUpgrade (.Capabilities.APIVersions.Has "v1/Pod")) }}
"""
"""A plain ``helm template`` renders ``none``, whatever the value is."""


@pytest.fixture(autouse=True)
def key(shop: HelmRepo) -> str:
    """The key of the namespace, which a controller makes."""
    shop.configure(shop.stack())
    deadline = time.monotonic() + SECONDS
    while (found := shop.live("ConfigMap", "kube-root-ca.crt")) is None:
        assert time.monotonic() < deadline
        time.sleep(0.05)
    return str(found["metadata"]["uid"])


def moves(shop: HelmRepo, approved: Any, *more: str, **environment: str) -> Any:
    """Deploy a row that still reads the same; nothing may go out."""
    answer = shop.deploy(approved["hash"], *more, **environment)
    assert (answer.code, answer.row["outcome"], answer.argv("upgrade")) == (1, "moved", [])
    assert (answer.row["changes"], answer.row.get("drift")) == (approved["changes"], approved.get("drift"))
    return answer.row


def test_a_value_moves_an_approval_and_other_words_for_it_do_not(shop: HelmRepo, key: str) -> None:
    def code(level: str = "two", password: str = "two", hooked: str = "two") -> None:  # noqa: S107 - made up
        objects = (secret("login", password=SECRET + password), hook(config_map("job", data={"k": hooked})))
        shop.chart(*objects, text=ONLY_IN_A_DEPLOY, values={"level": level})

    shop.chart(secret("login", password=SECRET))
    shop.by_hand_helm("install", "app", "app")
    code()
    seen = shop.preview()
    assert (seen.notes, key in seen.out + seen.err) == ("", False)
    for changed in ("level", "password", "hooked"):
        code(**{changed: "three"})
        assert "reason" not in moves(shop, seen.row)
    code()
    shop.edit("app/templates/all.yaml", "apiVersion: v1\nkind: Secret\n", "kind: 'Secret' # ours\r\napiVersion: v1\r\n")
    assert shop.deploy(seen.row["hash"]).row["outcome"] == "deployed"
    assert shop.live("ConfigMap", "asks")["data"] == {"level": "two"}


def test_an_approved_delete_spares_another_object_of_that_name(shop: HelmRepo) -> None:
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "a:b"}}
    shop.chart(config_map("stays"), role)
    shop.by_hand_helm("install", "app", "app")
    shop.chart(config_map("stays"))
    approved = shop.preview().row
    anew = ("replace", "--force", "-f", str(shop.write("role.yaml", documents(role))))
    shop.by_hand(*anew)
    fresh = moves(shop, approved)
    # And right after the deploy's own preview has read the uid.
    kubectl = shlex.join((str(shop.kubectl), f"--namespace={shop.namespace}", *anew))
    shop.hook(f'if [ "$2" = sluiceway-live ]; then "$helm" "$@"; {kubectl} >/dev/null; exit; fi')
    assert "were recreated since the preview" in moves(shop, fresh)["reason"]["text"]


def test_a_first_install_covers_the_crds_of_a_subchart(shop: HelmRepo) -> None:
    shop.chart(config_map("settings"))
    shop.chart(path="app/charts/kinds")
    shop.write("app/charts/kinds/crds/kind.yaml", documents(custom_kind("approvals.example.com", "Gadget")))
    approved = shop.preview().row
    shop.edit("app/charts/kinds/crds/kind.yaml", "Namespaced", "Cluster")
    moves(shop, approved)


def test_an_account_that_may_not_read_the_key_is_told_and_can_bring_its_own(shop: HelmRepo) -> None:
    shop.by_hand("create", "role", "secrets", "--verb=get,list", "--resource=secrets")
    shop.by_hand("create", "rolebinding", "secrets", "--role=secrets", "--user=robot")
    shop.environment["HELM_KUBEASUSER"] = "robot"
    shop.chart(secret("login", password=f"{SECRET}-two"))
    seen = shop.preview()
    assert (seen.notes, "forbidden" in seen.err) == (NOT_TIED, False)
    own = shop.preview(SLUICEWAY_SEAL_KEY="k" * 32)
    assert own.notes == NOT_TIED
    shop.chart(secret("login", password=f"{SECRET}-three"))
    moves(shop, own.row, SLUICEWAY_SEAL_KEY="k" * 32)


def test_helm_is_asked_for_its_version_once_for_an_environment(shop: HelmRepo) -> None:
    for name in "abc":
        shop.chart(config_map(name), path=name)
    shop.write("c.env", "HELM_BURST_LIMIT=1000\n")
    shop.configure(shop.stack("a"), shop.stack("b"), shop.stack("c", {"envFile": "c.env"}))
    seen = shop.preview("--concurrency=1")
    assert seen.argv("version").count(("version", "--short")) == 2
    assert shop.preview("b").row["hash"] == seen.rows["b"]["hash"]
