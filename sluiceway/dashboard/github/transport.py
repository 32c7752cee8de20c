"""Sends one HTTP request through PyGithub (decision 0104). The only module that imports the library.

PyGithub keeps the connection, the headers, the pace and the addresses of GitHub Enterprise Server. Its retries are off:
it would send a write again whose answer was lost.
"""

import json
import logging
from urllib.parse import urlsplit

import github
import requests
from urllib3.exceptions import ConnectTimeoutError, MaxRetryError, NewConnectionError

from sluiceway.dashboard.github.endpoint import Endpoint
from sluiceway.dashboard.github.http import NoResponse, Request, Response

SECONDS = 30
"""How long to wait for a connection, and then for each part of an answer."""

API_VERSION = "2022-11-28"

# The library may log what it sends; nothing of it belongs in a job's log.
logging.getLogger("github").setLevel(logging.CRITICAL)


class PyGithubTransport:
    """A transport that leaves ``pacing`` seconds between two requests."""

    def __init__(self, endpoint: Endpoint, user_agent: str, pacing: float) -> None:
        self._graphql_url = endpoint.graphql_url
        self._rest = _client(endpoint, endpoint.api_url, user_agent, pacing)
        same = _origin(endpoint.api_url) == _origin(endpoint.graphql_url)
        self._graphql = (
            self._rest
            if same
            else _client(endpoint, _origin(endpoint.graphql_url), user_agent, pacing)
        )

    def __call__(self, request: Request) -> Response | NoResponse:
        """Send a request once, whatever comes of it."""
        client, url = (
            (self._rest, request.path) if request.path else (self._graphql, self._graphql_url)
        )
        body = None if request.body is None else dict(request.body)
        headers = {
            "X-GitHub-Api-Version": API_VERSION,
            **({"If-None-Match": request.etag} if request.etag else {}),
        }
        try:
            status, answered, text = client.requester.requestJson(
                request.verb, url, dict(request.parameters), headers, body
            )
            return Response(status, answered, json.loads(text) if text else None)
        except requests.exceptions.Timeout as error:
            return NoResponse(f"no answer in {SECONDS} seconds", sent=_was_sent(error))
        except requests.exceptions.RequestException as error:
            return NoResponse(_why(error), sent=_was_sent(error))
        except OSError:  # what requests raises, beside its own errors, where there is no such file
            return NoResponse(
                "the certificates that REQUESTS_CA_BUNDLE or CURL_CA_BUNDLE names aren't there",
                sent=False,
            )
        except RuntimeError:
            return NoResponse("it redirects to another address", sent=False)
        except ValueError:
            return NoResponse("the answer is no JSON", sent=True)


def _client(endpoint: Endpoint, url: str, user_agent: str, pacing: float) -> github.Github:
    return github.Github(
        auth=github.Auth.Token(endpoint.token.reveal()),
        base_url=url,
        timeout=SECONDS,
        user_agent=user_agent,
        retry=0,
        seconds_between_requests=pacing,
        seconds_between_writes=pacing * 4,
        lazy=True,
    )


def _origin(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc}"


def _why(error: requests.exceptions.RequestException) -> str:
    """Say why there was no connection. The error's own text may hold the password of a proxy."""
    if isinstance(error, requests.exceptions.SSLError):
        return "TLS failed, as where REQUESTS_CA_BUNDLE lacks the authority of its certificate"
    if isinstance(error, requests.exceptions.ProxyError):
        return "the proxy of HTTP_PROXY or HTTPS_PROXY can't be reached, or refuses"
    return "the connection failed"


def _was_sent(error: requests.exceptions.RequestException) -> bool:
    """Tell whether the request may have arrived: not where there never was a connection."""
    cause = error.args[0] if error.args else None
    if isinstance(cause, MaxRetryError):
        cause = cause.reason
    return not isinstance(cause, (ConnectTimeoutError, NewConnectionError))
