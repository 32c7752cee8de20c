"""Objects that a deploy must not lose: moved between stacks, in a dropped Namespace, or deleted right after it."""

import re
import shlex
from typing import Any

import pytest

from tests.live.helm_repo import HelmRepo
from tests.live.repo import Repo, config_map, documents

pytestmark = pytest.mark.live

NUMBERED = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: "run-{{ .Release.Revision }}"}
data: {k: v}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: pointer}
data: {to: "run-{{ .Release.Revision }}"}
{{- if eq .Release.Revision 1 }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: only-first}
{{- end }}
"""
DRAWN = """\
---
apiVersion: v1
kind: Secret
metadata: {name: token}
stringData: {token: "{{ randAlphaNum 20 }}"}
"""


@pytest.fixture
def mixed(shop: HelmRepo) -> HelmRepo:
    """A repo with the kubectl stack ``plain``, which prunes, and the release ``app``."""
    shop.program("kubectl", f'exec {shlex.quote(str(shop.kubectl))} "$@"')
    shop.configure(Repo.stack(shop, "plain", prune=True), shop.stack(wait=False))
    return shop


def manifests(repo: Repo, *names: str) -> None:
    repo.write("plain/all.yaml", documents(*map(config_map, names)))


def follow(repo: Repo, text: str, verbs: str = "annotate|label") -> None:
    """Run the commands of kubectl that a message gives."""
    commands = re.findall(rf"`kubectl ((?:{verbs}) [^`]*)`", text)
    assert commands, text
    for command in commands:
        repo.by_hand(*shlex.split(command))


def refusal(repo: Repo, stack: str) -> str:
    row = repo.preview(stack).row
    assert row["state"] == "preview-failed", row
    return str(row["reason"]["text"])


@pytest.mark.every_version
def test_an_object_that_moves_to_a_release_is_not_pruned(mixed: HelmRepo) -> None:
    manifests(mixed, "stays", "moves")
    mixed.chart(config_map("own"))
    mixed.put_out_all()
    uid = mixed.live("ConfigMap", "moves")["metadata"]["uid"]

    manifests(mixed, "stays")
    mixed.chart(config_map("own"), config_map("moves"))
    before = mixed.preview("plain")
    assert (before.changes, "is kept: the stack app uses it" in before.notes) == ({}, True)

    follow(mixed, refusal(mixed, "app"))
    mixed.put_out()
    mixed.configure(Repo.stack(mixed, "plain", prune=True))  # a release that is no stack owns it all the same
    manifests(mixed, "stays", "new")
    after = mixed.put_out(stack="plain")
    assert f"is kept: the Helm release {mixed.namespace}/app uses it" in after.notes
    assert mixed.live("ConfigMap", "moves")["metadata"]["uid"] == uid

    follow(mixed, after.notes)
    assert mixed.preview("plain").changes == {f"ConfigMap/{mixed.namespace}/moves": "delete"}


@pytest.mark.every_version
def test_an_object_that_leaves_a_release_is_not_deleted_by_helm(mixed: HelmRepo) -> None:
    manifests(mixed, "stays")
    mixed.chart(config_map("own"), config_map("moves"))
    mixed.put_out_all()
    address, uid = f"ConfigMap/{mixed.namespace}/moves", mixed.live("ConfigMap", "moves")["metadata"]["uid"]

    manifests(mixed, "stays", "moves")
    mixed.chart(config_map("own"))
    assert "which the stack plain has now" in refusal(mixed, "app")

    taken = mixed.put_out(stack="plain")
    assert ("from the release of the stack app" in taken.notes, "delete secret" in taken.notes) == (True, False)
    manifests(mixed, "stays")  # as if the stack were one of another repo
    assert f"is kept: the Helm release {mixed.namespace}/app uses it" in mixed.preview("plain").notes
    why = refusal(mixed, "app")
    assert "which the field manager kubectl has taken over" in why

    follow(mixed, why)
    assert mixed.put_out().changes == {address: "none"}
    assert mixed.live("ConfigMap", "moves")["metadata"]["uid"] == uid
    # Helm's annotations are still there, but the release no longer has it.
    assert mixed.put_out(stack="plain").row["done"]["deleted"] == [address]


def test_an_object_moves_between_releases(shop: HelmRepo) -> None:
    shop.configure(shop.stack(wait=False), shop.stack("other", wait=False))
    shop.chart(config_map("own"), config_map("moves"))
    shop.chart(config_map("others"), path="other")
    shop.put_out_all()
    uid = shop.live("ConfigMap", "moves")["metadata"]["uid"]

    shop.chart(config_map("own"))
    shop.chart(config_map("others"), config_map("moves"), path="other")
    why = refusal(shop, "app")
    assert "which the stack other has now" in why
    follow(shop, why)
    shop.put_out()
    follow(shop, refusal(shop, "other"))
    shop.put_out(stack="other")

    assert shop.live("ConfigMap", "moves")["metadata"]["uid"] == uid


def namespace(name: str) -> Any:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}


def test_a_dropped_namespace_is_refused_or_announced(mixed: HelmRepo) -> None:
    home, second = mixed.namespace, f"{mixed.namespace}-2"
    mixed.configure(Repo.stack(mixed, "plain", namespace=second), mixed.stack(wait=False))
    manifests(mixed, "guest")
    mixed.chart(namespace(home), namespace(second), config_map("own"), config_map("far", second))
    mixed.by_hand_helm("install", "app", "app", "--take-ownership")

    mixed.chart(namespace(home), config_map("own"), config_map("far", second))
    assert f"including ConfigMap/{second}/far" in refusal(mixed, "app")

    mixed.chart(config_map("own"))
    why = refusal(mixed, "app")
    assert "including the release app itself" in why
    follow(mixed, why)

    done = mixed.put_out()
    assert f"Namespace/{second} is deleted with everything that is in that namespace" in done.notes
    assert f"Namespace/{second} also deletes the objects of other stacks: plain" in done.notes
    assert (mixed.config_maps(), mixed.statuses()[-1]) == ({"own"}, "deployed")


@pytest.mark.parametrize("more", ["", DRAWN], ids=["fixed", "drawn"])
def test_objects_that_depend_on_the_revision_are_on_the_row(shop: HelmRepo, more: str) -> None:
    shop.configure(shop.stack(wait=False))
    shop.chart(text=NUMBERED + more)
    shop.put_out()

    def row(old: int, **others: str) -> dict[str, Any]:
        changes = {f"run-{old}": "delete", f"run-{old + 1}": "create", "pointer": ["data.to"], **others}
        drawn = {f"Secret/{shop.namespace}/token": ["data"]} if more else {}
        return {f"ConfigMap/{shop.namespace}/{name}": change for name, change in changes.items()} | drawn

    assert shop.put_out().changes == row(1, **{"only-first": "delete"})
    third = shop.put_out("--wait")
    assert (third.changes, "pointer (" in third.notes) == (row(2), False)
    assert shop.config_maps() == {"run-3", "pointer"}


def test_an_object_that_is_gone_after_its_apply_fails_the_deploy(mixed: HelmRepo) -> None:
    kubectl = f"{shlex.quote(str(mixed.kubectl))} --namespace={mixed.namespace}"
    held = config_map("held", finalizers=["example.com/slow"])
    manifests(mixed, "old")
    mixed.chart(config_map("own"), config_map("lost"))
    mixed.put_out(stack="plain")
    mixed.write("plain/all.yaml", documents(config_map("stays"), config_map("gone"), held))
    delete = f"{kubectl} delete configmap gone held --wait=false >/dev/null"
    mixed.program("kubectl", f'{kubectl.split(maxsplit=1)[0]} "$@" || exit; [ "$1" != apply ] || {delete}')

    row = mixed.deploy(mixed.preview("plain").row["hash"], stack="plain").row
    addresses = [f"ConfigMap/{mixed.namespace}/{name}" for name in ("gone", "held")]
    assert (row["outcome"], row["reason"]["names"]["objects"]) == ("failed", ", ".join(addresses))
    assert mixed.config_maps() == {"old", "stays", "held"}

    mixed.hook(f'if [ "$1" = upgrade ]; then "$helm" "$@" && {kubectl} delete configmap lost >/dev/null; exit; fi')
    row = mixed.deploy(mixed.preview("app").row["hash"]).row
    assert (row["outcome"], row["reason"]["names"]["objects"]) == ("failed", f"ConfigMap/{mixed.namespace}/lost")
    assert row["done"]["applied"] == [f"ConfigMap/{mixed.namespace}/own"]
