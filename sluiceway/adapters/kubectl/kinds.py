"""Objects that kubectl does not find, because their version or their whole kind is no longer served (decision 0120).

kubectl remembers for six hours what a cluster serves. At a version that is only remembered it finds nothing, and
``--ignore-not-found`` hides that it had looked in the wrong place. So before something counts as gone, the cluster
itself is asked whether it serves that version.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.json_output import read_kinds, read_objects, read_versions
from sluiceway.adapters.kubectl.commands import NOT_SERVED
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.pruning import rules
from sluiceway.adapters.kubectl.pruning.inventory import Listed
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import is_built_in
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

_STABLE = re.compile(r"(?:.*/)?v\d+")


@dataclass(frozen=True, slots=True)
class Live:
    """The candidates that the cluster still holds, and notes about those whose kind is gone."""

    live: tuple[Candidate, ...] = ()
    notes: tuple[str, ...] = ()


def look_again_for(session: Session, missing: Iterable[Listed]) -> Live | Failure:
    """Read what kubectl did not find at a version that the cluster does not serve; the others are gone."""
    missing = [item for item in missing if not _lasts(item)]
    kinds: dict[str, frozenset[str]] = {}
    for version in dict.fromkeys(item.api_version for item in missing):
        answer = _served(session, version)
        if isinstance(answer, Reason):
            return Failure(answer)
        kinds[version] = read_kinds(answer)
    unserved = [item for item in missing if item.kind not in kinds[item.api_version]]
    return read_alone(session, unserved)


def _lasts(item: Listed) -> bool:
    """Tell whether a version is always served: Kubernetes takes none of its own away that is stable."""
    return is_built_in(item.group) and _STABLE.fullmatch(item.api_version) is not None


def read_alone(session: Session, group: list[Listed]) -> Live | Failure:
    """Read each candidate by its kind and group: another version of it may be served, or the kind may be gone.

    kubectl takes ``Widget.example.com`` for a resource, a version and a group first, finds no such thing, and asks the
    cluster anew for all that it serves.
    """
    result = Live()
    answering: set[str] = set()
    for item in group:
        outcome = session.place.runner.run(session.commands.live_candidate(item.resource, item.name, item.namespace))
        if not succeeded(outcome):
            if not _kind_is_gone(outcome.stderr, item):
                return Failure(failed(outcome, "kubectl get"))
            unavailable = None if item.group in answering else _unavailable(session, item.group)
            if unavailable is not None:
                return Failure(unavailable)
            answering.add(item.group)
            result = replace(result, notes=(*result.notes, f"{item.shown} is gone with its kind"))
            continue
        objects = read_objects(outcome.stdout, "a live object of the inventory")
        if isinstance(objects, Reason):
            return Failure(objects)
        result = replace(result, live=(*result.live, *rules.matched([item], objects)))
    return result


def _kind_is_gone(stderr: str, item: Listed) -> bool:
    return f'the server doesn\'t have a resource type "{item.kind}"' in stderr


def _unavailable(session: Session, group: str) -> Reason | None:
    """Return why a kind may be there all the same; None where every version of its group can be asked for its kinds.

    Another server may serve a group. While it does not answer, kubectl says that there is no such kind.
    """
    versions = _served(session, group) if group else b""
    if isinstance(versions, Reason):
        return versions
    answers = (_served(session, version) for version in read_versions(versions))
    return next((answer for answer in answers if isinstance(answer, Reason)), None)


def _served(session: Session, part: str) -> bytes | Reason:
    """Return what the API serves of a part of it, nothing where there is no such part."""
    outcome = session.place.runner.run(session.commands.served(part))
    if succeeded(outcome):
        return outcome.stdout
    return b"" if NOT_SERVED in outcome.stderr else failed(outcome, f"kubectl get --raw=/apis/{part}")
