"""Describes why something failed.

A reason ends up in reports and on the dashboard, where everyone can read it. It is therefore
written in our own words, and never quotes a tool's output or a field's value.

Code decides by ``id``, ``kind``, ``detail`` and ``names``, so a reason can be reworded freely. The
same goes for a note. Their advice has to suit both a terminal and the dashboard, and only this
markup affects how they are displayed:

- Backticks mark what the user copies, which becomes a code span in Markdown. A kubectl or helm
  command in backticks gets the stack's context. On the dashboard, ``sluiceway deploy`` in backticks
  reads "a tick", and ``sluiceway drift`` reads "a scan", so use them as nouns. The flag
  ``--repair-drift`` is left out there if it is in backticks and parentheses.
- Square brackets mark a list item in a field path. Its name is masked if it is a secret.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

__all__ = ["Detail", "Kind", "Reason", "internal_error", "timed_out", "too_large", "unreadable"]

Kind = Literal[
    "tool-error",
    "timed-out",
    "unreadable-output",
    "output-too-large",
    "unknown-step",
    "tool-missing",
    "tool-too-old",
    "preparation-failed",
    "internal-error",
]

Detail = Literal[
    "conflict",
    "namespace-missing",
    "kind-unknown",
    "needs-earlier-object",
    "immutable-field",
    "denied",
    "empty-set",
    "set-changed",
    "release-pending",
    "rollback-failed",
    "random-render",
    "inventory-unreadable",
    "state-locked",
    "state-unreadable",
    "state-shared",
    "variable-missing",
    "not-initialised",
    "condition-failed",
    "import-missing",
    "protected",
    "changed-while-applying",
    "stack-missing",
    "passphrase",
    "program-error",
    "packages-missing",
    "plugin-missing",
    "lock-held",
    "create-interrupted",
    "not-ready",
    "workload-failed",
]


@dataclass(frozen=True, slots=True)
class Reason:
    """Why something failed, and what to do next. It contains names, but never a field's value."""

    kind: Kind
    what: str
    """What happened, without a final full stop."""
    next_step: str = ""
    """What the user can do about it, in full sentences."""
    exit_code: int | None = None
    detail: Detail | None = None
    names: Mapping[str, str] = field(default_factory=dict)
    """The names that the reason is about, under keys such as object, namespace, field or file."""
    id: str = ""
    """Identifies the error for code, which never reads the wording. It is not in the JSON."""

    @property
    def text(self) -> str:
        """The whole message: what happened, followed by the next step."""
        if not self.next_step:
            return f"{self.what}."
        return f"{self.what}. {self.next_step}".strip()


def timed_out(minutes: float, doing: str) -> Reason:
    """Return the reason for a command, described by ``doing``, that exceeded its time limit."""
    plural = "" if minutes == 1 else "s"
    return Reason(
        "timed-out",
        f"{doing} took longer than {minutes:g} minute{plural} and was stopped",
        "Raise previewTimeout or deployTimeout, or find out what it is waiting for.",
        names={"minutes": f"{minutes:g}"},
    )


def unreadable(place: str, expected: str) -> Reason:
    """Return the reason for output that can't be parsed. It never quotes what was found."""
    return Reason(
        "unreadable-output",
        f"The output can't be read: {place}: expected {expected}",
        "The output was not used. Run the command yourself to see it, and report the problem.",
        names={"place": place, "expected": expected},
    )


def too_large(tool: str, limit_mib: int) -> Reason:
    """Return the reason for output that exceeds the size limit. Partial output is never parsed."""
    return Reason(
        "output-too-large",
        f"{tool} printed more than {limit_mib} MiB",
        "Split the stack into smaller ones.",
        names={"tool": tool, "mebibytes": str(limit_mib)},
    )


def internal_error(error: BaseException) -> Reason:
    """Return the reason for a bug. It omits the exception's message, which may contain values."""
    return Reason(
        "internal-error",
        f"Sluiceway itself failed ({type(error).__name__})",
        "Please report it, with the command and the version.",
        names={"error": type(error).__name__},
    )
