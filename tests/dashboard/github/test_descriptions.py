"""The extracts of GitHub's descriptions, and all that the client asks against them."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
from graphql import build_schema, parse, print_schema
from openapi_spec_validator import validate as validate_description

from sluiceway.dashboard.github import (
    GitHub,
    queries,
)
from tests.dashboard.github.descriptions import extract
from tests.dashboard.github.descriptions.pruning import pruned
from tests.dashboard.github.everything import use_everything, use_on_pull_requests
from tests.dashboard.github.standin import GitHubServer, over_http
from tests.dashboard.github.standin.conforming import (
    Sent,
    answer_problems,
    events,
    graphql,
    graphql_answer_problems,
    graphql_problems,
    request_problems,
    rest,
)

FOLDER = Path(extract.__file__).parent
PATH = "/repos/octo/shop"


@pytest.mark.slow
def test_everything_that_the_client_asks_is_described_and_nothing_else_is_kept(listening: GitHubServer) -> None:
    server, github = listening, over_http(listening)
    server.person("ada")
    run = server.state.start_run()
    results = use_everything(github, server.state.branches["main"], run.id)
    results |= use_on_pull_requests(github, server.state)

    assert results.keys() == {name for name in dir(GitHub) if not name.startswith("_")}
    asked = {exchange.operation for exchange in server.exchanges}
    assert {name for name in asked if not name.startswith("graphql ")} == extract.OPERATIONS
    assert {name for name in asked if name.startswith("graphql ")} == {f"graphql {name}" for name in named()}


def named() -> set[str]:
    return {match[1] for query in extract.QUERIES if (match := re.search(r"(?:query|mutation) (\w+)", query))}


@pytest.mark.slow
def test_same_works_on_enterprise_server() -> None:
    with GitHubServer(enterprise=True) as server:
        server.person("ada")
        run = server.state.start_run()
        github = over_http(server, GITHUB_GRAPHQL_URL="")
        use_everything(github, server.state.branches["main"], run.id)
        use_on_pull_requests(github, server.state)

    assert "/api/v3" in server.environment()["GITHUB_API_URL"]
    assert server.violations == []


def test_every_query_is_of_the_schema() -> None:
    assert [graphql_problems(query) for query in extract.QUERIES] == [[]] * len(extract.QUERIES)
    assert graphql_problems("query { viewer { password } }") != []


@pytest.mark.slow
def test_the_generated_extract_is_valid_openapi() -> None:
    validate_description(rest())


def test_the_extracts_say_what_they_were_cut_from() -> None:
    assert rest()["info"]["version"] == extract.PACKAGES["@octokit/openapi"]
    assert events()["info"]["version"] == extract.PACKAGES["@octokit/openapi-webhooks"]
    assert events()["webhooks"].keys() == extract.EVENTS
    readme = (FOLDER / "README.md").read_text(encoding="utf-8")
    assert [name for name, version in extract.PACKAGES.items() if f"{name}@{version}" not in readme] == []


def test_extracts_contain_names_and_types_but_no_prose() -> None:
    text = (FOLDER / "rest.json").read_text(encoding="utf-8")
    schema = (FOLDER / "schema.graphql").read_text(encoding="utf-8")

    assert set(re.findall(r'"(?:description|summary)": (".*?")', text)) == {'""'}
    assert '"""' not in schema
    assert print_schema(build_schema(schema)).split() == print_schema(graphql()).split()


@pytest.mark.slow
def test_the_extracts_are_as_the_script_writes_them() -> None:
    text = (FOLDER / "rest.json").read_text(encoding="utf-8")
    schema = (FOLDER / "schema.graphql").read_text(encoding="utf-8")

    assert f"{json.dumps(extract.extract_rest(rest()), indent=1, sort_keys=True)}\n" == text
    assert extract.extract_events(events()) == events()
    assert pruned(graphql(), [parse(query) for query in extract.QUERIES]) == schema


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sent", "problem"),
    [
        (Sent("GET", "/repos/octo/shop/secrets", {}, None), "is not in the description"),
        (Sent("DELETE", PATH, {}, None), "is not in the description"),
        (Sent("GET", f"{PATH}/issues", {"author": "ada"}, None), "parameter author"),
        (Sent("GET", f"{PATH}/issues", {"state": "shut"}, None), "shut"),
        (Sent("POST", f"{PATH}/issues", {}, '{"body": "words"}'), "title"),
        (Sent("POST", f"{PATH}/issues", {}, '{"title": "T", "text": "words"}'), "text"),
        (Sent("POST", f"{PATH}/deployments/1/statuses", {}, '{"state": "done"}'), "done"),
        (Sent("POST", f"{PATH}/deployments", {}, '{"ref": "main", "payload": [1]}'), "payload"),
    ],
)
def test_a_request_that_is_not_described_is_found(sent: Sent, problem: str) -> None:
    found = request_problems(sent)

    assert problem in " ".join(found)


LABEL = {
    "id": 1,
    "node_id": "L",
    "url": "https://a.invalid",
    "name": "n",
    "description": None,
    "color": "f",
    "default": False,
    "archived_at": None,
    "archived_by": None,
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("status", "answer", "closed", "problem"),
    [
        (200, LABEL, True, None),
        (200, {**LABEL, "more": 1}, True, "more"),
        (200, {**LABEL, "more": 1}, False, None),
        (200, {**LABEL, "id": "1"}, False, "id"),
        (200, {"id": 1}, False, "required"),
        (201, LABEL, False, "201 is not described"),
        (404, {"message": "Not Found"}, True, None),
        (503, {"message": "Busy"}, True, None),
        (503, {}, True, "503 is not described"),
    ],
)
def test_an_answer_that_is_not_described_is_found(status: int, answer: Any, closed: bool, problem: str | None) -> None:
    sent = Sent("GET", f"{PATH}/labels/n", {}, None)

    found = answer_problems(sent, status, json.dumps(answer), closed=closed)

    assert found == [] if problem is None else problem in " ".join(found)


EDIT = {"editedAt": "2026-03-02T08:00:00Z", "diff": "words", "editor": {"__typename": "User", "login": "ada"}}


@pytest.mark.parametrize(
    ("change", "problem"),
    [
        ({}, None),
        ({"editor": None}, None),
        ({"more": 1}, "holds more"),
        ({"diff": 7}, "holds more"),
        ({"editedAt": 7}, "other types"),
        ({"editedAt": None}, "non-nullable"),
        ({"editor": {"__typename": "Cat", "login": "tom"}}, "Cat"),
    ],
)
def test_a_graphql_answer_that_is_not_of_the_schema_is_found(change: dict[str, Any], problem: str | None) -> None:
    edits = {"nodes": [{**EDIT, **change}], "pageInfo": {"hasNextPage": False, "endCursor": None}}
    issue = {"body": "words", "userContentEdits": edits}
    asked = {"query": queries.HISTORY, "variables": {"owner": "octo", "name": "shop", "number": 1, "first": 1}}

    found = graphql_answer_problems(json.dumps(asked), json.dumps({"data": {"repository": {"issue": issue}}}))

    assert found == [] if problem is None else problem in " ".join(found)
