"""The HTTP proxy through which recorded tools reach the services by their written addresses.

A tool never sees a real port, so none gets into its output, a hash or the digest of a lock file. The proxy also speaks
TLS for the services, because Helm reads from a registry in plain HTTP only with a flag that the adapter does not give.
"""

import select
import socket
import ssl
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import partial
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from recorder.services.catalog import SERVICES

IDLE_SECONDS = 60.0
"""How long a connection may be silent, in seconds."""


@contextmanager
def open_proxy(ports: Mapping[str, int], directory: Path) -> Iterator[dict[str, str]]:
    """Lead to the services at their real ``ports``, and nowhere else; yield the variables that make a tool use it."""
    import trustme  # noqa: PLC0415 # heavy, and a replay does not need it

    authority, trusted = trustme.CA(), directory / "ca.pem"
    authority.cert_pem.write_to_path(trusted)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert(*(SERVICES[name].host for name in ports)).configure_cert(tls)
    routes = {SERVICES[name].address: port for name, port in ports.items()}
    with serve_on_loopback(partial(_Proxy, routes=routes, tls=tls)) as port:
        url = f"http://127.0.0.1:{port}"
        variables = {"http_proxy": url, "https_proxy": url, "no_proxy": "127.0.0.1,localhost"}
        yield {
            **variables,
            **{name.upper(): value for name, value in variables.items()},
            "SSL_CERT_FILE": str(trusted),
        }


@contextmanager
def serve_on_loopback(handler: Callable[..., BaseHTTPRequestHandler]) -> Iterator[int]:
    """Answer requests on loopback with ``handler``, in threads; yield the port."""
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


class ForwardingHandler(BaseHTTPRequestHandler):
    """A handler that can hand its request to another server on loopback."""

    timeout = IDLE_SECONDS
    rbufsize = 0  # the body stays in the socket, from where it is passed on

    def handle(self) -> None:
        """Answer. A client that hangs up or distrusts the certificate reports that itself."""
        with suppress(OSError):
            super().handle()

    def log_message(self, *_: Any) -> None:
        """Log nothing."""

    def forward(self, port: int, path: str) -> None:
        """Let the server at ``port`` answer this request. The next may be for another, so the connection ends."""
        del self.headers["Connection"]
        headers = (f"{name}: {value}" for name, value in self.headers.items())
        lines = (
            f"{self.command} {path} {self.request_version}",
            *headers,
            "Connection: close",
            "",
            "",
        )
        _relay(self.connection, port, "\r\n".join(lines).encode("latin-1"))


class _Proxy(ForwardingHandler):
    def __init__(self, *arguments: Any, routes: Mapping[str, int], tls: ssl.SSLContext) -> None:
        self._routes, self._tls = routes, tls
        super().__init__(*arguments)

    def do_CONNECT(self) -> None:
        if port := self._route(self.path):
            self.send_response_only(HTTPStatus.OK)
            self.end_headers()
            with self._tls.wrap_socket(self.connection, server_side=True) as client:
                _relay(client, port)

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        if port := self._route(url.netloc):
            self.forward(port, self.path.partition(url.netloc)[2] or "/")

    # the names that http.server calls
    do_DELETE = do_HEAD = do_PATCH = do_POST = do_PUT = do_GET  # noqa: N815

    def _route(self, address: str) -> int | None:
        if address not in self._routes:
            self.send_error(
                HTTPStatus.BAD_GATEWAY, f"this scenario's services are {', '.join(self._routes)}"
            )
        return self._routes.get(address)


def _relay(client: socket.socket, port: int, first: bytes = b"") -> None:
    """Send ``first`` to ``port``, then pass bytes both ways until one side is done."""
    with socket.create_connection(("127.0.0.1", port), IDLE_SECONDS) as server:
        server.sendall(first)
        if isinstance(client, ssl.SSLSocket):
            # decrypted already: select does not see it
            server.sendall(client.recv(client.pending()))
        while ready := select.select([client, server], [], [], IDLE_SECONDS)[0]:
            data = ready[0].recv(1 << 16)
            if not data:
                return
            (server if ready[0] is client else client).sendall(data)
