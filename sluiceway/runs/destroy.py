"""The runtime's part of ``destroy: true``: when a destroy is refused, and when it is complete.

The adapter previews what goes, and checks that no living stack has the same objects.
"""

from collections.abc import Iterator
from dataclasses import replace

from sluiceway.model.notes import RETIRED, Note
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.rows import Row
from sluiceway.model.rules import block_row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names
from sluiceway.runs.job import Job


def review_destroy(job: Job, stack: Stack, row: Row) -> Row:
    """Block the row of a destroy that could harm a living stack, or say that nothing is left."""
    if not row.has_work:
        entry = f"its entry for the target {stack.target}" if stack.target else "its entry"
        note = Note(f"Nothing is left of this stack, so {entry} can go.", RETIRED)
        return replace(row, notes=(*row.notes, note))

    for cause in (*_find_living_dependents(job, stack), *_find_shared_stores(job, stack)):
        row = block_row(row, "destroy", f"It can't be destroyed: {cause}")
    return row


def list_dependents(job: Job, stack: Stack) -> list[Stack]:
    dependent_ids = sort_by_code_unit(job.graph.all_dependents(stack.id))
    return [job.stacks_by_id[stack_id] for stack_id in dependent_ids]


def _find_living_dependents(job: Job, stack: Stack) -> Iterator[str]:
    living_ids = [other.id for other in list_dependents(job, stack) if not other.destroy]
    if living_ids:
        yield (
            f"it is a dependency of {join_names(living_ids)}. Remove it from `dependsOn` and "
            "`set` there, or destroy that too."
        )


def _find_shared_stores(job: Job, stack: Stack) -> Iterator[str]:
    own_store = job.find_store(stack)
    if own_store.identity == "":
        return

    sharing_ids, unknown_ids = [], []
    for other in job.stacks:
        if other.destroy or type(job.host.find_adapter(other.tool)) is not own_store.adapter_type:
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
