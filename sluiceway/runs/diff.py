"""Shows a tool's own diff of a stack, for ``sluiceway diff``."""

from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job


def diff_stack(job: Job, stack: Stack) -> ToolDiff | Failure:
    """Run the tool's diff within ``previewTimeout``. The runner prints its lines as they arrive.

    An exception from the adapter is returned as a failure.
    """
    if stack.destroy:
        what = "The stack has `destroy`, so a diff of its code would not be what a deploy does"
        return Failure(Reason("preparation-failed", what, "`sluiceway preview` shows what goes."))
    blocker = job.find_blocker(stack)
    if blocker is not None:
        return blocker

    try:
        settings = job.require_settings(stack)
        if isinstance(settings, Failure):
            return settings
        with job.open_scratch_workplace(stack, settings) as workplace:
            return job.adapter(stack).tool_diff(workplace)
    except Exception as error:  # noqa: BLE001 - an adapter's bug fails only this stack
        return job.report_exception(stack, error)
