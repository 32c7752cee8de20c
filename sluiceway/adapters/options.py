"""Building blocks for a tool's options, which are strict pydantic models.

One declaration validates ``sluiceway.yaml``, words the errors, and produces the JSON Schema.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Annotated, Any, ClassVar, TypeVar, get_args

from pydantic import (
    BaseModel,
    ConfigDict,
    GetCoreSchemaHandler,
    GetJsonSchemaHandler,
    ValidationError,
)
from pydantic.alias_generators import to_camel
from pydantic_core import CoreSchema, InitErrorDetails, PydanticCustomError, core_schema

__all__ = [
    "Fitting",
    "Line",
    "Matching",
    "Maybe",
    "Minutes",
    "Misfits",
    "Namespace",
    "Options",
    "Text",
    "Whole",
    "found",
    "text_of",
]

T = TypeVar("T")

Misfits = Callable[[Mapping[str, Any]], Iterable[tuple[str, str]]]
"""A function that takes the raw mapping and yields ``(key, problem)`` for conflicting keys."""


class Options(BaseModel):
    """A mapping in ``sluiceway.yaml``. Unknown keys and wrong types are errors.

    Keys are spelled in camelCase. A subclass can set ``fits`` to check keys against each other.
    Its problems are reported together with those of single keys.
    """

    fits: ClassVar[Misfits | None] = None

    model_config = ConfigDict(
        strict=True,
        extra="forbid",
        frozen=True,
        alias_generator=to_camel,
        field_title_generator=lambda name, _field: name.replace("_", " ").capitalize(),
        model_title_generator=lambda model: re.sub(
            "(?<=[a-z])(?=[A-Z])", " ", model.__name__
        ).capitalize(),
        hide_input_in_errors=True,
        # This saves start-up time: a model that is only nested in another is never built by itself.
        defer_build=True,
    )

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        """Return the model's schema, wrapped in the ``fits`` check if there is one."""
        schema = handler(source)
        # The schema of a nested model is already wrapped.
        if cls.fits is None or schema["type"] == "function-wrap":
            return schema
        return core_schema.no_info_wrap_validator_function(Fitting(cls.fits), schema)


@dataclass(frozen=True, slots=True)
class Fitting:
    """A rule that checks a mapping's keys against each other."""

    misfits: Misfits

    def __call__(self, data: Any, handler: core_schema.ValidatorFunctionWrapHandler) -> Any:
        """Return the model for ``data``, or raise one ``ValidationError`` with all problems."""
        errors = []
        if isinstance(data, Mapping):
            errors = [_conflict_error(key, problem) for key, problem in self.misfits(data)]

        try:
            model = handler(data)
        except ValidationError as error:
            key_errors = [_as_details(details) for details in error.errors(include_url=False)]
            errors = key_errors + errors
        if errors:
            raise ValidationError.from_exception_data("Options", errors, hide_input=True)
        return model


def _conflict_error(key: str, problem: str) -> InitErrorDetails:
    return InitErrorDetails(
        type=PydanticCustomError("value_error", "{error}", {"error": problem}),
        loc=(key,),
        input=None,
    )


def _as_details(error: Any) -> InitErrorDetails:
    return InitErrorDetails(
        type=error["type"], loc=error["loc"], input=error["input"], ctx=error.get("ctx", {})
    )


@dataclass(frozen=True, slots=True)
class Text:
    """Annotates a string that ``rule`` validates.

    ``rule`` returns the normalised string, or raises ``ValueError`` with the problem. ``pattern``
    goes into the JSON Schema. It must match the whole string, and has no ``^`` or ``$``.
    """

    rule: Callable[[str], str]
    pattern: str

    def __get_pydantic_core_schema__(
        self, source: Any, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        return core_schema.no_info_after_validator_function(self.rule, handler(source))

    def __get_pydantic_json_schema__(
        self, schema: CoreSchema, handler: GetJsonSchemaHandler
    ) -> dict[str, Any]:
        return {**handler(schema), "pattern": f"^(?:{self.pattern})$"}


@dataclass(frozen=True, slots=True)
class Matching:
    """A rule that a whole string matches ``pattern``. ``expected`` describes it for errors."""

    pattern: str
    expected: str

    def __call__(self, value: str) -> str:
        if not re.fullmatch(self.pattern, value):
            raise ValueError(f"expected {self.expected}")
        return value


def text_of(pattern: str, expected: str) -> Text:
    """Annotate a string that must match ``pattern``. ``expected`` describes it for errors."""
    return Text(Matching(pattern, expected), pattern)


@dataclass(frozen=True, slots=True)
class Whole:
    """Annotates an integer from ``least`` to ``most``."""

    least: int
    most: int

    def __get_pydantic_core_schema__(
        self, _source: Any, _handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        return core_schema.no_info_plain_validator_function(self._validate)

    def __get_pydantic_json_schema__(
        self, _schema: CoreSchema, _handler: GetJsonSchemaHandler
    ) -> dict[str, Any]:
        return {"type": "integer", "minimum": self.least, "maximum": self.most}

    def _validate(self, value: Any) -> int:
        if type(value) is int and self.least <= value <= self.most:
            return value
        is_number = isinstance(value, (int, float)) and not isinstance(value, bool)
        actual = "another number" if is_number else found(value)
        raise ValueError(
            f"expected a whole number from {self.least} to {self.most}, found {actual}"
        )


class _NotNull:
    """Annotates ``X | None`` if None means an absent key. An explicit null is an error."""

    def __get_pydantic_core_schema__(
        self, source: Any, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        value_type = next(member for member in get_args(source) if member is not type(None))
        return handler.generate_schema(value_type)


Maybe = Annotated[T | None, _NotNull()]
"""An optional key, which is None if it is absent."""

Minutes = Annotated[int, Whole(1, 7 * 24 * 60)]
"""A time limit of up to a week."""

Line = Annotated[
    str,
    text_of(
        r"(?=.*\S)[^\u0000-\u001f\u007f-\u009f\u2028\u2029]+",
        "text of one line, not empty and without control characters",
    ),
]
"""A non-empty string of one line."""

Namespace = Annotated[
    str,
    text_of(
        r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?",
        "a DNS label: at most 63 lower-case letters, digits and `-`, "
        "a letter or digit first and last",
    ),
]
"""The name of a Kubernetes namespace."""


def found(value: Any) -> str:
    """Describe a value's type for an error message, never the value itself."""
    if value is None:
        return "no value"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (int, float)):
        return "a number"
    if isinstance(value, str):
        return "text"
    return "a mapping" if isinstance(value, dict) else "a list"
