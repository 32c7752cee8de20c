from typing import Any

import pytest

from sluiceway.adapters.kubectl.client_side.probes import build_probe
from sluiceway.model.trees import Float
from tests.adapters.kubectl.factories import manifest


def test_probe_is_the_manifest_under_an_unused_name() -> None:
    stated = manifest(metadata={"name": "a", "uid": "u"}, spec={"n": Float("1.5"), "i": 10**18, "x": None})
    probe = build_probe(stated, 3)
    assert (probe["metadata"], probe["spec"]) == ({"name": "sluiceway-probe-3"}, {"n": 1.5, "i": 10**18, "x": None})


@pytest.mark.parametrize(
    ("kind", "version", "spec"),
    [
        ("CustomResourceDefinition", "apiextensions.k8s.io/v1", {"names": {"plural": "sluiceway-probe-0"}}),
        ("APIService", "apiregistration.k8s.io/v1", {"version": "sluiceway-probe-0"}),
    ],
)
def test_probe_name_matches_the_spec_if_the_kind_requires_it(kind: str, version: str, spec: dict[str, Any]) -> None:
    probe = build_probe(manifest(kind, "a.e.com", version=version), 0)
    assert (probe["metadata"]["name"], probe["spec"]) == ("sluiceway-probe-0.e.com", spec)


def test_probe_omits_values_that_must_be_unique() -> None:
    spec = {"type": "NodePort", "clusterIP": "10.0.0.9", "ports": [{"port": 80, "nodePort": 31000}]}
    assert build_probe(manifest("Service", spec=spec), 0)["spec"] == {"type": "NodePort", "ports": [{"port": 80}]}
    default = manifest("PriorityClass", version="scheduling.k8s.io/v1", globalDefault=True)
    assert "globalDefault" not in build_probe(default, 0)


@pytest.mark.parametrize("spec", [{"clusterIP": "None"}, {"ports": [{"port": 80, "nodePort": 31000}]}])
def test_probe_keeps_service_values_that_the_server_would_not_fill_in(spec: dict[str, Any]) -> None:
    assert build_probe(manifest("Service", spec=spec), 0)["spec"] == spec
