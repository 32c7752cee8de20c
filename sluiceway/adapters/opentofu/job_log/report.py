"""Logs the diagnostics of a plan or an apply, and redacts those that may quote a secret."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.sensitivity import Sensitivity, Traits
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.diagnostics import Diagnostic
from sluiceway.adapters.opentofu.job_log.redaction import (
    mask_computed_strings,
    never_quotes_values,
    redact,
)
from sluiceway.adapters.opentofu.job_log.secret_lookup import SecretLookup
from sluiceway.adapters.opentofu.job_log.subjects import Subject, SubjectFinder
from sluiceway.adapters.opentofu.job_log.writer import LogWriter

_EVALUATION_ERROR = re.compile(
    r"Invalid function argument|Error in function call|Duplicate object key"
)

# Errors about credentials, permissions and missing objects. They quote names unchanged.
_ACCESS_ERROR = re.compile(
    r"(?:StatusCode: |status code: |Error |status )40[134]\b|AccessDenied|not authorized to"
    r"|UnauthorizedOperation|AuthorizationFailed|No valid credential sources"
    r"|couldn't find resource|\bis forbidden: |\bUnauthorized$"
)


def report_diagnostics(
    commands: Commands, log: LogWriter, diagnostics: Sequence[Diagnostic], *, plan_is_masked: bool
) -> None:
    """Log ``diagnostics``. ``plan_is_masked`` means that the plan's secrets are already masked."""
    if not diagnostics:
        return

    # Lookups run commands, so they are reserved for errors that could quote a value.
    lookup = SecretLookup(commands)
    needs_lookup = any(_is_error_about_values(diagnostic) for diagnostic in diagnostics)
    state_secrets = lookup.read_state_secrets() if needs_lookup else None
    get_sensitive_names = lookup.get_sensitive_names if needs_lookup else lambda _kind, _type: None
    commands.workplace.conceal(state_secrets or ())

    data_directory = commands.workplace.directory / commands.data_directory
    sensitivity = Sensitivity(commands.root_module, commands.tool.suffixes, data_directory)
    subjects = SubjectFinder(sensitivity, get_sensitive_names, diagnostics)
    masking = _Masking(covers_plan=plan_is_masked, covers_state=state_secrets is not None)

    log.keep_readable(_list_addresses(commands.modules))
    log.write_diagnostics(
        _make_safe(diagnostic, subjects, masking) for diagnostic in dict.fromkeys(diagnostics)
    )


def _is_error_about_values(diagnostic: Diagnostic) -> bool:
    has_location = bool(diagnostic.address or diagnostic.file)
    return diagnostic.severity == "error" and has_location and not never_quotes_values(diagnostic)


def _list_addresses(modules: Sequence[Module]) -> Iterator[str]:
    for module in modules:
        for block in (*module.blocks("resource"), *module.blocks("data")):
            yield ".".join(block.labels)
        for block in module.blocks("module"):
            yield ".".join(("module", *block.labels))


@dataclass(frozen=True, slots=True)
class _Masking:
    """Which secrets the job log masks. It always masks those of variables."""

    covers_plan: bool
    covers_state: bool

    def may_miss(self, traits: Traits, *, appears_in_plan: bool) -> bool:
        """Check whether a value with ``traits`` may contain a secret that isn't masked."""
        if Traits.SECRET not in traits:
            return False
        if Traits.EPHEMERAL in traits:
            return True
        if Traits.APPLIED in traits and not self.covers_state:
            return True
        if appears_in_plan and self.covers_plan:
            # The plan has the final value, unless that is computed from a result of the apply.
            return Traits.TRANSFORMED in traits and Traits.APPLIED in traits
        return Traits.TRANSFORMED in traits or (Traits.READ in traits and not self.covers_plan)


def _make_safe(diagnostic: Diagnostic, subjects: SubjectFinder, masking: _Masking) -> Diagnostic:
    """Return as much of a diagnostic as may be logged."""
    if never_quotes_values(diagnostic):
        return diagnostic

    subject = subjects.find(diagnostic)
    if _may_leak(diagnostic, subject, masking):
        return redact(diagnostic, subject.code_words, subject.argument)
    if _EVALUATION_ERROR.match(diagnostic.summary):
        return mask_computed_strings(diagnostic, subject.code_words)
    return diagnostic


def _may_leak(diagnostic: Diagnostic, subject: Subject, masking: _Masking) -> bool:
    # A plan doesn't contain the values of a provider's configuration.
    if any(masking.may_miss(traits, appears_in_plan=False) for traits in subject.provider_traits):
        return True

    # Users need access errors and the errors of an apply for debugging. These stay complete if
    # every secret involved is masked. Any other diagnostic is redacted if a secret is involved.
    is_provider_error = bool(diagnostic.address) and diagnostic.severity == "error"
    if is_provider_error and (masking.covers_plan or _ACCESS_ERROR.search(diagnostic.text)):
        return any(masking.may_miss(traits, appears_in_plan=True) for traits in subject.traits)
    return any(Traits.SECRET in traits for traits in subject.traits)
