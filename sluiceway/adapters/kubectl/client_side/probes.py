"""Asking the API server for the defaults of manifests, by a dry run of copies under other names (decision 0071)."""

import json
import re
from typing import Any

from sluiceway.adapters.kubectl.client_side.migration import Migration
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_stream
from sluiceway.adapters.kubectl.commands import PROBE
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping
from sluiceway.model.trees import convert_floats

MOST_PROBES = 20
"""How many dry runs a preview takes at most to learn defaults, where some objects are refused."""

_NAME = "sluiceway-probe-"
_NUMBERED = re.compile(rf"{_NAME}(\d{{1,9}})")


def ask_defaults(kubectl: Kubectl, migrations: list[Migration]) -> dict[str, LiveObject]:
    """Return, by address, what the API server makes of the manifests alone; what it refuses is left out.

    kubectl prints nothing at all when one object is refused (a quota is full, say). The others are asked again then,
    or each half where the error names none.
    """
    answers: dict[str, LiveObject] = {}
    waiting = [migrations] if migrations else []
    for _ in range(MOST_PROBES):
        if not waiting:
            break
        group = waiting.pop(0)
        found, refused = _asked(kubectl, [item.manifest for item in group])
        answers |= {
            item.live.address: found[number] for number, item in enumerate(group) if number in found
        }
        if not found and len(group) > 1:
            others, half = (
                [item for number, item in enumerate(group) if number not in refused],
                len(group) // 2,
            )
            waiting += filter(
                None, [others] if len(others) < len(group) else [group[:half], group[half:]]
            )
    return answers


def are_valid_alone(kubectl: Kubectl, manifests: list[Manifest]) -> bool:
    """Tell whether the API server would take the manifests as new objects."""
    return len(_asked(kubectl, manifests)[0]) == len(manifests)


def _asked(kubectl: Kubectl, manifests: list[Manifest]) -> tuple[dict[int, LiveObject], set[int]]:
    """Return the answers by the numbers of their probes, and the numbers that an error names."""
    documents = (
        json.dumps(probe_of(manifest, number)) + "\n" for number, manifest in enumerate(manifests)
    )
    kubectl.commands.write(PROBE, "---\n".join(documents).encode())
    outcome = kubectl.run(kubectl.commands.probe_defaults())
    kubectl.commands.remove(PROBE)
    found = {
        int(name[1]): live
        for live in read_stream(outcome.stdout)
        if (name := _NUMBERED.match(live.name))
    }
    errors = (line for line in outcome.stderr.splitlines() if not line.startswith("Warning:"))
    return found, {int(number) for line in errors for number in _NUMBERED.findall(line)}


def probe_of(manifest: Manifest, number: int) -> Any:
    """Return a manifest under a name that it can have and that is not there, without what only one object can have."""
    name, group = f"{_NAME}{number}", manifest.name.partition(".")[2]
    tree, spec = dict(manifest.tree), as_mapping(manifest.tree.get("spec"))
    match manifest.group, manifest.kind:
        case "apiextensions.k8s.io", "CustomResourceDefinition":
            tree["spec"] = {**spec, "names": {**as_mapping(spec.get("names")), "plural": name}}
            name = f"{name}.{group}"
        case "apiregistration.k8s.io", "APIService":
            tree["spec"] = {**spec, "version": name}
            name = f"{name}.{group}"
        case "scheduling.k8s.io", "PriorityClass":
            tree = _without(tree, "globalDefault")
        case "", "Service":
            tree["spec"] = _unallocated(spec)
    metadata = _without(as_mapping(tree.get("metadata")), "uid", "resourceVersion")
    return convert_floats({**tree, "metadata": {**metadata, "name": name}})


def _unallocated(spec: Tree) -> Tree:
    """Leave out the addresses and ports that the live Service has taken, where a new one is given its own."""
    if "None" not in (spec.get("clusterIP"), *as_list(spec.get("clusterIPs"))):
        spec = _without(spec, "clusterIP", "clusterIPs")
    if spec.get("type") in ("NodePort", "LoadBalancer"):
        spec = {
            **spec,
            "ports": [
                _without(as_mapping(port), "nodePort") for port in as_list(spec.get("ports"))
            ],
        }
    if (spec.get("type"), spec.get("externalTrafficPolicy")) == ("LoadBalancer", "Local"):
        spec = _without(spec, "healthCheckNodePort")
    return spec


def _without(tree: Tree, *keys: str) -> dict[str, Any]:
    return {key: node for key, node in tree.items() if key not in keys}
