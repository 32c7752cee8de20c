import json

from sluiceway.adapters.pulumi.output.state import State
from sluiceway.model.shared_objects import build_sharing_notes

ROOT = "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev"


def footprint(key):
    resources = [{"urn": ROOT}, {"urn": "urn:pulumi:dev::shop::pulumi:providers:shelf::default", "id": key}]
    return State.parse(json.dumps({"deployment": {"resources": resources}}).encode()).footprint


def test_stacks_with_the_same_name_share_objects_only_in_the_same_state():
    keys = {"a": "CANARY", "copy": "CANARY", "elsewhere": "other", "new": "", "newer": ""}
    notes = build_sharing_notes({stack: footprint(key) for stack, key in keys.items()})
    assert notes.keys() == {"a", "copy"}
    assert notes["a"] == f"shares objects with copy, so one deploy can undo another: {ROOT}"
    assert "CANARY" not in footprint("CANARY").where
