"""Choosing the stacks to propose: every environment, but only one of several ways to deploy the same objects."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from pathlib import PurePosixPath

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.kubectl.proposals.object_sets import WORKLOADS, Form, Identity, ObjectSet
from sluiceway.adapters.kubectl.proposals.readme import Instructions
from sluiceway.adapters.kubernetes.objects import is_built_in
from sluiceway.adapters.layout import guess_environment

_OPTIONS = {"prune": True, "forceConflicts": True}
_USUAL_NAMES = frozenset({"default", "install"})


def choose(sets: list[ObjectSet], told: Instructions) -> list[Proposal]:
    """Return a proposal for each set, by path. Of sets that are mostly the same objects all but one are left out."""
    left_out = {
        one.path: one.left_out or "no objects that can be read"
        for one in sets
        if one.left_out or not (one.objects or one.remote)
    }
    chosen = _Chosen()
    sharing: dict[str, str] = {}
    for one in sorted(
        (one for one in sets if one.path not in left_out), key=lambda one: _rank(one, told.paths)
    ):
        if other := _published_default(one, told) or chosen.alternative_to(one):
            left_out[one.path] = f"alternatives to {other}"
        else:
            sharing[one.path] = chosen.add(one)
    proposals = [
        _proposal(one, sharing[path], chosen.providers(one)) for path, one in chosen.sets.items()
    ]
    proposals += [Proposal(path, {}, left_out=why) for path, why in left_out.items()]
    return sorted(proposals, key=lambda proposal: proposal.path)


def _published_default(one: ObjectSet, told: Instructions) -> str:
    """Return the ``default`` beside an overlay, if others install that: a product's overlays are no environments."""
    path = PurePosixPath(one.path)
    default = str(path.parent / "default")
    is_variant = (
        path.parent.name == "overlays" and one.path != default and not guess_environment(path.name)
    )
    return default if is_variant and default in told.published else ""


def _rank(one: ObjectSet, documented: tuple[str, ...]) -> tuple[int | str, ...]:
    """Return what puts the likelier of two alternatives first."""
    path = PurePosixPath(one.path)
    name = path.stem if one.form is Form.FILE else path.name
    mention = (*documented, one.path).index(one.path)
    meant = (not one.workloads, mention, not one.environment, name not in _USUAL_NAMES)
    return *meant, one.remote, len(one.needs), one.form, len(path.parts), -len(one.workloads), name


class _Chosen:
    """The sets that are taken so far, and the first that holds each object."""

    def __init__(self) -> None:
        self.sets: dict[str, ObjectSet] = {}
        self._holders: dict[Identity, str] = {}
        self._bringing = defaultdict[str, list[ObjectSet]](list)

    def add(self, one: ObjectSet) -> str:
        """Take a set, and return the path of an earlier one that holds an object of it too, if any."""
        holders = [self._holders.setdefault(_placed(held), one.path) for held in one.objects]
        self.sets[one.path] = one
        for thing in one.brings:
            self._bringing[thing].append(one)
        return next((path for path in holders if path != one.path), "")

    def alternative_to(self, one: ObjectSet) -> str:
        """Return the chief holder, where others hold half of its workloads or objects. Other environments are none."""
        for objects in (one.workloads, [held for held in one.objects if held.kind != "Namespace"]):
            holders = filter(None, (self._holders.get(_placed(held)) for held in objects))
            rivals = Counter(
                path for path in holders if one.environment in {"", self.sets[path].environment}
            )
            # one of two may be a common name, such as redis
            enough = max(len(objects) / 2, min(len(objects), 2))
            if rivals and rivals.total() >= enough:
                return rivals.most_common(1)[0][0]
        return ""

    def providers(self, one: ObjectSet) -> dict[str, str]:
        """Return the path of a set for each need that one meets. One that waits itself is none: so no circle."""
        return {
            need: other.path
            for need in one.needs
            for other in reversed(self._bringing[need])
            if other.environment in {"", one.environment}
            and not any(self._bringing[own] for own in other.needs)
        }


def _placed(held: Identity) -> Identity:
    return held._replace(namespace=held.namespace or "default")


def _proposal(one: ObjectSet, sharing: str, providers: dict[str, str]) -> Proposal:
    return Proposal(
        one.path,
        {"recursive": True, **_OPTIONS} if one.form is Form.TREE else _OPTIONS,
        "\n".join([*one.doubts, *_doubts(sharing, one.needs - providers.keys())]),
        depends_on=tuple(sorted(set(providers.values()))),
        explained=tuple(_explained(one)),
        applications=frozenset(
            held.name for held in one.objects if held.kind in {*WORKLOADS, "ServiceAccount"}
        ),
    )


def _doubts(sharing: str, unmet: set[str]) -> Iterator[str]:
    if sharing:
        yield f"shares objects with {sharing}: on one cluster, keep one of the two"
    if unmet:
        yield f"needs {', '.join(sorted(unmet))} in the cluster"


def _explained(one: ObjectSet) -> Iterator[str]:
    yield "prune: an object that you take out of the files shows as a delete, and the deploy deletes it."
    yield "forceConflicts: a deploy puts back what was changed by hand, as `kubectl apply` does; the row says by whom."
    if one.form is Form.TREE:
        yield "recursive: the subdirectories belong to the stack too."
    if one.environment:
        yield "context: add it to a kubectl stack that belongs on another cluster than your current one."
    if any(
        is_built_in(held.group) and held.namespaced and not held.namespace for held in one.objects
    ):
        yield "namespace: add it where you run `kubectl apply -n`; else objects that name none go into your context's."
