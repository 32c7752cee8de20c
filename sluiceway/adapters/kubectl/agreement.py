"""Whether kubectl finds the same objects in the set as our reader does.

What our reader misses in the manifests would be pruned, and what it sees alone would be called in sync. So where the
two readings differ there is no row.
"""

from collections import Counter
from collections.abc import Iterable, Sequence

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.plan import word_of
from sluiceway.adapters.kubectl.pruning.inventory import is_inventory
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.reasons import Reason


def in_answers(manifests: Sequence[Manifest], readings: Readings, inventory: str) -> Reason | None:
    """Hold the manifests against the objects that kubectl found live or showed in its diff: each is one of the two."""
    found = {each.address: each for each in (*readings.live, *(diff.either for diff in readings.diffs))}
    ours = {manifest.identity for manifest in manifests}
    anywhere = {(m.group, m.kind, m.name) for m in manifests}
    silent = {(m.group, m.kind, m.name) for m in manifests if m.namespace is None}
    unknown, answers = [], set()
    for live in found.values():
        name = (live.group, live.kind, live.name)
        answers |= {(*name, live.namespace), (*name, "")}
        if is_inventory(live, inventory) or (live.group, live.kind, live.namespace, live.name) in ours:
            continue
        if name not in (anywhere if live.namespace is None else silent):
            unknown.append(live.address)
        silent.discard(name)  # a manifest that writes no namespace stands for one object
    unnamed = [
        m for m in manifests if not any((m.group, m.kind, m.name, at) in answers for at in (m.namespace or "", None))
    ]
    return _reason(unknown, (f"{m.kind} {m.name} ({m.place})" for m in unnamed))


def in_the_file(session: Session, manifests: Sequence[Manifest], inventory: str) -> Reason | None:
    """Have kubectl name all that the set holds. Live objects that are listed are picked by our names, and tell none."""
    outcome = session.place.runner.run(session.commands.names())
    if not succeeded(outcome):
        return failed(outcome, "kubectl annotate --local")
    words = (word_of("", "ConfigMap", inventory), *(word_of(m.group, m.kind, m.name) for m in manifests))
    # By lines on both sides: the name of a role may hold a line break.
    ours = Counter("".join(f"{word}\n" for word in words).split("\n"))
    theirs = Counter(outcome.stdout.decode("utf-8", "surrogateescape").split("\n"))
    return _reason(filter(None, theirs - ours), ours - theirs)


def _reason(unknown: Iterable[str], unnamed: Iterable[str]) -> Reason | None:
    theirs, ours = listed(list(unknown)), listed(list(unnamed))
    if not theirs and not ours:
        return None
    objects, reader = (theirs, "kubectl") if theirs else (ours, "Sluiceway")
    return Reason(
        "unreadable-output",
        f"kubectl and Sluiceway read the manifests differently: only {reader} finds {objects} in them",
        "Nothing was changed. Save that manifest as plain YAML, in UTF-8 with LF, and please report how it stood.",
        names={"objects": objects},
    )
