"""What only objects of custom kinds can have."""

from typing import Any

import pytest

from tests.live.repo import CANARY, Repo, documents

pytestmark = pytest.mark.live


def defined(repo: Repo, definition: dict[str, Any]) -> None:
    repo.server.create(definition)
    repo.by_hand("wait", "crd", definition["metadata"]["name"], "--for=condition=Established", "--timeout=30s")


def widget(definition: dict[str, Any], **content: Any) -> dict[str, Any]:
    version = f"{definition['spec']['group']}/v1"
    return {"apiVersion": version, "kind": "Widget", "metadata": {"name": "w"}, **content}


@pytest.mark.parametrize("subresource", [False, True], ids=["a field", "a subresource"])
def test_a_status_is_on_the_row_where_an_apply_writes_it(
    repo: Repo, widgets: dict[str, Any], *, subresource: bool
) -> None:
    (version,) = widgets["spec"]["versions"]
    version["schema"]["openAPIV3Schema"]["x-kubernetes-preserve-unknown-fields"] = True
    version["subresources"] = {"status": {}} if subresource else {}
    defined(repo, widgets)
    repo.only()
    address, api_version = f"Widget.{widgets['spec']['group']}/{repo.namespace}/w", f"{widgets['spec']['group']}/v1"

    for number, changes in enumerate(({address: "create"}, {address: ["status.phase"]}, {address: ["status.phase"]})):
        status = {"status": {"phase": f"{CANARY}-{number}"}} if number < 2 else {}
        repo.write("app/w.yaml", documents(widget(widgets, spec={"a": 1}, **status)))
        seen = repo.preview()
        assert seen.changes == ({} if subresource and number else changes)
        repo.deploy(seen.row["hash"])
        assert repo.live("Widget", "w", api_version).get("status") == (None if subresource else status.get("status"))
        assert repo.preview().row["state"] == "in-sync"
