"""GitHub's expressions, as far as our workflows and our action use them; whatever else is met fails the test.

No package of PyPI evaluates them. GitHub's own library is one of npm (``@actions/expressions``), and Node is nothing
that these tests may ask for.
"""

import json
import math
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

STATUS = frozenset({"always", "cancelled", "failure", "success"})
_TOKEN = re.compile(r"\s*(?:('(?:[^']|'')*')|(\d+(?:\.\d+)?)|([A-Za-z_][\w-]*)|(&&|\|\||==|!=|[!().,\[\]]))")
_INSERT = re.compile(r"\$\{\{(.*?)\}\}", re.DOTALL)

Functions = Mapping[str, Callable[..., Any]]


@dataclass
class Expressions:
    """Evaluates in ``contexts`` (``github``, ``needs``, ...); ``status`` is what ``success()`` and its like tell."""

    contexts: Mapping[str, Any]
    status: Mapping[str, bool] = field(default_factory=dict)

    def value(self, text: str) -> Any:
        """Return what an expression comes to."""
        return _Reader(text, self.contexts, self._functions()).whole()

    def filled(self, text: str) -> Any:
        """Return a text with its ``${{ }}`` filled in; one that is nothing else keeps what the expression comes to."""
        if alone := re.fullmatch(r"\s*\$\{\{((?:(?!\}\}).)*)\}\}\s*", text, re.DOTALL):
            return self.value(alone[1])
        return _INSERT.sub(lambda found: as_text(self.value(found[1])), text)

    def condition(self, text: str | None) -> bool:
        """Tell whether an ``if`` holds; without a function of the status it asks for ``success()`` too."""
        bare = re.sub(r"^\s*\$\{\{(.*)\}\}\s*$", r"\1", text or "success()", flags=re.DOTALL)
        asks = re.search(rf"\b(?:{'|'.join(STATUS)})\(\)", bare)
        return truthy(self.value(bare if asks else f"success() && ({bare})"))

    def _functions(self) -> Functions:
        told = {name: (lambda value=value: value) for name, value in self.status.items()}
        return {"format": _format, "fromJSON": json.loads, "always": lambda: True, **told}


class _Reader:
    """Reads and evaluates in one go: an operand that GitHub would not look at is looked at too, and changes nothing."""

    def __init__(self, text: str, contexts: Mapping[str, Any], functions: Functions) -> None:
        self._contexts, self._functions = contexts, functions
        self._tokens = [*_tokens(text), ""]

    def whole(self) -> Any:
        found = self._either()
        assert self._tokens == [""], f"what is {self._tokens[0]!r} here?"
        return found

    def _take(self, *wanted: str) -> str | None:
        return self._tokens.pop(0) if self._tokens[0] in wanted else None

    def _need(self, wanted: str) -> None:
        assert self._take(wanted), f"{wanted!r} is needed before {self._tokens[0]!r}"

    def _either(self) -> Any:
        found = self._both()
        while self._take("||"):
            other = self._both()
            found = found if truthy(found) else other
        return found

    def _both(self) -> Any:
        found = self._compared()
        while self._take("&&"):
            other = self._compared()
            found = other if truthy(found) else found
        return found

    def _compared(self) -> Any:
        found = self._single()
        while sign := self._take("==", "!="):
            found = equal(found, self._single()) is (sign == "==")
        return found

    def _single(self) -> Any:
        if self._take("!"):
            return not truthy(self._single())
        if self._take("("):
            found = self._either()
            self._need(")")
            return found
        return self._below(self._named())

    def _named(self) -> Any:
        token = self._tokens.pop(0)
        if token.startswith("'"):
            return token[1:-1].replace("''", "'")
        if token[:1].isdigit():
            return float(token)
        if token in {"true", "false", "null"}:
            return json.loads(token)
        if self._take("("):
            return self._functions[token](*self._arguments())
        assert token in self._contexts, f"no context {token!r}"
        return self._contexts[token]

    def _arguments(self) -> Iterator[Any]:
        while not self._take(")"):
            yield self._either()
            self._take(",")

    def _below(self, found: Any) -> Any:
        while sign := self._take(".", "["):
            name = self._tokens.pop(0) if sign == "." else self._either()
            found = found.get(name) if isinstance(found, Mapping) else None
            if sign == "[":
                self._need("]")
        return found


def _tokens(text: str) -> Iterator[str]:
    at = 0
    while text[at:].strip():
        found = _TOKEN.match(text, at)
        assert found, f"can't read {text[at:]!r}"
        yield found[0].strip()
        at = found.end()


def truthy(value: Any) -> bool:
    """Tell whether GitHub takes a value for true; all objects are."""
    return isinstance(value, Mapping | list) or (bool(value) and value == value)  # noqa: PLR0124 - NaN is false


def equal(one: Any, other: Any) -> bool:
    """Tell whether two values are equal: texts whatever their case, values of two types as numbers."""
    if isinstance(one, str) and isinstance(other, str):
        return one.upper() == other.upper()
    if isinstance(one, Mapping | list) or isinstance(other, Mapping | list):
        return one is other
    return (type(one) is type(other) and one == other) or _number(one) == _number(other)


def _number(value: Any) -> float:
    if not isinstance(value, str):
        return float(value or 0)
    try:
        return float(value.strip() or 0)
    except ValueError:
        return math.nan


def as_text(value: Any) -> str:
    """Return how a value stands in a text."""
    assert not isinstance(value, Mapping | list), "an object in a text is a mistake"
    if isinstance(value, float):
        return f"{value:.15g}"
    return "" if value is None else str(value).lower() if isinstance(value, bool) else str(value)


def _format(text: str, *values: Any) -> str:
    return re.sub(r"\{(\d+)\}", lambda found: as_text(values[int(found[1])]), text)
