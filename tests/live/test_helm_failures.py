"""Releases that a deploy left half-way: never in sync, and the command that the text names gets out of them."""

import os
import signal
from pathlib import Path
from typing import Any

import pytest

from tests.live.helm_repo import HelmRepo, stuck
from tests.live.repo import CANARY, HURRIED, MODULE, SECRET, Answer, config_map, deployment, running, secret
from tests.live.test_ending import until

pytestmark = pytest.mark.live


def arrange(shop: HelmRepo, *, installed: bool = True) -> str:
    """Have a release, if ``installed``, and a chart that is never ready; return the hash of its preview."""
    shop.configure(shop.stack())
    first = [config_map("c"), secret("s", p=f"{SECRET}-1")]
    if installed:
        shop.chart(*first)
        shop.put_out()
    shop.chart(config_map("c", data={"k": f"{CANARY}-2"}), secret("s", p=f"{SECRET}-2"), stuck())
    return str(shop.preview().row["hash"])


def mended(shop: HelmRepo) -> None:
    """Have a chart that becomes ready, with another change than the one that was cut off."""
    shop.chart(config_map("c", data={"k": f"{CANARY}-3"}), secret("s", p=f"{SECRET}-3"), deployment())


def waiting(shop: HelmRepo) -> bool:
    """Tell whether helm has made the objects of an upgrade, and waits for them."""
    return shop.statuses()[-1:] in (["pending-upgrade"], ["pending-install"]) and bool(
        shop.live("Deployment", "web", "apps/v1")
    )


def process_of(sessions: Path, verb: str) -> int:
    """Return the process that ran a verb of helm last."""
    return [int(line.split()[0]) for line in sessions.read_text().splitlines() if line.endswith(f" {verb}")][-1]


def ends(
    shop: HelmRepo, digest: str, *more: str, kill: bool = False, number: int = 0, hurried: bool = False
) -> tuple[Answer, Path]:
    """Deploy what is never ready, and while helm waits kill it, or send ``number`` to the product."""
    sessions = shop.note_sessions()
    python = HURRIED if hurried else MODULE
    with shop.start("deploy", "app", f"--hash={digest}", "--format=json", *more, python=python) as process:
        until(lambda: waiting(shop))
        if kill:
            os.kill(process_of(sessions, "upgrade"), signal.SIGKILL)
        elif number:
            process.send_signal(number)
        answer = shop.ended(process)
    assert answer.row["outcome"] == "failed"
    assert running(sessions) == []
    return answer, sessions


def gets_out(shop: HelmRepo, text: str, command: str) -> None:
    """Follow the command that ``text`` names, and deploy: it is in sync then."""
    assert shop.follow(text) == command
    mended(shop)
    shop.put_out()
    shop.assert_in_sync()
    assert shop.statuses()[-1] == "deployed"
    assert shop.live("ConfigMap", "c")["data"] == {"k": f"{CANARY}-3"}


def test_an_upgrade_that_was_killed_is_pending_and_named(shop: HelmRepo) -> None:
    digest = arrange(shop)
    killed, _ = ends(shop, digest, kill=True)
    assert killed.code == 1
    space = shop.namespace
    assert f"created by this deploy, and not removed: Deployment.apps/{space}/web" in killed.notes
    assert f"changed, and not restored: ConfigMap/{space}/c, Secret/{space}/s" in killed.notes
    assert shop.statuses() == ["deployed", "pending-upgrade"]

    reason = shop.preview().row["reason"]
    assert (reason["detail"], reason["names"]) == ("release-pending", {"release": "app", "namespace": space})
    assert f"A rollback to revision 1 could delete Deployment.apps/{space}/web" in reason["text"]
    gets_out(shop, reason["text"], f"helm rollback app 2 --namespace={space}")


def test_an_install_that_was_killed_is_pending_and_named(shop: HelmRepo) -> None:
    digest = arrange(shop, installed=False)
    killed, _ = ends(shop, digest, kill=True)
    assert killed.code == 1
    assert shop.statuses() == ["pending-install"]
    gets_out(shop, shop.preview().row["reason"]["text"], f"helm rollback app 1 --namespace={shop.namespace}")


def went_back(shop: HelmRepo, answer: Answer) -> None:
    """Check that helm, asked in time, went back by itself: that is said, and the next deploy goes well."""
    assert "helm reports that it rolled the release back" in answer.notes
    assert shop.statuses() == ["superseded", "failed", "deployed"]
    assert shop.live("ConfigMap", "c")["data"] == {"k": f"{CANARY}-1"}
    assert shop.live("Deployment", "web", "apps/v1") is None
    seen = shop.look()
    assert seen.changes == {
        f"ConfigMap/{shop.namespace}/c": ["data.k"],
        f"Deployment.apps/{shop.namespace}/web": "create",
        f"Secret/{shop.namespace}/s": ["data"],
    }
    assert not seen.row.get("drift")


def test_a_deploy_that_is_ended_goes_back(shop: HelmRepo) -> None:
    digest = arrange(shop)

    ended, _ = ends(shop, digest, number=signal.SIGTERM)

    assert (ended.code, ended.row["outcome"]) == (128 + signal.SIGTERM, "failed")
    went_back(shop, ended)
    mended(shop)
    shop.put_out()


def test_a_deploy_over_its_limit_goes_back(shop: HelmRepo) -> None:
    digest = arrange(shop)

    over, _ = ends(shop, digest, "--timeout=1.5", hurried=True)  # helm keeps real time, so the limit ends first

    reason = over.row["reason"]
    assert (over.code, reason["kind"], reason["names"]["minutes"]) == (1, "timed-out", "1.5")
    went_back(shop, over)


def test_a_release_that_failed_is_not_in_sync(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    space = shop.namespace
    shop.chart(config_map("c"), deployment(), secret("s", p=f"{SECRET}-1"))
    shop.put_out()
    moved: Any = deployment()
    labels = {"app": "web", "tier": "front"}
    moved["spec"]["selector"]["matchLabels"] = moved["spec"]["template"]["metadata"]["labels"] = labels
    shop.chart(config_map("c", data={"k": f"{CANARY}-2"}), moved, secret("s", p=f"{SECRET}-2"))

    # A deploy of ours rolls back, so that nothing but the change itself is left to do.
    refused = shop.put_out_fails()
    assert refused.row["reason"]["detail"] == "immutable-field"
    assert refused.row["reason"]["names"]["object"] == "web"
    assert "rolled" in refused.row["reason"]["text"]
    assert shop.live("ConfigMap", "c")["data"] == {"k": f"{CANARY}-1"}
    changes = {
        f"ConfigMap/{space}/c": ["data.k"],
        f"Deployment.apps/{space}/web": ["spec.selector.matchLabels.tier", "spec.template.metadata.labels.tier"],
        f"Secret/{space}/s": ["data"],
    }
    assert shop.preview().changes == changes

    # One by hand leaves a failed release, which holds the new manifest.
    shop.by_hand_helm("upgrade", "app", "./app", fails=True)
    assert shop.statuses()[-1] == "failed"
    seen = shop.preview()
    assert seen.changes == {**changes, f"Release/{space}/app": ["status"]}
    assert "is failed since revision" in seen.notes
    shop.chart(config_map("c"), deployment(), secret("s", p=f"{SECRET}-1"))
    back = shop.preview()
    assert back.changes == {f"Release/{space}/app": ["status"]}
    shop.put_out()
    shop.assert_in_sync()
    assert shop.live("ConfigMap", "c")["data"] == {"k": f"{CANARY}-1"}


def test_a_release_that_was_uninstalled_is_made_anew(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    shop.chart(config_map("c"))
    shop.put_out()
    shop.by_hand_helm("uninstall", "app", "--keep-history")

    seen = shop.look()

    assert (seen.changes, seen.row.get("drift", [])) == ({f"ConfigMap/{shop.namespace}/c": "create"}, [])
    assert "uninstalled since revision 1: a deploy installs it again" in seen.notes
    shop.put_out()
    assert shop.config_maps() == {"c"}
    assert shop.preview().row["state"] == "in-sync"


def test_a_first_deploy_that_is_refused_leaves_nothing(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    shop.by_hand("create", "quota", "cap", "--hard=count/services=0")
    ports = [{"name": "http", "port": 80}]
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"ports": ports}}
    shop.chart(config_map("c"), secret("s", p=f"{SECRET}-1"), service)

    failed = shop.put_out_fails()

    assert "uninstalled" in failed.row["reason"]["text"] + failed.notes
    assert shop.config_maps() == set()
    assert shop.statuses() == []
    assert set(shop.preview().changes.values()) == {"create"}
