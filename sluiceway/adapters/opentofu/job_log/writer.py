"""Writes diagnostics and progress to the job log, and filters stderr, without quoted values."""

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cached_property

from sluiceway.adapters.opentofu.diagnostics import Diagnostic
from sluiceway.job_log.gaps import LINE_CUT_NOTE, Gap
from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.model.text import make_visible

# The detail of a diagnostic with one of these summaries consists of values or provisioner output.
_SUMMARY_WITH_VALUES = re.compile(
    r"Check block assertion failed|Mismatch between input and plan variable"
    r"|Can't change variable when applying|Provider produced (?:inconsistent|invalid)"
    r"|Provider returned invalid|[\w-]+ provisioner error"
)
_EXIT_STATUS = re.compile(r"(?:exit|exited with) status [0-9]{1,3}\b")

# The text after this phrase quotes the function's results.
_INCONSISTENT_RESULT = re.compile(r"(?s)(function returned an inconsistent result).+")

# The parts of a diagnostic on stderr. A snippet is a numbered line of code, or a value below it.
_SNIPPET = re.compile(r" {0,8}(?:[0-9]+:(?: |$)|[├│])")
_HEADING = re.compile(
    r"(?:Error|Warning): (?P<function_error>Invalid function argument|Error in function call)?"
)
_LOCATION = re.compile(r"  on .{1,300} line [0-9]")
_FAILED_CALL = re.compile(r'Invalid value for "\w+" parameter|Call to function "[\w:-]+" failed')
_PANIC = re.compile(r"panic: (?!runtime error: )")


class LogWriter:
    """Writes to the job log, and masks the values of all variables, sensitive or not.

    In ``variable_values``, the value of a variable that is not sensitive is a ``MaybeSecret``.
    ``exempt`` receives the names inside which the job log must not mask such a value.
    """

    def __init__(
        self,
        write: Callable[[str], None],
        variable_values: Collection[str],
        exempt: Callable[[Iterable[str]], None] = lambda _names: None,
    ) -> None:
        self.write = write
        self._variable_values = variable_values
        self._exempt = exempt
        self._is_in_function_error = False

    def write_progress(self, address: str, status: str) -> None:
        visible_address = make_visible(address)
        self._exempt([visible_address])
        self.write(f"{visible_address}: {status}")

    def write_diagnostics(self, diagnostics: Iterable[Diagnostic]) -> None:
        """Write each distinct diagnostic once."""
        for diagnostic in dict.fromkeys(diagnostics):
            self.keep_readable([diagnostic.address, diagnostic.file])
            lines = [self._format_heading(diagnostic)]
            detail = self._masker.mask(_remove_quoted_values(diagnostic))
            lines += [f"  {line}" for line in detail.split("\n") if line.strip()]
            self.write("\n".join(lines))

    def keep_readable(self, names: Iterable[str]) -> None:
        """Exempt addresses and file names from masking, except for real secrets inside them."""
        names = set(names)
        self._masker.exempt(names)
        self._exempt(names)

    def filter_stderr(self, line: str) -> Sequence[Gap] | None:
        """Return the parts to remove from a line of stderr, or None to drop the whole line.

        This removes quoted code, the values printed with it, and the values of variables. It also
        shortens function errors, because OpenTofu evaluates functions of variables during ``init``.
        """
        if not line.strip() or _SNIPPET.match(line):
            return None

        if heading := _HEADING.match(line):
            has_secrets = any(not isinstance(value, MaybeSecret) for value in self._variable_values)
            self._is_in_function_error = has_secrets and bool(heading["function_error"])
        elif self._is_in_function_error and not _LOCATION.match(line):
            failed_call = _FAILED_CALL.match(line)
            return [Gap(failed_call.end(), len(line), LINE_CUT_NOTE)] if failed_call else None
        elif panic := _PANIC.match(line):
            return [Gap(panic.end() - 1, len(line), LINE_CUT_NOTE)]
        return self._masker.find_gaps(line)

    def _format_heading(self, diagnostic: Diagnostic) -> str:
        heading = f"{diagnostic.severity.capitalize()}: {self._masker.mask(diagnostic.summary)}"
        location = []
        if diagnostic.address:
            location.append(diagnostic.address)
        if diagnostic.file:
            location.append(f"{diagnostic.file}:{diagnostic.line}")
        return f"{heading} ({', '.join(location)})" if location else heading

    @cached_property
    def _masker(self) -> Masker:
        masker = Masker()
        masker.add(self._variable_values)
        return masker


def _remove_quoted_values(diagnostic: Diagnostic) -> str:
    """Return the detail of a diagnostic without the parts that always contain values."""
    detail = _INCONSISTENT_RESULT.sub(r"\1.", diagnostic.detail)
    if not detail or not _SUMMARY_WITH_VALUES.match(diagnostic.summary):
        return detail

    notice = "(the rest is left out: it contains values)"
    exit_status = _EXIT_STATUS.search(detail)
    return f"{exit_status[0]} {notice}" if exit_status else notice
