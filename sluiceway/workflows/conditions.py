"""Evaluates the ``if`` of a job or a step, knowing only the name of the event.

This keeps ``check`` from blaming a job for an event that never starts it. The logic has three
values, with None for "unknown". GitHub's operators map onto Python's, so the expression is
translated and given to Python's parser. It is never executed.
"""

import ast
import re

_TOKEN = re.compile(
    r"""'(?:[^']|'')*'          # a string
      | && | \|\| | [=!]=       # an operator of two characters
      | [\w.-]+(?:\(\s*\))?     # a name, a number, or a call without arguments
      | \S""",
    re.VERBOSE,
)
_STRING = re.compile("'.*'", re.DOTALL)
_WRAPPED_EXPRESSION = re.compile(r"\s*\$\{\{(.*)\}\}\s*", re.DOTALL)

_PYTHON_OPERATORS = {
    "&&": "and",
    "||": "or",
    # Python's `~` binds as tightly as GitHub's `!`, whereas `not` binds more loosely than `==`.
    "!": "~",
    "==": "==",
    "!=": "!=",
    "(": "(",
    ")": ")",
    ",": ",",
}
_KNOWN_VALUES = {
    "true": True,
    "false": False,
    "always()": True,
    "success()": True,
    "cancelled()": False,
    # The check is about the repo itself, not about its forks.
    "github.event.repository.fork": False,
}


def evaluate_condition(condition: object, event: str) -> bool | None:
    """Return whether a condition is true on ``event``, or None if that depends on anything else."""
    if isinstance(condition, bool):
        return condition
    if not isinstance(condition, str):
        return None

    wrapped = _WRAPPED_EXPRESSION.fullmatch(condition)
    expression = wrapped[1] if wrapped else condition
    if "${{" in expression:
        return None

    # GitHub ignores case, in names and in strings.
    words = _TOKEN.findall(expression.lower())
    try:
        source = " ".join(_translate(word, event) for word in words)
        tree = ast.parse(source, mode="eval")
        return _to_bool(_evaluate(tree.body))
    except (SyntaxError, RecursionError, MemoryError):
        # Python's parser raises MemoryError if the nesting is too deep.
        return None


def _translate(word: str, event: str) -> str:
    """Return a token as a Python operator or literal. A name of unknown value becomes None."""
    if word in _PYTHON_OPERATORS:
        return _PYTHON_OPERATORS[word]
    if _STRING.fullmatch(word):
        # The parentheses keep Python from joining two adjacent strings.
        return f"({word[1:-1]!r})"
    if not re.match(r"\w", word):
        raise SyntaxError
    if word == "github.event_name":
        return repr(event)

    name = "".join(word.split())
    return repr(_KNOWN_VALUES.get(name))


def _evaluate(node: ast.expr) -> object:
    match node:
        case ast.Constant():
            return node.value
        case ast.UnaryOp(operand=operand):
            truth = _to_bool(_evaluate(operand))
            return None if truth is None else not truth
        case ast.Compare(left, [operator], [right]):
            return _compare(_evaluate(left), operator, _evaluate(right))
        case ast.BoolOp(operator, operands):
            return _evaluate_chain(operands, deciding_truth=isinstance(operator, ast.Or))
    return None


def _compare(first: object, operator: ast.cmpop, second: object) -> bool | None:
    if not isinstance(first, str) or not isinstance(second, str):
        return None
    return first == second if isinstance(operator, ast.Eq) else first != second


def _evaluate_chain(operands: list[ast.expr], *, deciding_truth: bool) -> object:
    """Evaluate ``||``, which a true operand decides, or ``&&``, which a false operand decides.

    The result is the deciding operand, or else the last one. After an unknown operand, only the
    truth of the result can be known.
    """
    has_unknown = False
    value = None
    for operand in operands:
        value = _evaluate(operand)
        if value is None:
            has_unknown = True
        elif bool(value) == deciding_truth:
            return deciding_truth if has_unknown else value
    return None if has_unknown else value


def _to_bool(value: object) -> bool | None:
    return None if value is None else bool(value)
