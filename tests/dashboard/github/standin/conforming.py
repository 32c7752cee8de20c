"""GitHub's descriptions as judges: whether a request and an answer are as they say.

Judging takes far longer than answering, so of documents that no description could tell apart only the first is judged.
"""

import json
import re
from collections.abc import Callable, Hashable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, cached_property, lru_cache, partial
from http import HTTPStatus
from pathlib import Path
from typing import Any

from graphql import (
    DocumentNode,
    GraphQLError,
    GraphQLSchema,
    build_schema,
    execute_sync,
    parse,
    validate,
)
from openapi_core import Config, OpenAPI
from openapi_core.exceptions import OpenAPIError
from openapi_core.testing import MockRequest, MockResponse
from openapi_core.validation.request import V30RequestBodyValidator, V30RequestParametersValidator

FOLDER = Path(__file__).parents[1] / "descriptions"
HOST = "http://github.invalid"
_BASIC_ERRORS = range(400, 600)
_JUDGEMENTS: dict[Hashable, list[str]] = {}
_NUMBERS = re.compile(r"[0-9a-f]{40}|[0-9]+")


@dataclass(frozen=True)
class Operation:
    """An operation of REST and the parameters in its path."""

    id: str
    method: str
    path: str
    parameters: Mapping[str, str]
    query: frozenset[str]


@dataclass(frozen=True)
class Sent:
    """A request of REST; the path is below the API's address, ``condition`` its ``If-None-Match``."""

    method: str
    path: str
    query: Mapping[str, str]
    body: str | None
    condition: str | None = None

    @cached_property
    def operation(self) -> Operation | None:
        """The operation that it asks for; None where the extract has none."""
        return operation_of(self.method, self.path)


@cache
def rest() -> dict[str, Any]:
    """Return the extract of the REST description."""
    found: dict[str, Any] = json.loads((FOLDER / "rest.json").read_text(encoding="utf-8"))
    return found


@cache
def events() -> dict[str, Any]:
    """Return the extract of the description of events."""
    found: dict[str, Any] = json.loads((FOLDER / "events.json").read_text(encoding="utf-8"))
    return found


@cache
def graphql() -> GraphQLSchema:
    """Return the extract of the GraphQL schema."""
    return _built(_schema())


@cache
def _answered() -> GraphQLSchema:
    """Return the schema as answers have it: its own scalars, as ``DateTime``, are texts there."""
    schema = _schema()
    own = "|".join(re.findall(r"^scalar (\w+)$", schema, re.MULTILINE))
    return _built(re.sub(rf"\b(?:{own})\b", "String", re.sub(rf"(?m)^scalar (?:{own})$", "", schema)))


def _schema() -> str:
    return (FOLDER / "schema.graphql").read_text(encoding="utf-8")


def _built(text: str) -> GraphQLSchema:
    schema = build_schema(text)
    # Ids of GitHub's have outgrown the 32 bits of an `Int`; it answers them all the same (octokit.graphql.net#311).
    schema.type_map["Int"].coerce_output_value = int  # type: ignore[attr-defined]  # it is a scalar
    return schema


@cache
def _described(*, closed: bool) -> OpenAPI:
    """Return the judge: requests may hold nothing that isn't described, and answers neither where ``closed``."""
    whole = {**json.loads(json.dumps(rest())), "servers": [{"url": HOST}]}
    config = Config(spec_validator_cls=None)  # test_descriptions.py validates the description itself
    if closed:
        return OpenAPI.from_dict(_closed(whole), config)
    for methods in whole["paths"].values():
        for operation in methods.values():
            if "requestBody" in operation:
                operation["requestBody"] = _closed(operation["requestBody"])
    return OpenAPI.from_dict(whole, config)


def _closed(tree: Any) -> Any:
    """Return a description in which an object holds only what is described.

    Where a schema is one of a component and more (``allOf``), the component is taken: all that is more is optional.
    """
    if isinstance(tree, list):
        return [_closed(item) for item in tree]
    if not isinstance(tree, dict):
        return tree
    if isinstance(tree.get("allOf"), list):
        return _closed(tree["allOf"][0])
    kept = {key: _closed(value) for key, value in tree.items()}
    if isinstance(kept.get("properties"), dict) and kept.get("type") == "object":
        kept.setdefault("additionalProperties", False)
    return kept


@cache
def _routes() -> list[tuple[str, str, re.Pattern[str], str, frozenset[str]]]:
    return [
        (
            method,
            path,
            re.compile(re.sub(r"\\\{(\w+)\\\}", r"(?P<\1>[^/]+)", re.escape(path))),
            operation["operationId"],
            frozenset(_query(operation)),
        )
        for path, methods in rest()["paths"].items()
        for method, operation in methods.items()
    ]


def _query(operation: Mapping[str, Any]) -> Iterator[str]:
    for given in operation.get("parameters", []):
        parameter = rest()["components"]["parameters"][given["$ref"].rpartition("/")[2]] if "$ref" in given else given
        if parameter["in"] == "query":
            yield parameter["name"]


@cache
def operation_of(method: str, path: str) -> Operation | None:
    """Return the operation of a request; None where the description extract has none."""
    for verb, pattern, route, name, query in _routes():
        if verb == method.lower() and (match := route.fullmatch(path)):
            return Operation(name, verb, pattern, match.groupdict(), query)
    return None


def request_problems(sent: Sent) -> list[str]:
    """Return what of a REST request is not as described."""
    operation = sent.operation
    if operation is None:
        return [f"{sent.method} {sent.path} is not in the description"]
    problems = [f"{operation.id}: parameter {name}" for name in sent.query if name not in operation.query]
    asked = ("parameters", operation.id, _NUMBERS.sub("0", sent.path), _shape(dict(sent.query)))
    problems += _once(asked, lambda: _validated(V30RequestParametersValidator, sent))
    body = ("body", operation.id, sent.body and _shape(json.loads(sent.body)))
    return problems + _once(body, lambda: _validated(V30RequestBodyValidator, sent))


def answer_problems(sent: Sent, status: int, answer: str, *, closed: bool) -> list[str]:
    """Return what of the answer to a REST request is not as described; ``closed`` lets it hold nothing else."""
    operation = sent.operation
    if operation is None:
        return [f"{sent.method} {sent.path} is not in the description"]
    if status == HTTPStatus.NOT_MODIFIED:
        return _not_modified_problems(sent, operation, answer)
    if str(status) not in rest()["paths"][operation.path][operation.method]["responses"]:
        return [] if _is_basic_error(status, answer) else [f"{operation.id}: {status} is not described"]
    if status == HTTPStatus.NO_CONTENT:
        return [f"{operation.id}: 204 with a body"] if answer else []
    return _once(
        (operation.id, status, closed, hash(answer)), lambda: _body_problems(sent, status, answer, closed=closed)
    )


def _body_problems(sent: Sent, status: int, answer: str, *, closed: bool) -> list[str]:
    operation, data = sent.operation, json.loads(answer)
    # The items of a list are judged one by one: most have been seen in another list.
    parts = [[item] for item in data] if isinstance(data, list) and data else [data]

    def judged(part: Any) -> list[str]:
        response = MockResponse(json.dumps(part).encode(), status_code=status, content_type="application/json")
        return _problems(operation, lambda: _described(closed=closed).validate_response(_mocked(sent), response))

    keys = {(operation.id, status, closed, _shape(part)): part for part in parts}
    return [problem for key, part in keys.items() for problem in _once(key, partial(judged, part))]


def _not_modified_problems(sent: Sent, operation: Operation, answer: str) -> list[str]:
    """Judge a 304: GitHub documents it for every read with an ETag, and the description has it at a few only."""
    if sent.method != "GET" or not sent.condition:
        return [f"{operation.id}: 304 without a condition"]
    return [f"{operation.id}: 304 with a body"] if answer else []


def graphql_problems(query: str) -> list[str]:
    """Return what of a GraphQL query is not of the schema."""
    return [error.message for error in read_query(query)[1]]


@lru_cache(maxsize=1000)
def graphql_answer_problems(asked: str, answer: str) -> list[str]:
    """Return what of the answer to a GraphQL request is not of the schema: it must be what executing itself gives."""
    given, told = json.loads(asked), json.loads(answer)
    return _once((given["query"], _shape(given.get("variables")), _shape(told)), lambda: _executed(given, told))


def _executed(given: dict[str, Any], told: dict[str, Any]) -> list[str]:
    document, errors = read_query(given["query"])
    if errors or told.get("data") is None:
        return [] if told.get("errors") else ["an answer without data and errors"]
    result = execute_sync(
        _answered(),
        document,
        root_value=told["data"],
        variable_values=given.get("variables"),
        field_resolver=lambda source, info, **_: source.get(info.path.key),  # by its alias, where it has one
    )
    problems = [f"{'/'.join(map(str, error.path or ()))}: {error.message}"[:300] for error in result.errors or ()]
    return problems or ([] if result.data == told["data"] else ["the answer holds more, or other types"])


@cache
def read_query(query: str) -> tuple[DocumentNode, tuple[GraphQLError, ...]]:
    """Return a query, and what of it is not of the schema. There are few, and they are asked often."""
    document = parse(query)
    return document, tuple(validate(graphql(), document))


def _mocked(sent: Sent) -> MockRequest:
    parameters, data = dict(sent.operation.parameters), (sent.body or "").encode()
    return MockRequest(HOST, sent.operation.method, sent.path, args=dict(sent.query), view_args=parameters, data=data)


def _validated(validator: type, sent: Sent) -> list[str]:
    return _problems(sent.operation, lambda: validator(_described(closed=True).spec).validate(_mocked(sent)))


def _once(key: Hashable, judge: Callable[[], list[str]]) -> list[str]:
    if key not in _JUDGEMENTS:
        _JUDGEMENTS[key] = judge()
    return _JUDGEMENTS[key]


def _shape(value: Any, name: str = "") -> Hashable:
    """Return all of a document that a description can judge: its keys and types, and the texts that it restricts."""
    if isinstance(value, dict):
        return tuple([(key, _shape(item, key)) for key, item in value.items()])
    if isinstance(value, list):
        return frozenset([_shape(item, name) for item in value])
    if isinstance(value, str) and (restricted := _restricted().get(name)):
        return restricted(value)
    return type(value)


@cache
def _restricted() -> dict[str, Callable[[str], Hashable]]:
    """Return, for each property and parameter whose text a description restricts, what of the text matters."""
    without_numbers = cache(partial(_NUMBERS.sub, "0"))
    found: dict[str, Callable[[str], Hashable]] = {"__typename": str}
    nodes = [("", rest())]
    while nodes:
        name, node = nodes.pop()
        if isinstance(node, list):
            nodes += [(name, item) for item in node]
        elif isinstance(node, dict):
            name = node["name"] if "in" in node else name
            if node.keys() & {"enum", "format", "pattern"}:
                found[name] = without_numbers
            elif "maxLength" in node:
                found.setdefault(name, lambda text, most=node["maxLength"]: len(text) > most)
            nodes += [*node.get("properties", {}).items(), *((name, v) for k, v in node.items() if k != "properties")]
    return found


def _problems(operation: Operation, validate: Callable[[], None]) -> list[str]:
    try:
        validate()
    except OpenAPIError as error:
        errors = getattr(error.__cause__, "schema_errors", None) or [error.__cause__ or error]
        return [f"{operation.id}: {_words(one)}" for one in errors]
    return []


def _words(error: Any) -> str:
    where = "/".join(map(str, getattr(error, "absolute_path", ())))
    return f"{where}: {getattr(error, 'message', error)}"[:300]


def _is_basic_error(status: int, answer: str) -> bool:
    """Any operation may be refused (401, 403, 429, 5xx): with a message."""
    return status in _BASIC_ERRORS and isinstance(json.loads(answer).get("message"), str)
