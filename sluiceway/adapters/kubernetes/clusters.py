"""Which cluster a stack goes to, as far as that can be told without reading a kubeconfig."""

import hashlib

from sluiceway.adapters.base import Workplace


def cluster_of(place: Workplace, context: str | None, server: str | None = None) -> str:
    """Return what is equal for two stacks that surely go to one cluster. No ``context`` is the current one."""
    files = place.environment.get("KUBECONFIG") or f"{place.environment.get('HOME', '')}/.kube/config"
    told = [context or "", server or "", *(str(place.directory / file) for file in files.split(":") if file)]
    return hashlib.sha256(ascii(told).encode()).hexdigest()  # the file of a shard must not hold them
