"""Sends one HTTP request through PyGithub. No other module imports that library.

PyGithub manages the connection, the headers, the pacing and the addresses of GitHub Enterprise
Server. Its retries are turned off, because it would repeat a write whose response was lost.
"""

import json
import logging
from urllib.parse import urlsplit

import github
from requests.exceptions import ProxyError, RequestException, SSLError, Timeout
from urllib3.exceptions import ConnectTimeoutError, MaxRetryError, NewConnectionError

from sluiceway.dashboard.github.endpoint import Endpoint
from sluiceway.dashboard.github.http import NoResponse, Request, Response

TIMEOUT_SECONDS = 30
"""How long to wait for a connection, and then for each part of the response."""

API_VERSION = "2022-11-28"

# The library can log what it sends, and none of that belongs in the job log.
logging.getLogger("github").setLevel(logging.CRITICAL)


class PyGithubTransport:
    """A transport that waits ``pacing`` seconds between two requests."""

    def __init__(self, endpoint: Endpoint, user_agent: str, pacing: float) -> None:
        self._graphql_url = endpoint.graphql_url
        self._rest_client = _create_client(endpoint, endpoint.api_url, user_agent, pacing)

        graphql_origin = _get_origin(endpoint.graphql_url)
        if graphql_origin == _get_origin(endpoint.api_url):
            self._graphql_client = self._rest_client
        else:
            self._graphql_client = _create_client(endpoint, graphql_origin, user_agent, pacing)

    def __call__(self, request: Request) -> Response | NoResponse:
        """Send a request once, and return any failure as a value."""
        try:
            return self._send(request)
        except RequestException as error:
            return NoResponse(_describe_error(error), sent=_may_have_arrived(error))
        except OSError:
            # requests raises a plain OSError if its file of certificates does not exist.
            reason = "the certificates that REQUESTS_CA_BUNDLE or CURL_CA_BUNDLE names don't exist"
            return NoResponse(reason, sent=False)
        except RuntimeError:
            return NoResponse("it redirects to another address", sent=False)
        except ValueError:
            return NoResponse("the response is not JSON", sent=True)

    def _send(self, request: Request) -> Response:
        if request.path:
            client, url = self._rest_client, request.path
        else:
            client, url = self._graphql_client, self._graphql_url

        headers = {"X-GitHub-Api-Version": API_VERSION}
        if request.etag:
            headers["If-None-Match"] = request.etag
        body = None if request.body is None else dict(request.body)

        status, response_headers, text = client.requester.requestJson(
            request.verb, url, dict(request.parameters), headers, body
        )
        return Response(status, response_headers, json.loads(text) if text else None)


def _create_client(endpoint: Endpoint, url: str, user_agent: str, pacing: float) -> github.Github:
    return github.Github(
        auth=github.Auth.Token(endpoint.token.reveal()),
        base_url=url,
        timeout=TIMEOUT_SECONDS,
        user_agent=user_agent,
        retry=0,
        seconds_between_requests=pacing,
        seconds_between_writes=pacing * 4,
        lazy=True,
    )


def _get_origin(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc}"


def _describe_error(error: RequestException) -> str:
    """Describe an error without its own message, which may contain the password of a proxy."""
    if isinstance(error, Timeout):
        return f"no response in {TIMEOUT_SECONDS} seconds"
    if isinstance(error, SSLError):
        return (
            "TLS failed, perhaps because REQUESTS_CA_BUNDLE lacks the authority of its certificate"
        )
    if isinstance(error, ProxyError):
        return "the proxy of HTTP_PROXY or HTTPS_PROXY can't be reached, or refuses the connection"
    return "the connection failed"


def _may_have_arrived(error: RequestException) -> bool:
    """Return False only if no connection was ever established."""
    cause = error.args[0] if error.args else None
    if isinstance(cause, MaxRetryError):
        cause = cause.reason
    return not isinstance(cause, (ConnectTimeoutError, NewConnectionError))
