from typing import Any

import pytest

from sluiceway.adapters.kubernetes.digests import build_footprint
from sluiceway.adapters.kubernetes.effects import list_object_effects
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change, Diff, Op
from sluiceway.model.hashing import diff_hash
from sluiceway.model.shared_objects import build_sharing_notes
from tests.adapters.kubectl.factories import live


def stateful_set(replicas: int, start: int = 0, **policy: str) -> LiveObject:
    spec = {
        "replicas": replicas,
        "ordinals": {"start": start},
        "persistentVolumeClaimRetentionPolicy": policy,
        "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
    }
    return live("StatefulSet", "db", version="apps/v1", spec=spec)


@pytest.mark.parametrize(
    ("op", "before", "after", "ordinals"),
    [
        ("update", stateful_set(3), stateful_set(1, whenScaled="Delete"), [1, 2]),
        ("update", stateful_set(2), stateful_set(2, start=1, whenScaled="Delete"), [0]),
        ("update", stateful_set(3, whenScaled="Delete"), stateful_set(1, whenDeleted="Delete"), []),
        ("replace", stateful_set(2, whenDeleted="Delete"), stateful_set(2), [0, 1]),
        ("delete", stateful_set(1, whenDeleted="Delete"), None, [0]),
        ("delete", stateful_set(1, whenScaled="Delete"), None, []),
    ],
)
def test_lost_claims(op: Op, before: LiveObject, after: LiveObject | None, ordinals: list[int]) -> None:
    claims = [claim for effect in list_object_effects("db", op, before, after) for claim in effect.objects]
    assert claims == [f"PersistentVolumeClaim/t/data-db-{ordinal}" for ordinal in ordinals]


def test_only_a_job_with_a_time_to_live_keeps_the_hash_by_going() -> None:
    def count_hashes(**spec: Any) -> int:
        job = live("Job", version="batch/v1", spec=spec)
        other = Change("other", "ConfigMap", "other", "create")
        create = Change("job", "Job", "job", "create")
        present = Diff("s", (other,), effects=tuple(list_object_effects("job", "none", job, job)))
        gone = Diff("s", (other, create), effects=tuple(list_object_effects("job", "create", None, job)))
        return len({diff_hash(present), diff_hash(gone)})

    assert (count_hashes(ttlSecondsAfterFinished=0), count_hashes()) == (1, 2)


def test_stacks_share_objects_by_their_context_or_their_clusters_uid() -> None:
    def share(first: tuple[str, str], second: tuple[str, str]) -> bool:
        footprints = {"a": build_footprint(*first, ["x"]), "b": build_footprint(*second, ["x"])}
        return bool(build_sharing_notes(footprints))

    assert share(("staging", "uid"), ("production", "uid"))
    assert share(("staging", "uid"), ("staging", "uid of another namespace"))
    assert not share(("staging", "uid"), ("production", "other uid"))
    assert not share(("staging", ""), ("production", ""))
