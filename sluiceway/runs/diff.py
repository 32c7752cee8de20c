"""Shows a tool's own diff."""

from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job


def diff_stack(job: Job, stack: Stack) -> ToolDiff | Failure:
    """Let the adapter of ``stack`` show its tool's diff, within ``previewTimeout``; the runner passes it on, live.

    Never raises for what an adapter does: an exception becomes a failure.
    """
    if (failure := job.find_blocker(stack)) is not None:
        return failure
    try:
        with (
            job.host.open_private_directory() as private,
            job.open_workplace(stack, stack.preview_timeout, private) as place,
        ):
            return job.adapter(stack).tool_diff(place)
    except Exception as error:  # noqa: BLE001 - a bug in an adapter is this stack's failure
        return job.report_exception(stack, error)
