"""Finds out which defaults the API server would give a manifest.

A *probe* is a copy of a manifest under a name that no object has. A dry run of it returns the
manifest with the server's defaults, and with nothing from the live object.
"""

import json
import re
from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.private_files import PROBE_FILE
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping
from sluiceway.model.trees import convert_floats
from sluiceway.processes import Outcome

_MAX_DRY_RUNS = 20

_NAME_PREFIX = "sluiceway-probe-"
_PROBE_NAME = re.compile(_NAME_PREFIX + r"(\d{1,9})")


class _ProbeResults(NamedTuple):
    """The result of one dry run. Probes are identified by their index in it."""

    objects: dict[int, LiveObject]
    refused: set[int]


def probe_defaults(kubectl: Kubectl, manifests: Mapping[str, Manifest]) -> dict[str, LiveObject]:
    """Return each manifest with its defaults, by address. A refused probe is left out.

    kubectl prints nothing if one probe is refused, for example by a quota. The others are then sent
    again. If the error names no probe, each half is sent separately.
    """
    probes: dict[str, LiveObject] = {}
    batches = deque([list(manifests)] if manifests else [])
    for _ in range(_MAX_DRY_RUNS):
        if not batches:
            break
        batch = batches.popleft()
        objects, refused = _dry_run(kubectl, [manifests[address] for address in batch])
        probes |= {
            address: objects[index] for index, address in enumerate(batch) if index in objects
        }
        if objects or len(batch) == 1:
            continue

        others = [address for index, address in enumerate(batch) if index not in refused]
        if len(others) == len(batch):
            middle = len(batch) // 2
            batches += [batch[:middle], batch[middle:]]
        elif others:
            batches.append(others)
    return probes


def require_probe(kubectl: Kubectl, manifest: Manifest) -> LiveObject:
    """Return the probe of a manifest, or raise why the cluster would not create the object."""
    outcome = _run_probes(kubectl, [manifest], quiet=False)
    if probes := parse_object_stream(outcome.stdout):
        return probes[0]

    stderr = outcome.stderr.replace(f"{_NAME_PREFIX}0", manifest.name)
    action = "kubectl apply --dry-run=server"
    reason = explain_failure(replace(outcome, stderr=stderr), action)
    raise StepFailed(locate_error(reason, [manifest], action))


def are_valid_as_new_objects(kubectl: Kubectl, manifests: Sequence[Manifest]) -> bool:
    return len(_dry_run(kubectl, manifests).objects) == len(manifests)


def build_probe(manifest: Manifest, index: int) -> Any:
    """Rename a manifest, and remove the values that only one object in a cluster can have."""
    name = f"{_NAME_PREFIX}{index}"
    tree = dict(manifest.tree)
    spec = as_mapping(tree.get("spec"))
    _, _, group = manifest.name.partition(".")

    # The names of CRDs and APIServices must agree with their specs.
    match manifest.group, manifest.kind:
        case "apiextensions.k8s.io", "CustomResourceDefinition":
            tree["spec"] = {**spec, "names": {**as_mapping(spec.get("names")), "plural": name}}
            name = f"{name}.{group}"
        case "apiregistration.k8s.io", "APIService":
            tree["spec"] = {**spec, "version": name}
            name = f"{name}.{group}"
        case "scheduling.k8s.io", "PriorityClass":
            tree = _without_keys(tree, "globalDefault")
        case "", "Service":
            tree["spec"] = _without_allocations(spec)

    tree["metadata"] = {**_without_keys(manifest.metadata, "uid", "resourceVersion"), "name": name}
    return convert_floats(tree)


def _run_probes(kubectl: Kubectl, manifests: Sequence[Manifest], *, quiet: bool) -> Outcome:
    probes = [build_probe(manifest, index) for index, manifest in enumerate(manifests)]
    content = "---\n".join(json.dumps(probe) + "\n" for probe in probes)
    kubectl.files.write(PROBE_FILE, content.encode())
    outcome = kubectl.run(replace(kubectl.commands.dry_run_probes(), tried=quiet))
    kubectl.files.remove(PROBE_FILE)
    return outcome


def _dry_run(kubectl: Kubectl, manifests: Sequence[Manifest]) -> _ProbeResults:
    outcome = _run_probes(kubectl, manifests, quiet=True)
    results = _ProbeResults({}, set())
    for live in parse_object_stream(outcome.stdout):
        if match := _PROBE_NAME.match(live.name):
            results.objects[int(match[1])] = live
    for line in outcome.stderr.splitlines():
        if not line.startswith("Warning:"):
            results.refused.update(map(int, _PROBE_NAME.findall(line)))
    return results


def _without_allocations(spec: Tree) -> Tree:
    """Remove the addresses and ports that the live Service occupies, if a new one gets its own."""
    is_headless = "None" in (spec.get("clusterIP"), *as_list(spec.get("clusterIPs")))
    if not is_headless:
        spec = _without_keys(spec, "clusterIP", "clusterIPs")
    if spec.get("type") in ("NodePort", "LoadBalancer"):
        ports = [_without_keys(as_mapping(port), "nodePort") for port in as_list(spec.get("ports"))]
        spec = {**spec, "ports": ports}
    if spec.get("type") == "LoadBalancer" and spec.get("externalTrafficPolicy") == "Local":
        spec = _without_keys(spec, "healthCheckNodePort")
    return spec


def _without_keys(tree: Tree, *keys: str) -> dict[str, Any]:
    return {key: node for key, node in tree.items() if key not in keys}
