"""Replaces the reasons of failures with fixed sentences if ``dashboard.redact`` is set."""

import re
from dataclasses import dataclass, replace

from sluiceway.dashboard.body.formatting import BodySettings, translate_commands, truncate
from sluiceway.dashboard.body.rows import FailedDeploy
from sluiceway.model.reasons import Kind, Reason

_REDACTED_REASONS: dict[Kind, str] = {
    "tool-error": "The tool ended with an error",
    "timed-out": "The time limit ran out",
    "unreadable-output": "The tool's output can't be read",
    "output-too-large": "The tool printed too much",
    "unknown-step": "The tool printed a step that is not known",
    "tool-missing": "The tool is missing",
    "tool-too-old": "The tool is too old",
    "preparation-failed": "The preparation failed",
    "internal-error": "Sluiceway itself failed",
}
"""These sentences are stored in markers and recognised later, so they must not change."""
_REDACTED_REASON = re.compile(
    rf"(?:{'|'.join(map(re.escape, _REDACTED_REASONS.values()))})"
    # The optional detail and exit code, as in " (conflict, exit code 1)".
    r"(?: \([a-z-]*(?:, )?(?:exit code -?\d+)?\))?\."
)


@dataclass(frozen=True, slots=True)
class PublicReason(Reason):
    """A reason that names nothing but stacks, so that even a redacted dashboard shows it."""


def describe_failure(reason: Reason, settings: BodySettings) -> str:
    """Return a reason as one short sentence. It has no names if the dashboard is redacted."""
    sentence = redact_reason(reason, settings)
    return truncate(translate_commands(sentence, settings))


def redact_reason(reason: Reason, settings: BodySettings) -> str:
    """Return the text of a reason, or a fixed sentence for its kind on a redacted dashboard."""
    if not settings.redact or isinstance(reason, PublicReason):
        return reason.text

    details: list[str] = []
    if reason.detail:
        details.append(reason.detail)
    if reason.exit_code is not None:
        details.append(f"exit code {reason.exit_code}")
    sentence = _REDACTED_REASONS[reason.kind]
    return f"{sentence} ({', '.join(details)})." if details else f"{sentence}."


def redact_failure(failed: FailedDeploy | None, settings: BodySettings) -> FailedDeploy | None:
    """Redact a reason that was carried over from before ``redact`` was turned on."""
    if failed and settings.redact and not _REDACTED_REASON.fullmatch(failed.reason):
        return replace(failed, reason="The log of the run says why.")
    return failed
