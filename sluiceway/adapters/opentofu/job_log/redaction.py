"""Reduces a diagnostic that may quote a secret to the parts that can't be one.

Nothing here looks for the secret, which may have any form. Only fixed phrases and names from the code are kept.
"""

import re
from collections.abc import Container
from dataclasses import replace

from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic

LEFT_OUT = "(the rest is left out: it may quote a sensitive value)"

_QUOTES_NO_VALUE = re.compile(
    r"Reference to undeclared |Unsupported (?:argument|block type)$|Missing required argument$|Invalid reference$"
    r"|Call to unknown function$|(?:Not enough|Too many) function arguments$|Output refers to sensitive values$"
    r"|(?:Resource i|I)nstance cannot be destroyed$|Missing resource instance key$|Conflicting configuration arguments$"
    r"|Invalid (?:resource type|data source)$|(?:Argument|Attribute|Block) (?:is d|D)eprecated$"
    r"|Deprecated (?:attribute|Resource)$|Error message refers to (?:sensitive|ephemeral) values$"
    r"|Cannot import non-existent remote object$|No value for required variable$"
    r"|Invalid use of (?:an )?ephemeral value$|Ephemeral value (?:not allowed|used in non-ephemeral context)$"
)
"""The summaries whose detail is made of fixed text, the code and the provider's schema."""

_QUOTES_IN_QUOTATION_MARKS = re.compile(
    r"Unsupported attribute$|Invalid (?:index|operand|for_each argument|count argument|dynamic for_each value)$"
    r"|Incorrect (?:attribute value|condition|value) type$|Inconsistent conditional result types$|Duplicate object key$"
    r"|Invalid value for input variable$|Invalid template interpolation value$|Attempt to \w+ .{0,30}null value$"
    r"|Iteration over (?:null|non-iterable) value$|Invalid for_each set argument$"
)
"""The summaries of the language's type errors. They name keys of a value, and always in quotation marks."""

_QUOTED = re.compile(r'"((?:[^"\\]|\\.)*+)"?', re.DOTALL)
_NAMED = re.compile(r"(?:value for|to function|exists at) $")
_FUNCTION = re.compile(
    r'Invalid value for "\w{1,60}" parameter|Call to function "[\w:-]{1,100}" failed'
)

_CAUSES = re.compile(
    r"""operation\ error\ [A-Z][A-Za-z0-9 ]{1,40}:\ [A-Z][A-Za-z0-9]{1,60}(?=,)
      | (?:StatusCode:\ |status\ code:\ |googleapi:\ Error\ |unexpected\ status\ )[1-5][0-9]{2}\b
      | api\ error\ [A-Z][A-Za-z.]{1,60}(?=:)
      | (?<=,\ )[A-Z][A-Za-z]{1,60}(?:Exception|Fault|NotFound)(?=:)
      | not\ authorized\ to\ perform:\ [a-z0-9-]{1,40}:[A-Z][A-Za-z0-9]{1,60}
      | \b(?i:no\ valid\ credential\ sources\ found|(?:access|permission)\ denied|unauthorized|forbidden
          |no\ such\ (?:file\ or\ directory|host)|no\ file\ exists|not\ found|couldn't\ find\ resource|does\ not\ exist
          |already\ exists|connection\ refused|i/o\ timeout|deadline\ exceeded|unknown\ authority
          |invalid\ CIDR\ address)\b""",
    re.VERBOSE,
)
"""What says why a call failed, and has no room for a value."""

_COMMON_WORDS = frozenset(
    """
    a account an and apply argument arn at attribute bad base64 be block can't cannot certificate change client
    combination configuration configure connect contain contains could create creating credentials data decode delete
    deleting details directory duration empty ephemeral error execution expected expression external failed file find
    for format from function get in input invalid is item json key length list load local match missing must no not
    number of on one open output parse pem permission policy private program provider public put read reading regular
    request required resource results retrieving set source string such the time to type unable unexpected unsupported
    update updating url uuid valid value values was while with write yaml
    """.split()  # noqa: SIM905
)
"""The words that a provider's summary may keep, besides those of the code."""


def quotes_no_value(diagnostic: Diagnostic) -> bool:
    """Tell whether a diagnostic is of a kind that never holds a value, such as a misspelled name."""
    return bool(_QUOTES_NO_VALUE.match(diagnostic.summary))


def redacted(diagnostic: Diagnostic, code_words: Container[str], argument: str) -> Diagnostic:
    """Return the diagnostic without anything that could be a value. ``code_words`` are the names in its code."""
    summary, detail = diagnostic.summary, diagnostic.detail
    if _QUOTES_IN_QUOTATION_MARKS.match(summary) and not diagnostic.address:
        return replace(
            diagnostic, detail=_QUOTED.sub(lambda quoted: _kept(quoted, code_words), detail)
        )
    # Only a provider's diagnostic has an address, or lacks a place or a detail. The tool's own summaries are fixed.
    if diagnostic.address or not (diagnostic.file and detail):
        summary = _leading_words(summary, code_words)
    function = _FUNCTION.match(detail)
    facts = [function[0] if function else "", argument and f'in the argument "{argument}"']
    if diagnostic.function and f'function "{diagnostic.function}"' not in facts[0]:
        facts.append(f"in {diagnostic.function}()")
    facts += _CAUSES.findall(f"{diagnostic.summary}\n{detail}")
    kept = ", ".join(dict.fromkeys(filter(None, facts)))
    return replace(diagnostic, summary=summary, detail=f"{kept} {LEFT_OUT}".lstrip())


def without_computed_strings(diagnostic: Diagnostic, code_words: Container[str]) -> Diagnostic:
    """Return a function's error without the quoted strings that the code does not spell out, such as a file's text."""

    def kept(quoted: re.Match[str]) -> str:
        is_name = _NAMED.search(quoted.string[max(0, quoted.start() - 12) : quoted.start()])
        return quoted[0] if is_name else _kept(quoted, code_words)

    return replace(diagnostic, detail=_QUOTED.sub(kept, diagnostic.detail))


def _kept(quoted: re.Match[str], code_words: Container[str]) -> str:
    return quoted[0] if quoted[1] in code_words else '"***"'


def _leading_words(summary: str, code_words: Container[str]) -> str:
    """Return a provider's summary up to its first punctuation mark or unusual word, where a value could start."""
    kept: list[str] = []
    for word in summary.split():
        bare = word.rstrip(":,.")
        if bare.lower() not in _COMMON_WORDS and bare.strip('"') not in code_words:
            return " ".join([*kept, "***"])
        kept.append(word)
        if bare != word:
            break
    return summary if len(kept) == len(summary.split()) else " ".join([*kept, "***"])
