"""Reduces a diagnostic that may quote a secret to the parts that can't contain one.

This module doesn't search for the secret, because the code may have transformed it in any way. It
keeps only fixed phrases and ``code_words``, the names and strings that appear in the code.
"""

import re
from collections.abc import Container
from dataclasses import replace

from sluiceway.adapters.opentofu.diagnostics import Diagnostic

_REDACTION_NOTICE = "(the rest is left out: it may quote a sensitive value)"

# The detail of these diagnostics consists of fixed text, the code and the provider's schema.
_SUMMARY_WITHOUT_VALUES = re.compile(
    r"Reference to undeclared |Unsupported (?:argument|block type)$|Missing required argument$"
    r"|Invalid reference$|Call to unknown function$|(?:Not enough|Too many) function arguments$"
    r"|Output refers to sensitive values$|(?:Resource i|I)nstance cannot be destroyed$"
    r"|Missing resource instance key$|Conflicting configuration arguments$"
    r"|Invalid (?:resource type|data source)$|(?:Argument|Attribute|Block) (?:is d|D)eprecated$"
    r"|Deprecated (?:attribute|Resource)$|Error message refers to (?:sensitive|ephemeral) values$"
    r"|Cannot import non-existent remote object$|No value for required variable$"
    r"|Invalid use of (?:an )?ephemeral value$"
    r"|Ephemeral value (?:not allowed|used in non-ephemeral context)$"
)

# The language's type errors. They can name the keys of a value, but only in quotation marks.
_TYPE_ERROR_SUMMARY = re.compile(
    r"Unsupported attribute$"
    r"|Invalid (?:index|operand|for_each argument|count argument|dynamic for_each value)$"
    r"|Incorrect (?:attribute value|condition|value) type$|Inconsistent conditional result types$"
    r"|Duplicate object key$|Invalid value for input variable$"
    r"|Invalid template interpolation value$|Attempt to \w+ .{0,30}null value$"
    r"|Iteration over (?:null|non-iterable) value$|Invalid for_each set argument$"
)

_QUOTED_STRING = re.compile(r'"((?>[^"\\]|\\.)*+)"?', re.DOTALL)

# After these words, a quoted string names a parameter, a function or a file.
_BEFORE_NAME = re.compile(r"(?:value for|to function|exists at) $")
_MAX_LENGTH_BEFORE_NAME = len("to function ")

_FAILED_CALL = re.compile(
    r'Invalid value for "\w{1,60}" parameter|Call to function "[\w:-]{1,100}" failed'
)

# Phrases that explain why a call failed, and are too narrow to contain a value.
_CAUSE = re.compile(
    r"""operation\ error\ [A-Z][A-Za-z0-9 ]{1,40}:\ [A-Z][A-Za-z0-9]{1,60}(?=,)
      | (?:StatusCode:\ |status\ code:\ |googleapi:\ Error\ |unexpected\ status\ )[1-5][0-9]{2}\b
      | api\ error\ [A-Z][A-Za-z.]{1,60}(?=:)
      | (?<=,\ )[A-Z][A-Za-z]{1,60}(?:Exception|Fault|NotFound)(?=:)
      | not\ authorized\ to\ perform:\ [a-z0-9-]{1,40}:[A-Z][A-Za-z0-9]{1,60}
      | \b(?i:no\ valid\ credential\ sources\ found|(?:access|permission)\ denied|unauthorized
          |forbidden|no\ such\ (?:file\ or\ directory|host)|no\ file\ exists|not\ found
          |couldn't\ find\ resource|does\ not\ exist|already\ exists|connection\ refused
          |i/o\ timeout|deadline\ exceeded|unknown\ authority|invalid\ CIDR\ address)\b""",
    re.VERBOSE,
)

# The words that are kept in a provider's summary, besides those of the code.
_COMMON_WORDS = frozenset(
    """
    a account an and apply argument arn at attribute bad base64 be block can't cannot certificate
    change client combination configuration configure connect contain contains could create
    creating credentials data decode delete deleting details directory duration empty ephemeral
    error execution expected expression external failed file find for format from function get in
    input invalid is item json key length list load local match missing must no not number of on
    one open output parse pem permission policy private program provider public put read reading
    regular request required resource results retrieving set source string such the time to type
    unable unexpected unsupported update updating url uuid valid value values was while with write
    yaml
    """.split()  # noqa: SIM905 - a list would take a line for each word
)


def never_quotes_values(diagnostic: Diagnostic) -> bool:
    """Check for a kind of diagnostic that can't contain a value, such as a misspelled name."""
    return bool(_SUMMARY_WITHOUT_VALUES.match(diagnostic.summary))


def redact(diagnostic: Diagnostic, code_words: Container[str], argument: str) -> Diagnostic:
    """Remove everything that could be a value. ``argument`` is the one that the provider blames."""
    if _TYPE_ERROR_SUMMARY.match(diagnostic.summary) and not diagnostic.address:
        detail = _QUOTED_STRING.sub(
            lambda quoted: _mask_unless_in_code(quoted, code_words), diagnostic.detail
        )
        return replace(diagnostic, detail=detail)

    # The tool's own summaries are fixed text, but a provider's may contain values. Only a
    # provider's diagnostic has an address, or lacks a file or a detail.
    summary = diagnostic.summary
    if diagnostic.address or not diagnostic.file or not diagnostic.detail:
        summary = _truncate_summary(summary, code_words)

    facts = ", ".join(_extract_facts(diagnostic, argument))
    return replace(diagnostic, summary=summary, detail=f"{facts} {_REDACTION_NOTICE}".lstrip())


def mask_computed_strings(diagnostic: Diagnostic, code_words: Container[str]) -> Diagnostic:
    """Mask the quoted strings that don't appear in the code, such as the content of a file."""

    def mask(quoted: re.Match[str]) -> str:
        start = max(0, quoted.start() - _MAX_LENGTH_BEFORE_NAME)
        if _BEFORE_NAME.search(diagnostic.detail[start : quoted.start()]):
            return quoted[0]
        return _mask_unless_in_code(quoted, code_words)

    return replace(diagnostic, detail=_QUOTED_STRING.sub(mask, diagnostic.detail))


def _mask_unless_in_code(quoted: re.Match[str], code_words: Container[str]) -> str:
    return quoted[0] if quoted[1] in code_words else '"***"'


def _truncate_summary(summary: str, code_words: Container[str]) -> str:
    """Cut a summary at its first punctuation mark or unusual word, where a value could start."""
    words = summary.split()
    kept_words = []
    for word in words:
        bare_word = word.rstrip(":,.")
        if bare_word.lower() not in _COMMON_WORDS and bare_word.strip('"') not in code_words:
            break
        kept_words.append(word)
        if bare_word != word:
            break

    if kept_words == words:
        return summary
    return " ".join([*kept_words, "***"])


def _extract_facts(diagnostic: Diagnostic, argument: str) -> list[str]:
    """Return the distinct phrases that say what failed and why, without any value."""
    facts = []
    match = _FAILED_CALL.match(diagnostic.detail)
    failed_call = match[0] if match else ""
    if failed_call:
        facts.append(failed_call)
    if argument:
        facts.append(f'in the argument "{argument}"')
    if diagnostic.function and f'function "{diagnostic.function}"' not in failed_call:
        facts.append(f"in {diagnostic.function}()")
    facts += _CAUSE.findall(diagnostic.text)
    return list(dict.fromkeys(facts))
