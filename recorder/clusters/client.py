"""A Kubernetes client for the recorder's own requests, which are not recorded.

The recorder polls its cluster often. One open connection is much cheaper than starting kubectl for
every request.
"""

import base64
import http.client
import json
import ssl
import time
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

REQUEST_SECONDS = 30.0

BUSY_PAUSES = (0.25, 0.5, 1.0, 2.0, 4.0)
"""Seconds to wait before each retry. A server answers 429 until it has cached a new kind."""


class AdminError(Exception):
    """A request of the recorder failed, or the cluster did not reach the state it needs.

    The message names requests and objects, but never quotes a response.
    """


class KubeClient:
    """A client for the current context of ``kubeconfig``. It is not thread-safe.

    ``scratch`` is a private directory for certificates, which ``ssl`` can only load from files.
    """

    def __init__(self, kubeconfig: Path, scratch: Path) -> None:
        cluster, user = _read_current_context(kubeconfig)
        self._address = urlsplit(cluster["server"])
        self._tls = _create_tls_context(cluster, user, scratch)
        self._headers = {"Accept": "application/json"}
        if "token" in user:
            self._headers["Authorization"] = f"Bearer {user['token']}"
        self._connection: http.client.HTTPConnection | None = None

    def get(self, path: str) -> Any:
        """Return the response body. Raise ``AdminError`` if the request fails."""
        status, body = self._request("GET", path)
        for pause in BUSY_PAUSES:
            if status != http.client.TOO_MANY_REQUESTS:
                break
            time.sleep(pause)
            status, body = self._request("GET", path)

        if status != http.client.OK:
            raise AdminError(f"the API server answered {status} to a GET of {path}")
        return body

    def send(
        self, method: str, path: str, body: object = None, *, content_type: str = "application/json"
    ) -> int:
        """Send a write request and return its HTTP status. Raise ``AdminError`` for a 5xx."""
        status, _ = self._request(method, path, body, content_type=content_type)
        if status >= http.client.INTERNAL_SERVER_ERROR:
            raise AdminError(f"the API server answered {status} to a {method} of {path}")
        return status

    def close(self) -> None:
        """Close the connection. The next request opens a new one."""
        if self._connection is not None:
            self._connection.close()
            self._connection = None

    def _request(
        self, method: str, path: str, body: object = None, *, content_type: str = "application/json"
    ) -> tuple[int, Any]:
        payload = None if body is None else json.dumps(body)
        headers = {**self._headers, "Content-Type": content_type}
        is_new_connection = self._connection is None
        try:
            if self._connection is None:
                self._connection = self._connect()
            self._connection.request(method, path, payload, headers)
            response = self._connection.getresponse()
            return response.status, json.loads(response.read() or b"null")
        except (OSError, http.client.HTTPException, ValueError) as error:
            self.close()
            if is_new_connection:
                raise AdminError(
                    f"the API server did not answer a {method} of {path} ({type(error).__name__})"
                ) from None

        # The server may have closed the idle connection, so try once more on a new one.
        return self._request(method, path, body, content_type=content_type)

    def _connect(self) -> http.client.HTTPConnection:
        host = self._address.hostname or ""
        port = self._address.port
        if self._tls is None:
            return http.client.HTTPConnection(host, port, timeout=REQUEST_SECONDS)
        return http.client.HTTPSConnection(host, port, timeout=REQUEST_SECONDS, context=self._tls)


def _read_current_context(kubeconfig: Path) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the cluster and the user that the current context refers to."""
    config = yaml.safe_load(kubeconfig.read_text("utf-8"))
    context = _find_entry(config["contexts"], config["current-context"])["context"]
    cluster = _find_entry(config["clusters"], context["cluster"])["cluster"]
    user = _find_entry(config["users"], context["user"])["user"]
    return cluster, user


def _find_entry(entries: list[dict[str, Any]], name: str) -> dict[str, Any]:
    return next(entry for entry in entries if entry["name"] == name)


def _create_tls_context(
    cluster: dict[str, Any], user: dict[str, Any], scratch: Path
) -> ssl.SSLContext | None:
    if not cluster["server"].startswith("https:"):
        return None

    ca_file = _ensure_file(cluster, "certificate-authority", scratch)
    tls = ssl.create_default_context(cafile=ca_file)
    if "client-certificate" in user or "client-certificate-data" in user:
        certificate_file = _ensure_file(user, "client-certificate", scratch)
        key_file = _ensure_file(user, "client-key", scratch)
        tls.load_cert_chain(certificate_file, key_file)
    return tls


def _ensure_file(entry: dict[str, Any], key: str, scratch: Path) -> str:
    """Return the path under ``key``, or else write ``<key>-data`` to a file and return its path."""
    if key in entry:
        return str(entry[key])

    path = scratch / key
    path.touch(mode=0o600)
    path.write_bytes(base64.b64decode(entry[f"{key}-data"]))
    return str(path)
