"""An HTTP proxy that gives the services fixed addresses, such as ``registry.test:5000``.

Services listen on random ports. Through the proxy, a tool never sees such a port, so none ends up
in its output, in a hash or in the digest of a lock file. The proxy also terminates TLS, because
Helm reads from a plain HTTP registry only with a flag that the adapter does not pass.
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
"""How long a connection may be idle before it is closed."""

_SHUTDOWN_POLL_SECONDS = 0.05
_CHUNK_BYTES = 64 * 1024


@contextmanager
def open_proxy(ports: Mapping[str, int], directory: Path) -> Iterator[dict[str, str]]:
    """Run the proxy, and yield the environment variables that make a tool use it.

    ``ports`` has the real port of each service by name. The proxy refuses all other hosts.
    """
    import trustme  # noqa: PLC0415 # It is slow to import, and a replay does not need it.

    authority = trustme.CA()
    ca_file = directory / "ca.pem"
    authority.cert_pem.write_to_path(ca_file)
    hosts = [SERVICES[name].host for name in ports]
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert(*hosts).configure_cert(tls)

    routes = {SERVICES[name].address: port for name, port in ports.items()}
    with serve_on_loopback(partial(_ProxyHandler, routes=routes, tls=tls)) as proxy_port:
        url = f"http://127.0.0.1:{proxy_port}"
        lower_case = {"http_proxy": url, "https_proxy": url, "no_proxy": "127.0.0.1,localhost"}
        upper_case = {name.upper(): value for name, value in lower_case.items()}
        yield {**lower_case, **upper_case, "SSL_CERT_FILE": str(ca_file)}


@contextmanager
def serve_on_loopback(handler: Callable[..., BaseHTTPRequestHandler]) -> Iterator[int]:
    """Run an HTTP server in background threads, and yield its port."""
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        serve = partial(server.serve_forever, poll_interval=_SHUTDOWN_POLL_SECONDS)
        threading.Thread(target=serve, daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


class ForwardingHandler(BaseHTTPRequestHandler):
    """A request handler that can forward its request to another server on loopback."""

    timeout = IDLE_SECONDS

    # Without a read buffer, the request body stays in the socket and can be relayed from there.
    rbufsize = 0

    def handle(self) -> None:
        # A client that disconnects or rejects the certificate reports the error itself.
        with suppress(OSError):
            super().handle()

    def log_message(self, *_: Any) -> None:
        """Suppress the access log."""

    def forward(self, port: int, path: str) -> None:
        """Send the request to ``port``, and relay the response."""
        lines = [f"{self.command} {path} {self.request_version}"]
        for name, value in self.headers.items():
            if name.lower() != "connection":
                lines.append(f"{name}: {value}")
        # The connection can't be reused, because the next request may be for another server.
        lines.append("Connection: close")

        request_head = "\r\n".join(lines) + "\r\n\r\n"
        _relay(self.connection, port, request_head.encode("latin-1"))


class _ProxyHandler(ForwardingHandler):
    def __init__(self, *arguments: Any, routes: Mapping[str, int], tls: ssl.SSLContext) -> None:
        # These are set first, because the base class handles the request in its constructor.
        self._routes = routes
        self._tls = tls
        super().__init__(*arguments)

    def do_CONNECT(self) -> None:
        port = self._routes.get(self.path)
        if port is None:
            self._refuse()
            return

        self.send_response_only(HTTPStatus.OK)
        self.end_headers()
        with self._tls.wrap_socket(self.connection, server_side=True) as client:
            _relay(client, port)

    def do_GET(self) -> None:
        # In a request to a proxy, the path is the whole URL.
        address = urlsplit(self.path).netloc
        port = self._routes.get(address)
        if port is None:
            self._refuse()
            return

        path_and_query = self.path.partition(address)[2]
        self.forward(port, path_and_query or "/")

    do_DELETE = do_HEAD = do_PATCH = do_POST = do_PUT = do_GET  # noqa: N815 # http.server's names

    def _refuse(self) -> None:
        addresses = ", ".join(self._routes)
        self.send_error(HTTPStatus.BAD_GATEWAY, f"this scenario's services are {addresses}")


def _relay(client: socket.socket, port: int, request_head: bytes = b"") -> None:
    """Send ``request_head`` to ``port``, then copy bytes both ways until one side closes."""
    with socket.create_connection(("127.0.0.1", port), IDLE_SECONDS) as server:
        server.sendall(request_head)
        if isinstance(client, ssl.SSLSocket):
            # select() does not report bytes that are already decrypted and buffered.
            server.sendall(client.recv(client.pending()))

        while True:
            readable, _, _ = select.select([client, server], [], [], IDLE_SECONDS)
            if not readable:
                return
            source = readable[0]
            chunk = source.recv(_CHUNK_BYTES)
            if not chunk:
                return
            destination = server if source is client else client
            destination.sendall(chunk)
