"""Whether the namespace of a release is there. Many accounts may not get namespaces, but what is in theirs."""

from collections.abc import Iterator

from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.digests import KEY_OBJECT


def namespace_ref(target: Target) -> Named:
    """Return the name of the namespace."""
    return Named("v1", "Namespace", "", target.namespace)


def key_ref(target: Target) -> Named:
    """Return the name of an object that the cluster puts into every namespace."""
    return Named("v1", "ConfigMap", target.namespace, KEY_OBJECT)


def has_namespace(target: Target, live: Live) -> bool:
    """Tell whether the namespace was found, or anything in it."""
    found = (it for it in live.objects.values() if it)
    return bool(live.get(namespace_ref(target))) or any(it.namespace == target.namespace for it in found)


def missing_namespace(session: Session, live: Live) -> Iterator[str]:
    """Say that a first deploy lacks its namespace. That fails no preview: an earlier stack may make it."""
    target = session.target
    if target.create_namespace or not live.knows(key_ref(target)) or has_namespace(target, live):
        return
    asked = lookup.read(session, [namespace_ref(target)])
    if isinstance(asked, Live) and not has_namespace(target, asked):
        yield (
            f"the namespace {target.namespace} {'seems not to be' if asked.denied else 'is not'} there: the deploy "
            "fails, unless an earlier stack makes it or this one has createNamespace: true"
        )
