"""Shows a tool's own diff of a stack, for ``sluiceway diff``."""

from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job


def diff_stack(job: Job, stack: Stack) -> ToolDiff | Failure:
    """Run the tool's diff within ``previewTimeout``. The runner prints its lines as they arrive.

    An exception from the adapter is returned as a failure.
    """
    blocker = job.find_blocker(stack)
    if blocker is not None:
        return blocker

    try:
        with job.open_scratch_workplace(stack) as workplace:
            return job.adapter(stack).tool_diff(workplace)
    except Exception as error:  # noqa: BLE001 - an adapter's bug fails only this stack
        return job.report_exception(stack, error)
