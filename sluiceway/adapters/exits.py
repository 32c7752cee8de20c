"""Reasons that follow from how a command ended. None of them reads the tool's output."""

from sluiceway.model.reasons import Reason, timed_out, too_large
from sluiceway.processes import STDOUT_LIMIT_MIB, Outcome


def succeeded(outcome: Outcome) -> bool:
    return outcome.ended == "exited" and outcome.exit_code == 0


def abnormal_end_reason(outcome: Outcome, action: str, tool: str) -> Reason | None:
    """Return why a command didn't start or was stopped, or None if it exited by itself.

    ``action`` names the command for the user, for example ``kubectl diff``.
    """
    if outcome.ended == "timed-out":
        return timed_out(outcome.limit or 0, action)
    if outcome.ended == "too-large":
        return too_large(action, STDOUT_LIMIT_MIB)
    if outcome.ended == "not-started":
        return tool_missing_reason(tool, outcome.stderr)
    if outcome.ended == "interrupted":
        message = f"{action} was ended because Sluiceway was asked to end"
        return Reason("tool-error", message, "Try again.", outcome.exit_code)
    return None


def tool_missing_reason(tool: str, runner_error: str = "") -> Reason:
    """Return the reason for a tool that can't be started.

    ``runner_error`` is safe to show, because the runner wrote it and not the tool.
    """
    cause = runner_error.removeprefix(f"{tool}: ") or "it is not on PATH, or not executable"
    return Reason(
        "tool-missing",
        f"{tool} can't be started: {cause}",
        f"Install {tool} and put it on PATH.",
        names={"tool": tool},
    )


def exit_code_reason(outcome: Outcome, action: str) -> Reason:
    """Return the fallback reason for an error that the adapter doesn't recognise."""
    code = outcome.exit_code or 0
    ending = f"by signal {-code}" if code < 0 else f"with code {code}"
    return Reason(
        "tool-error",
        f"{action} exited {ending}",
        "See its error in the job log.",
        exit_code=outcome.exit_code,
    )
