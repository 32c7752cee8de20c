"""What hooks delete and what a chart draws: the row, held against the cluster after the deploy."""

import re
import shlex

import pytest

from tests.live.helm_repo import HelmRepo, hook
from tests.live.repo import config_map, documents

pytestmark = pytest.mark.live

EACH = "pre-install,pre-upgrade"
POD = {"spec": {"restartPolicy": "Never", "containers": [{"name": "m", "image": "migrate:1"}]}}
JOB = {
    "apiVersion": "batch/v1",
    "kind": "Job",
    "metadata": {"name": "migrate"},
    "spec": {"completions": 0, "template": POD},
}
DRAWING = """\
apiVersion: v1
kind: Secret
metadata: {name: login, annotations: {at: "{{ now | unixEpoch }}"}}
stringData: {url: "{{ randAlphaNum 16 }}@{{ .Values.host }}"}
"""


def follow(shop: HelmRepo, text: str) -> None:
    (command,) = re.findall(r"`kubectl ([^`]*)`", text)
    shop.by_hand(*shlex.split(command))


def test_hook_replaces_only_objects_of_the_release_also_in_a_repair(shop: HelmRepo) -> None:
    replaced = {f"ConfigMap/{shop.namespace}/settings": "replace"}
    shop.configure(shop.stack())
    shop.chart(config_map("one"), hook(config_map("settings"), EACH))
    shop.by_hand("create", "configmap", "settings")

    follow(shop, shop.preview().row["reason"]["text"])
    assert shop.put_out().changes.items() > replaced.items()

    first = shop.live("ConfigMap", "settings")["metadata"]["uid"]
    shop.by_hand("delete", "configmap", "one")
    assert shop.preview().row["state"] == "in-sync"
    repair = shop.put_out("--repair-drift")
    assert (repair.row["state"], repair.changes) == ("drift", replaced)
    assert shop.live("ConfigMap", "settings")["metadata"]["uid"] != first


def test_a_job_that_is_left_over_is_never_said_to_be_applied(shop: HelmRepo) -> None:
    applied = f"Job.batch/{shop.namespace}/migrate"
    shop.configure(shop.stack())
    shop.chart(hook(JOB, EACH, delete="hook-failed"))
    assert applied in shop.put_out().row["done"]["applied"]
    shop.write("app/templates/more.yaml", documents(config_map("one")))

    if shop.major == 3:
        follow(shop, shop.preview().row["reason"]["text"])

    done = shop.put_out()
    ran = shop.major == 3
    assert (applied in done.row["done"]["applied"], "also runs: Job migrate" in done.notes) == (ran, ran)


@pytest.mark.parametrize(("ending", "shown"), [("randAlpha 8 | lower", "*"), (".Release.Revision", "2")])
def test_a_hook_with_a_new_name_each_time(shop: HelmRepo, ending: str, shown: str) -> None:
    shop.configure(shop.stack())
    shop.chart(text=documents(hook(JOB, EACH)).replace("name: migrate", f"name: migrate-{{{{ {ending} }}}}"))
    shop.put_out()
    shop.write("app/templates/more.yaml", documents(config_map("one")))

    made = (f"ConfigMap/{shop.namespace}/one", f"Job.batch/{shop.namespace}/migrate-{shown}")
    assert shop.put_out().changes == dict.fromkeys(made, "create")
    assert len(shop.server.names("batch/v1", "Job", shop.namespace)) == 2
    shop.assert_in_sync()


def test_random_value_deploys_and_its_neighbours_are_covered(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    shop.chart(text=DRAWING, values={"host": "db-one"})
    approved = shop.preview().row["hash"]

    shop.edit("app/values.yaml", "db-one", "db-two")
    assert shop.deploy(approved).row["outcome"] == "moved"
    shop.edit("app/values.yaml", "db-two", "db-one")
    assert shop.deploy(approved).row["outcome"] == "deployed"

    again = shop.drift()
    assert (again.drift, "REGENERATED" in again.notes) == ({}, True)
