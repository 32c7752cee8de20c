"""Writes a tool's diagnostics and stderr to the job log, without the values that they quote."""

import re
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property

from sluiceway.adapters.opentofu.diagnostics import Diagnostic
from sluiceway.job_log.masking import Concealed, Gap

_QUOTES_VALUES = re.compile(
    r"Check block assertion failed|Mismatch between input and plan variable|Can't change variable when applying"
    r"|Provider produced (?:inconsistent|invalid)|Provider returned invalid|[\w-]+ provisioner error"
)
"""The summaries whose detail is made of values, or of what a provisioner printed."""

_EXIT_STATUS = re.compile(r"(?:exit|exited with) status [0-9]{1,3}\b")

_BEFORE_VALUES = re.compile(r"(?s)(function returned an inconsistent result).+")
"""The end of what may be told of a detail."""

_EVALUATES = re.compile(r"Invalid function argument|Error in function call|Duplicate object key")
"""The summaries whose detail quotes what an expression gave. A plan that fails can't tell if that copies a secret."""

_QUOTED = re.compile(r'((?:value for|to function|exists at) "[^"\n]*+")|"(?:[^"\\]|\\.)*+"?', re.DOTALL)
"""A quoted text; in the group where it is the name of a parameter, a function or a file."""

_SNIPPET = re.compile(r" {0,8}(?:[0-9]+:(?: |$)|[├│])")


class Log:
    """Passes a tool's words on without the ``values`` of variables, which it quotes also where nobody marked them."""

    def __init__(self, relay: Callable[[str], None], values: Iterable[str]) -> None:
        self.say = relay
        self._given = values

    @cached_property
    def _values(self) -> Concealed:
        found = Concealed()
        found.add(self._given)
        return found

    def tell(self, diagnostics: Iterable[Diagnostic]) -> None:
        """Write diagnostics to the job log, equal ones once."""
        for it in dict.fromkeys(diagnostics):
            where = ", ".join(filter(None, (it.address, it.file and f"{it.file}:{it.line}")))
            lines = [f"{it.severity.capitalize()}: {self._values.clean(it.summary)}{where and f' ({where})'}"]
            detail = _BEFORE_VALUES.sub(r"\1.", it.detail)
            if _EVALUATES.match(it.summary):
                detail = _QUOTED.sub(lambda found: found[1] or '"***"', detail)
            if detail and _QUOTES_VALUES.match(it.summary):
                detail = " ".join([*_EXIT_STATUS.findall(detail)[:1], "(the rest is left out: it holds values)"])
            lines += [f"  {line}" for line in self._values.clean(detail).split("\n") if line.strip()]
            self.say("\n".join(lines))

    def sieve(self, line: str) -> Sequence[Gap] | None:
        """Tell what is left out of a line of stderr: quoted code and the values that go with it, and variables."""
        if not line.strip() or _SNIPPET.match(line):
            return None
        return self._values.gaps(line)
