"""Reports the diagnostics of a plan or an apply in the job log, and decides which of them may quote a secret."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.sensitivity import Sensitivity, Traits
from sluiceway.adapters.opentofu.init.initialise import ReadyStack
from sluiceway.adapters.opentofu.job_log.redaction import (
    quotes_no_value,
    redacted,
    without_computed_strings,
)
from sluiceway.adapters.opentofu.job_log.secret_lookup import Hindsight
from sluiceway.adapters.opentofu.job_log.subjects import Subject, Subjects
from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic

_EVALUATION = re.compile(r"Invalid function argument|Error in function call|Duplicate object key")
_ACCESS = re.compile(
    r"(?:StatusCode: |status code: |Error |status )40[134]\b|AccessDenied|not authorized to|UnauthorizedOperation"
    r"|AuthorizationFailed|No valid credential sources|couldn't find resource|\bis forbidden: |\bUnauthorized$"
)
"""Errors about credentials, permissions and missing objects, which quote the names of things as they were given."""


def report_diagnostics(
    ready: ReadyStack, diagnostics: Sequence[Diagnostic], *, shown: bool
) -> None:
    """Log ``diagnostics``. ``shown`` says that ``show -json`` read the plan, so that its secrets are masked already.

    Commands run only after an error about the code or an object, so a plan that succeeds costs nothing more.
    """
    if not diagnostics:
        return
    commands, hindsight = ready.commands, Hindsight(ready.commands)
    has_failed = any(
        diagnostic.severity == "error"
        and (diagnostic.address or diagnostic.file)
        and not quotes_no_value(diagnostic)
        for diagnostic in diagnostics
    )
    state_secrets = hindsight.state_secrets() if has_failed else None
    ready.place.conceal(state_secrets or ())
    code = Sensitivity(
        commands.modules[0], commands.tool.suffixes, ready.place.directory / commands.data
    )
    subjects = Subjects(
        code, hindsight.sensitive_names if has_failed else lambda _kind, _type: None, diagnostics
    )
    masking = _Masking(knows_plan=shown, knows_state=state_secrets is not None)
    ready.log.keep_readable(_addresses(commands.modules))
    ready.log.tell(
        _safe(diagnostic, subjects, masking) for diagnostic in dict.fromkeys(diagnostics)
    )


def _addresses(modules: Sequence[Module]) -> Iterator[str]:
    for module in modules:
        yield from (
            ".".join(block.labels) for kind in ("resource", "data") for block in module.blocks(kind)
        )
        yield from (".".join(("module", *block.labels)) for block in module.blocks("module"))


@dataclass(frozen=True, slots=True)
class _Masking:
    """Which secrets the job log masks, besides those of variables."""

    knows_plan: bool
    knows_state: bool

    def misses(self, traits: Traits, *, is_in_plan: bool) -> bool:
        """Tell whether a value may hold a secret that is not masked. A plan lacks a provider's configuration."""
        if Traits.SECRET not in traits:
            return False
        if Traits.EPHEMERAL in traits or (Traits.APPLIED in traits and not self.knows_state):
            return True
        if is_in_plan and self.knows_plan:
            return (Traits.TRANSFORMED | Traits.APPLIED) in traits
        return Traits.TRANSFORMED in traits or (Traits.READ in traits and not self.knows_plan)


def _safe(diagnostic: Diagnostic, subjects: Subjects, masking: _Masking) -> Diagnostic:
    """Return as much of a diagnostic as the job log may have."""
    if quotes_no_value(diagnostic):
        return diagnostic
    subject = subjects.of(diagnostic)
    if _may_leak(diagnostic, subject, masking):
        return redacted(diagnostic, subject.words, subject.argument)
    if _EVALUATION.match(diagnostic.summary):
        return without_computed_strings(diagnostic, subject.words)
    return diagnostic


def _may_leak(diagnostic: Diagnostic, subject: Subject, masking: _Masking) -> bool:
    if any(masking.misses(traits, is_in_plan=False) for traits in subject.provider_traits):
        return True
    is_providers_error = diagnostic.address and diagnostic.severity == "error"
    if is_providers_error and (
        masking.knows_plan or _ACCESS.search(f"{diagnostic.summary}\n{diagnostic.detail}")
    ):
        # People debug with these, and with the errors of an apply. They stay whole if every secret involved is masked.
        return any(masking.misses(traits, is_in_plan=True) for traits in subject.traits)
    return any(Traits.SECRET in traits for traits in subject.traits)
