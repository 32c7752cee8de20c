"""kubectl's own diff, for a person: the same command with the job's own diff program."""

from sluiceway.adapters.kubectl.cluster.client import Session, with_set
from sluiceway.adapters.kubectl.cluster.live_objects import read_live_outcome
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.parts import in_parts
from sluiceway.adapters.kubectl.pruning.inventory import is_inventory
from sluiceway.adapters.kubectl.refusals import of_diff
from sluiceway.adapters.kubectl.saved_set import SavedSet, save_set
from sluiceway.adapters.kubectl.stages.needs import expecting
from sluiceway.adapters.kubectl.stages.split import Split, split_set
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.results import Failure, ToolDiff


def tool_diff(session: Session) -> ToolDiff | Failure:
    """Show the diff of the set; an exit code of 1 with something printed is differences, as for every diff."""
    saved = save_set(session)
    if isinstance(saved, Failure):
        return saved
    try:
        return _shown(session, saved)
    finally:
        session.commands.remove_files()


def _shown(session: Session, saved: SavedSet) -> ToolDiff | Failure:
    manifests = saved.rendered.manifests
    if not manifests and saved.stock is None:
        return ToolDiff(differs=False)
    result = _of_set(expecting(session, manifests), manifests)
    split = split_set(session, manifests, result) if isinstance(result, Failure) else None
    if not isinstance(split, Split):
        return split or result
    names = listed([at for at, diff in split.unchecked.items() if not is_inventory(diff.either, saved.inventory)])
    if names:
        session.place.warn(f"left out, because the cluster can't check it before a part of the set is there: {names}")
    return _of_set(split.session, split.checked)


def _of_set(session: Session, manifests: tuple[Manifest, ...]) -> ToolDiff | Failure:
    concealed = _conceal_live_secrets(session, manifests)
    if isinstance(concealed, Failure):
        return concealed
    result = _diffed(session, manifests)
    conflict = isinstance(result, Failure) and result.reason.detail == "conflict"
    return _diffed(session.forcing(), manifests) if conflict else result


def _diffed(session: Session, manifests: tuple[Manifest, ...]) -> ToolDiff | Failure:
    with in_parts(session.commands):
        outcome = session.place.runner.run(session.commands.diff_for_a_person())
    differs = outcome.exit_code == 1 and bool(outcome.stdout)
    if outcome.ended == "exited" and (outcome.exit_code == 0 or differs):
        return ToolDiff(differs=differs)
    return Failure(of_diff(session, with_set(failed(outcome, "kubectl diff"), manifests), manifests))


def _conceal_live_secrets(session: Session, manifests: tuple[Manifest, ...]) -> Failure | None:
    """Learn what the live Secrets of the set hold before a diff is shown that could print an old value of one."""
    if not any(manifest.is_secret for manifest in manifests):
        return None
    objects = read_live_outcome(session.place.runner.run(session.commands.live_set()), manifests)
    if isinstance(objects, Failure):
        return objects
    session.conceal_live(objects)
    return None
