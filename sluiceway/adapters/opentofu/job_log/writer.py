"""Writes a tool's diagnostics, progress and stderr to the job log, without the values that they quote."""

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cached_property

from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic
from sluiceway.job_log.gaps import LINE_CUT_NOTE, Gap
from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.model.text import make_visible

_QUOTES_VALUES = re.compile(
    r"Check block assertion failed|Mismatch between input and plan variable|Can't change variable when applying"
    r"|Provider produced (?:inconsistent|invalid)|Provider returned invalid|[\w-]+ provisioner error"
)
"""The summaries whose detail is made of values, or of what a provisioner printed."""

_EXIT_STATUS = re.compile(r"(?:exit|exited with) status [0-9]{1,3}\b")

_BEFORE_VALUES = re.compile(r"(?s)(function returned an inconsistent result).+")
"""The end of what may be logged of a detail."""

_SNIPPET = re.compile(r" {0,8}(?:[0-9]+:(?: |$)|[├│])")
_HEADING = re.compile(
    r"(?:Error|Warning): (?P<evaluation>Invalid function argument|Error in function call)?"
)
_PLACE = re.compile(r"  on .{1,300} line [0-9]")
_FUNCTION = re.compile(r'Invalid value for "\w+" parameter|Call to function "[\w:-]+" failed')
_PANIC = re.compile(r"panic: (?!runtime error: )")


class Log:
    """Passes a tool's words on without the ``values`` of variables, which it quotes also where nobody marked them.

    The value of a variable that is not sensitive is a :class:`MaybeSecret`. ``exempt`` takes the names within which
    the job log does not mask those.
    """

    def __init__(
        self,
        relay: Callable[[str], None],
        values: Collection[str],
        exempt: Callable[[Iterable[str]], None] = lambda _names: None,
    ) -> None:
        self.say = relay
        self._given, self._exempt = values, exempt
        self._in_function_error = False

    @cached_property
    def _values(self) -> Masker:
        values = Masker()
        values.add(self._given)
        return values

    def keep_readable(self, names: Iterable[str]) -> None:
        """Keep addresses and file names whole, as a row prints them. A real secret is masked there too."""
        names = set(names)
        self._values.exempt(names)
        self._exempt(names)

    def progress(self, address: str, words: str) -> None:
        """Log what is happening to an object."""
        self._exempt([make_visible(address)])
        self.say(f"{make_visible(address)}: {words}")

    def tell(self, diagnostics: Iterable[Diagnostic]) -> None:
        """Write diagnostics to the job log, equal ones once."""
        for diagnostic in dict.fromkeys(diagnostics):
            self.keep_readable([diagnostic.address, diagnostic.file])
            place = ", ".join(
                filter(
                    None,
                    (
                        diagnostic.address,
                        diagnostic.file and f"{diagnostic.file}:{diagnostic.line}",
                    ),
                )
            )
            heading = f"{diagnostic.severity.capitalize()}: {self._values.mask(diagnostic.summary)}"
            detail = _BEFORE_VALUES.sub(r"\1.", diagnostic.detail)
            if detail and _QUOTES_VALUES.match(diagnostic.summary):
                detail = " ".join(
                    [*_EXIT_STATUS.findall(detail)[:1], "(the rest is left out: it holds values)"]
                )
            lines = [f"  {line}" for line in self._values.mask(detail).split("\n") if line.strip()]
            self.say("\n".join([f"{heading} ({place})" if place else heading, *lines]))

    def sieve(self, line: str) -> Sequence[Gap] | None:
        """Tell what is left out of a line of stderr: quoted code and the values that go with it, and variables.

        OpenTofu evaluates functions of variables in ``init`` too, and reports their errors as plain text.
        """
        if not line.strip() or _SNIPPET.match(line):
            return None
        if heading := _HEADING.match(line):
            has_secrets = not all(isinstance(value, MaybeSecret) for value in self._given)
            self._in_function_error = has_secrets and bool(heading["evaluation"])
        elif self._in_function_error and not _PLACE.match(line):
            function = _FUNCTION.match(line)
            return [Gap(function.end(), len(line), LINE_CUT_NOTE)] if function else None
        elif panic := _PANIC.match(line):
            return [Gap(panic.end() - 1, len(line), LINE_CUT_NOTE)]
        return self._values.find_gaps(line)
