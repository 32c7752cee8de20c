"""Works out what the cluster does because of a deploy, from an object alone and with no listing."""

from collections.abc import Iterator

from sluiceway.adapters.kubernetes.collateral import is_definition, name_lost_claims
from sluiceway.adapters.kubernetes.objects import TASK_KINDS, LiveObject
from sluiceway.model.changes import Op
from sluiceway.model.effects import UNLESS_PRESENT, Effect


def list_object_effects(
    address: str, op: Op, live: LiveObject | None, new: LiveObject | None
) -> Iterator[Effect]:
    """Yield the effects of deploying one object. ``op`` is ``none`` if it stays as it is.

    ``live`` is None if the object is missing, and ``new`` is None if the deploy deletes it.
    """
    if new and new.deletes_itself:
        yield Effect("run", address, new.kind, event=UNLESS_PRESENT)
    elif new and op != "none" and (new.group, new.kind) in TASK_KINDS:
        yield Effect("run", address, new.kind)

    if live is None or op == "none":
        return
    is_deleted = op in ("delete", "replace")
    if is_deleted and (live.is_namespace or is_definition(live)):
        yield Effect("delete-contents", address, live.kind)
    if claims := name_lost_claims(live, None if is_deleted else new):
        yield Effect("delete-claims", address, live.kind, objects=claims)
