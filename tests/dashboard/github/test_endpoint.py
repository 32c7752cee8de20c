"""What the client takes from a job's environment."""

import pickle
import subprocess
import sys

import pytest

from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import connect
from sluiceway.dashboard.github.endpoint import Endpoint, Token

JOB = {"INPUT_TOKEN": "ghs_input", "GITHUB_TOKEN": "ghs_job", "GITHUB_REPOSITORY": "octo/shop"}


def endpoint(**environment: str) -> Endpoint:
    return Endpoint.from_environment({**JOB, **environment})


def test_the_input_comes_before_the_jobs_token() -> None:
    assert endpoint().token.reveal() == "ghs_input"
    assert endpoint(INPUT_TOKEN="").token.reveal() == "ghs_job"
    assert endpoint(INPUT_TOKEN=" ghs_x\n").token.reveal() == "ghs_x"  # noqa: S106  # it opens nothing


@pytest.mark.parametrize(
    ("given", "graphql"),
    [
        ({}, "https://api.github.com/graphql"),
        ({"GITHUB_API_URL": "https://ghe.example/api/v3/"}, "https://ghe.example/api/graphql"),
        ({"GITHUB_API_URL": "https://api.octo.ghe.com"}, "https://api.octo.ghe.com/graphql"),
        ({"GITHUB_GRAPHQL_URL": "https://elsewhere.example/graphql"}, "https://elsewhere.example/graphql"),
    ],
)
def test_graphql_is_beside_rest(given: dict[str, str], graphql: str) -> None:
    found = endpoint(**given)

    assert found.graphql_url == graphql
    assert found.api_url == given.get("GITHUB_API_URL", "https://api.github.com").rstrip("/")


@pytest.mark.parametrize(
    ("given", "note"),
    [
        ({"INPUT_TOKEN": "", "GITHUB_TOKEN": ""}, "There is no token"),
        ({"INPUT_TOKEN": "ghs_one two"}, "invalid characters"),
        ({"INPUT_TOKEN": "ghs_é"}, "invalid characters"),
        ({"GITHUB_REPOSITORY": ""}, "GITHUB_REPOSITORY must be owner/name"),
        ({"GITHUB_REPOSITORY": "shop"}, "GITHUB_REPOSITORY must be owner/name"),
        ({"GITHUB_REPOSITORY": "octo/shop/../x"}, "GITHUB_REPOSITORY must be owner/name"),
        ({"GITHUB_API_URL": "ftp://x.example"}, "GITHUB_API_URL must be"),
        ({"GITHUB_API_URL": "https://me:secret@x.example"}, "GITHUB_API_URL must be"),
        ({"GITHUB_API_URL": "https://:secret@x.example"}, "GITHUB_API_URL must be"),
        ({"GITHUB_API_URL": "https://x.example:port"}, "GITHUB_API_URL must be"),
        ({"GITHUB_GRAPHQL_URL": "https:///graphql"}, "GITHUB_GRAPHQL_URL must be"),
    ],
)
def test_invalid_environment_is_reported_without_its_value(given: dict[str, str], note: str) -> None:
    with pytest.raises(DashboardError, match=note) as found:
        connect({**JOB, **given})
    assert "ghs_" not in str(found.value)
    assert "secret" not in str(found.value)


def test_token_appears_in_no_string() -> None:
    client = connect(JOB)

    assert "ghs_input" not in f"{client!r} {client} {endpoint()!r} {endpoint().token} {vars(client)}"
    with pytest.raises(TypeError):
        pickle.dumps(endpoint().token)
    assert Token("ghs_x").mask("a ghs_x b") == "a *** b"


def test_missing_library_is_reported_with_install_command(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(sys.modules, "sluiceway.dashboard.github.transport", raising=False)
    monkeypatch.setitem(sys.modules, "github", None)

    with pytest.raises(DashboardError, match=r"pip install 'sluiceway\[github\]'"):
        connect(JOB)


@pytest.mark.slow
def test_the_library_is_loaded_by_connect_alone() -> None:
    heavy = {"github", "requests", "yaml"}
    code = f"import sys, sluiceway.dashboard.github; print(sorted({heavy} & set(sys.modules)))"
    result = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60, check=True)

    assert result.stdout.strip() == "[]"
