"""A minimal client for setting up a local API server, and a helper that waits for a cluster."""

import contextlib
import http.client
import json
import ssl
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from recorder.clusters.base import ClusterError
from sluiceway.processes.signals import interrupted_by

REQUEST_SECONDS = 30.0
POLL_SECONDS = 0.05


class Api:
    """A client of the API server that listens on loopback at ``port``.

    The server's certificate is verified against ``ca_file`` even on loopback: another program may
    have taken the port, and must not see the token. A request raises ``ClusterError`` if there is
    no response within ``REQUEST_SECONDS``.
    """

    def __init__(self, port: int, ca_file: Path, token: str) -> None:
        self.port = port
        self.ca_file = ca_file
        self._token = token

    @property
    def address(self) -> str:
        """The server's URL, as written in a kubeconfig."""
        return f"https://127.0.0.1:{self.port}"

    def get(self, path: str) -> tuple[int, Any]:
        """Return the HTTP status and the body, which is None unless it is JSON."""
        return self._request("GET", path, None)

    def post(self, path: str, body: object) -> Any:
        """Return the response body. Raise ``ClusterError`` if the server rejects the request."""
        status, response_body = self._request("POST", path, body)
        if status not in (http.client.OK, http.client.CREATED):
            raise ClusterError(f"the API server answered {status} to a POST to {path}")
        return response_body

    def exists(self, path: str) -> bool:
        """Check whether a GET of ``path`` succeeds. An unreachable server counts as False."""
        try:
            status, _ = self.get(path)
        except ClusterError:
            return False
        return status == http.client.OK

    def _request(self, method: str, path: str, body: object) -> tuple[int, Any]:
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json"}
        payload = None if body is None else json.dumps(body)
        try:
            with contextlib.closing(self._connect()) as connection:
                connection.request(method, path, payload, headers)
                response = connection.getresponse()
                return response.status, _read_json(response)
        except (OSError, http.client.HTTPException) as error:
            raise ClusterError(
                f"the API server did not answer a {method} of {path} ({type(error).__name__})"
            ) from None

    def _connect(self) -> http.client.HTTPSConnection:
        tls = ssl.create_default_context(cafile=str(self.ca_file))
        # Unlike urllib, http.client ignores the proxy variables of the environment.
        return http.client.HTTPSConnection(
            "127.0.0.1", self.port, timeout=REQUEST_SECONDS, context=tls
        )


def _read_json(response: http.client.HTTPResponse) -> Any:
    content = response.read()
    if response.headers.get_content_type() != "application/json":
        return None
    return json.loads(content)


def wait_until(
    description: str,
    is_done: Callable[[], bool],
    *,
    seconds: float,
    pause: float = POLL_SECONDS,
    check: Callable[[], None] = lambda: None,
) -> None:
    """Poll ``is_done`` for at most ``seconds``.

    On a timeout or an interrupt, raise a ``ClusterError`` that starts with ``description``.
    ``check`` runs after each poll, and can end the wait early by raising.
    """
    deadline = time.monotonic() + seconds
    while not is_done():
        check()
        if interrupted_by():
            raise ClusterError(f"{description}: interrupted")
        if time.monotonic() > deadline:
            raise ClusterError(f"{description}: timed out after {seconds:g} seconds")
        time.sleep(pause)
