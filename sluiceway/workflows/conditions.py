"""Tells whether the ``if`` of a job or a step holds, as far as the name of the event decides it.

It is what keeps ``check`` from blaming a job for an event that never starts it. GitHub's operators are Python's in
another spelling, so Python parses the expression; nothing of it is run.
"""

import ast
import re

_TOKEN = re.compile(r"'(?:[^']|'')*'|&&|\|\||[=!]=|[\w.-]+(?:\(\s*\))?|\S")
_WRAPPED = re.compile(r"\s*\$\{\{(.*)\}\}\s*", re.DOTALL)
_OPERATORS = {
    "&&": "and",
    "||": "or",
    "!": "~",
    "==": "==",
    "!=": "!=",
    "(": "(",
    ")": ")",
    ",": ",",
}
"""``~`` binds as tightly as ``!`` does; ``not`` doesn't."""
_KNOWN = {
    "true": True,
    "false": False,
    "always()": True,
    "success()": True,
    "cancelled()": False,
    "github.event.repository.fork": False,  # what doesn't work in a fork is of no matter
}


def holds(condition: object, event: str) -> bool | None:
    """Return whether a condition holds on ``event``, or None where that can't be told."""
    if not isinstance(condition, str):
        return condition if isinstance(condition, bool) else None
    text = wrapped[1] if (wrapped := _WRAPPED.fullmatch(condition)) else condition
    if "${{" in text:
        return None
    try:
        source = " ".join(_as_python(word, event) for word in _TOKEN.findall(text.lower()))
        return _truth(_value(ast.parse(source, mode="eval").body))
    # the last is how the parser refuses deep nesting
    except (SyntaxError, RecursionError, MemoryError):
        return None


def _as_python(word: str, event: str) -> str:
    """Return an operator or a literal: a name whose value is not known becomes None."""
    if word in _OPERATORS:
        return _OPERATORS[word]
    if re.fullmatch("'.*'", word, re.DOTALL):
        # in brackets, or Python would join two strings that stand side by side
        return f"({word[1:-1]!r})"
    if not re.match(r"\w", word):
        raise SyntaxError
    return repr(event if word == "github.event_name" else _KNOWN.get("".join(word.split())))


def _value(node: ast.expr) -> object:
    match node:
        case ast.Constant():
            return node.value
        case ast.UnaryOp(operand=operand):
            truth = _truth(_value(operand))
            return None if truth is None else not truth
        case ast.Compare(left, [sign], [right]):
            one, other = _value(left), _value(right)
            return (
                (one == other) is isinstance(sign, ast.Eq)
                if isinstance(one, str) and isinstance(other, str)
                else None
            )
        case ast.BoolOp(operator, operands):
            decisive, unknown = isinstance(operator, ast.Or), False
            for value in map(_value, operands):
                if _truth(value) is decisive:
                    return decisive if unknown else value
                unknown = unknown or value is None
            return None if unknown else value
    return None


def _truth(value: object) -> bool | None:
    return None if value is None else bool(value)
