"""Values that a release was given and the stack lacks. Every deploy resets the values, so the next one drops them."""

from collections.abc import Iterator
from itertools import islice, takewhile
from typing import Any

from sluiceway.adapters.helm.chart.sources import Unread, text_of
from sluiceway.adapters.helm.chart.values import documents
from sluiceway.adapters.helm.manifests import decoded_secret
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored.release import Release
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path
from sluiceway.model.trees import MISSING, at_path, leaves


def dropped_values(session: Session, start: Release, *, helm_3: bool) -> Iterator[str]:
    """Name the values of revision ``start`` that no values file of the stack sets."""
    given = [path for path in leaves(start.given) if at_path(start.given, path) != {}]
    files = list(_values_documents(session, helm_3=helm_3)) if given else []
    lost = [path for path in given if all(at_path(file, path) is MISSING for file in files)]
    if not lost:
        return
    # A chart may make the keys of a Secret of a map of values, and no row shows those.
    secret = {key for it in start.items if it.object.is_secret for key in decoded_secret(it.tree).get("data", ())}
    names = sorted_unique(write_path((top, *takewhile(lambda key: key not in secret, rest))) for top, *rest in lost)
    yield (
        f"this deploy drops values that the release was given and the stack lacks: {listed(names)}. To keep them, copy "
        f"them from `helm get values {session.target.release} {session.target.namespace_flag()} "
        f"--revision={start.revision}` into a file of options.valuesFiles"
    )


def _values_documents(session: Session, *, helm_3: bool) -> Iterator[Any]:
    for file in session.target.values_files:
        text = text_of(session.place.directory / file, session.place.root)
        if not isinstance(text, Unread):
            yield from islice(filter(None, documents(text)), 1 if helm_3 else None)
