"""Charts that bring kinds: the row held against the cluster, and the ways out as they are printed."""

import subprocess

import pytest

from tests.adapters.helm.kinds import custom, definition
from tests.live.helm_repo import HelmRepo
from tests.live.repo import SECONDS, documents

pytestmark = pytest.mark.live

CRD = ("apiextensions.k8s.io/v1", "CustomResourceDefinition", None)
ASKS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: asks}\ndata: {%s}\n"
LOOKS = '{{ (lookup "v1" "Namespace" "" "default").kind }}'
HAS = '{{ .Capabilities.APIVersions.Has "%s/v1/Widget" }}'


def apply_first(shop: HelmRepo) -> None:
    """Run the command that a preview gives in place of a hash."""
    row = shop.preview().row
    assert not row.get("hash")
    command = row["reason"]["text"].split("Apply them first: `")[1].removesuffix("`.")
    environment = {**shop.environment, "PATH": f"{shop.helm.parent}:{shop.kubectl.parent}:/usr/bin:/bin"}
    subprocess.run(["/bin/sh", "-c", command], cwd=shop.root, env=environment, timeout=SECONDS, check=True)


def test_a_first_install_makes_what_is_missing_and_an_upgrade_nothing(shop: HelmRepo) -> None:
    group = "first.example.com"
    there = shop.server.create(definition("size", "colour", kind="Other", group=group))
    shop.configure(shop.stack())
    shop.chart(
        custom("size", group=group),
        text=ASKS % f"found: '{LOOKS}', has: '{HAS % group}'",
        values={"gadgets": False},
        dependencies=[{"name": "more", "version": "1.0.0", "condition": "gadgets"}],
    )
    shop.chart(custom(kind="Gadget", group=group), path="app/charts/more")
    shop.write("app/charts/more/crds/a.yaml", documents(definition(kind="Gadget", group=group)))
    both = definition("size", kind="Other", group=group), definition("size", group=group, scope="Cluster")
    shop.write("app/crds/a.yaml", documents(*both))

    seen = shop.preview()
    made = f"CustomResourceDefinition.apiextensions.k8s.io/widgets.{group}"
    assert seen.changes == dict.fromkeys((made, f"Widget.{group}/gear", f"ConfigMap/{shop.namespace}/asks"), "create")
    assert shop.deploy(seen.row["hash"]).code == 0
    assert shop.live("ConfigMap", "asks")["data"] == {"found": "Namespace", "has": "true"}
    assert (shop.server.get(*CRD, f"others.{group}") or {})["spec"] == there["spec"]
    shop.assert_in_sync()

    shop.edit("app/values.yaml", "false", "true")
    apply_first(shop)
    shop.served(f"{group}/v1", "Gadget")
    assert shop.preview().changes == {f"Gadget.{group}/{shop.namespace}/gear": "create"}


def test_a_render_that_could_not_be_foreseen_does_not_go_out(shop: HelmRepo) -> None:
    group = "unforeseen.example.com"
    shop.configure(shop.stack())
    shop.chart(text=ASKS % f"both: '{LOOKS}{HAS % group}'")
    shop.write("app/crds/a.yaml", documents(definition(group=group)))
    assert (shop.deploy(shop.preview().row["hash"]).row["outcome"], shop.statuses()) == ("moved", [])
    shop.put_out()
    assert shop.live("ConfigMap", "asks")["data"] == {"both": "Namespacetrue"}


def test_a_chart_may_insist_on_its_own_kind(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    fails = '{{ if not (.Capabilities.APIVersions.Has "insists.example.com/v1") }}{{ fail "no" }}{{ end }}'
    shop.chart(custom(group="insists.example.com"), text=fails)
    shop.write("app/crds/a.yaml", documents(definition(group="insists.example.com")))
    shop.put_out()
    assert shop.live("Widget", "gear", "insists.example.com/v1")


def test_two_objects_of_a_kind_without_namespaces_are_one(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    one = custom(group="twice.example.com")
    shop.chart(one, {**one, "metadata": {"name": "gear", "namespace": "other"}})
    shop.write("app/crds/a.yaml", documents(definition(group="twice.example.com", scope="Cluster")))
    assert "renders Widget.twice.example.com/gear twice" in shop.preview().row["reason"]["text"]
