"""Completes the values that ``--values`` shows, and lists the inputs in which secrets may hide.

An update gets its sides where it is computed. They are trimmed only here, after ``changes.py`` has
merged and subtracted the changes of the different comparisons.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from sluiceway.adapters.helm.chart.values import VALUES_FILE, read_documents
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import drop_nulls
from sluiceway.adapters.helm.manifests import RANDOM_VALUE, ChartManifest, decode_secret
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import DEPLOYED, RELEASE_TYPE
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.sides import created_sides
from sluiceway.model.changes import Change
from sluiceway.model.paths import ancestors, write_path
from sluiceway.model.sides import UNKNOWN, FieldSides, Sensitive


def complete_sides(
    client: HelmClient, readings: ReleaseReadings, changes: Iterable[Change], *, drift: bool = False
) -> tuple[Change, ...]:
    """Give every change its final sides, if the run wants values."""
    if not client.workplace.wants_values:
        return tuple(changes)

    # A plain object comes last, so that it hides a hook of the same name.
    rendered = sorted(readings.rendered, key=lambda manifest: not manifest.is_hook)
    manifests = {manifest.address: manifest for manifest in (*readings.crds.manifests, *rendered)}
    new_addresses = {diff.address for diff in readings.diffs if diff.op == "create"}
    has_random_values = bool(readings.random_values.paths)

    completed = []
    for change in changes:
        is_created = (
            change.op == ("delete" if drift else "create")
            or (change.op == "replace" and change.address in new_addresses)
        ) and change.address in manifests
        if is_created:
            sides = created_sides(LiveObject(drop_nulls(manifests[change.address].tree)))
        elif change.type == RELEASE_TYPE and readings.last and change.address not in manifests:
            sides = (FieldSides(("status",), readings.last.state, DEPLOYED),)
        else:
            sides = _select_shown_sides(change)
        sides = tuple(_normalise_side(side, has_random_values=has_random_values) for side in sides)
        completed.append(replace(change, sides=sides))
    return tuple(completed)


def list_inputs(client: HelmClient, readings: ReleaseReadings) -> tuple[Any, ...]:
    """Return ``Preview.inputs``: every document of values, and the data of every Secret."""
    workplace = client.workplace
    if not workplace.wants_values:
        return ()

    files = [workplace.root / path / VALUES_FILE for path in client.charts]
    plain_names = set(client.target.values_files) - client.private_values.decrypted.keys()
    files += [workplace.directory / name for name in sorted(plain_names)]

    documents = [document for file in files for document in read_documents(file, workplace.root)]
    documents += [document for file in client.private_values.files for document in file.marked]
    secrets = filter(None, map(_read_secret_data, (*readings.rendered, *readings.stored)))
    return (
        *(document for document in documents if isinstance(document, dict)),
        *(_normalise(Sensitive(data), has_random_values=True) for data in secrets),
    )


def _read_secret_data(manifest: ChartManifest) -> Any:
    return decode_secret(manifest.tree).get("data") if manifest.object.is_secret else None


def _select_shown_sides(change: Change) -> tuple[FieldSides, ...]:
    """Drop the sides of the edits that were subtracted. A side may be the parent of an edit."""
    if not change.edits:
        return change.sides or ()
    paths = {path for edit in change.edits for path in ancestors(edit.path)}
    return tuple(side for side in change.sides or () if write_path(side.path) in paths)


def _normalise_side(side: FieldSides, *, has_random_values: bool) -> FieldSides:
    return replace(
        side,
        before=_normalise(side.before, has_random_values=has_random_values),
        after=_normalise(side.after, has_random_values=has_random_values),
    )


def _normalise(node: Any, *, has_random_values: bool) -> Any:
    """Replace what only this adapter understands: decoded Secret data, and random values."""

    def visit(child: Any) -> Any:
        if isinstance(child, dict):
            return {key: visit(value) for key, value in child.items()}
        if isinstance(child, list):
            return [visit(item) for item in child]
        if isinstance(child, Sensitive):
            return Sensitive(visit(child.value))
        if isinstance(child, bytes):
            child = child.decode("utf-8", "surrogateescape")
        return UNKNOWN if has_random_values and child == RANDOM_VALUE else child

    return visit(node)
