"""Blocks a destroy that could harm a *living* stack, which is one without ``destroy: true``.

These checks apply to every tool. The adapter's preview lists what would be deleted, and checks that
no living stack has the same objects.
"""

from collections.abc import Iterator

from sluiceway.model.notes import RETIRED, Note
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.rows import Row
from sluiceway.model.rules import block_row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names
from sluiceway.runs.claims import NO_STORE
from sluiceway.runs.job import Job


def review_destroy(job: Job, stack: Stack, row: Row) -> Row:
    """Block the row of a destroy that could harm a living stack, or say that nothing is left."""
    if not row.has_work:
        entry = f"its entry for the target {stack.target}" if stack.target else "its entry"
        return row.with_notes(Note(f"Nothing is left of this stack, so {entry} can go.", RETIRED))

    for cause in (*_check_dependents(job, stack), *_check_stores(job, stack)):
        row = block_row(row, "destroy", f"It can't be destroyed: {cause}")
    return row


def list_dependents(job: Job, stack: Stack) -> list[Stack]:
    dependent_ids = sort_by_code_unit(job.graph.all_dependents(stack.id))
    return [job.stacks_by_id[stack_id] for stack_id in dependent_ids]


def _check_dependents(job: Job, stack: Stack) -> Iterator[str]:
    living_ids = [other.id for other in list_dependents(job, stack) if not other.destroy]
    if living_ids:
        yield (
            f"it is a dependency of {join_names(living_ids)}. Remove it from `dependsOn` and "
            "`set` there, or destroy that too."
        )


def _check_stores(job: Job, stack: Stack) -> Iterator[str]:
    own_store = job.find_store(stack)
    if own_store.identity == NO_STORE:
        return

    sharing_ids, unknown_ids = [], []
    for other in job.stacks:
        has_same_adapter = type(job.host.find_adapter(other.tool)) is own_store.adapter_type
        if other.destroy or not has_same_adapter:
            continue
        store = job.find_store(other)
        if store.identity is not None and store.identity == own_store.identity:
            sharing_ids.append(other.id)
        elif store.may_equal(own_store):
            unknown_ids.append(other.id)

    if sharing_ids:
        yield (
            f"it has the same release, state or inventory as {join_names(sharing_ids)}. If the "
            "stack was renamed, remove this entry instead."
        )
    if unknown_ids:
        yield (
            f"it may have the same release, state or inventory as {join_names(unknown_ids)}. "
            "This job can't tell: give it the env files and settings of both stacks."
        )
