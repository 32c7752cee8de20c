"""The recorder's Kubernetes client, tested against a fake server on loopback."""

import base64
import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from recorder.clusters import client as client_module
from recorder.clusters.client import AdminError, KubeClient


class Server(BaseHTTPRequestHandler):
    """Responds according to the path, and records each request."""

    protocol_version = "HTTP/1.1"
    requests: list[tuple[str, str, str, str]]
    connections: set[tuple[str, int]]

    def do_GET(self) -> None:
        self._answer()

    def do_PATCH(self) -> None:
        self._answer()

    def _answer(self) -> None:
        content = self.rfile.read(int(self.headers.get("Content-Length") or 0)).decode()
        self.requests.append((self.command, self.path, self.headers.get("Authorization", ""), content))
        self.connections.add(self.client_address)
        status = int(self.path.strip("/")) if self.path.strip("/").isdigit() else 200
        body = b"CANARY" if self.path == "/rubbish" else json.dumps({"path": self.path}).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
        self.close_connection = self.path == "/once"

    def log_message(self, *_: object) -> None:
        """Suppress the access log."""


@pytest.fixture
def server() -> Iterator[ThreadingHTTPServer]:
    Server.requests, Server.connections = [], set()
    with ThreadingHTTPServer(("127.0.0.1", 0), Server) as instance:
        instance.daemon_threads = True
        thread = threading.Thread(target=instance.serve_forever, kwargs={"poll_interval": 0.01})
        thread.start()
        yield instance
        instance.shutdown()
        thread.join(10)


def kubeconfig(directory: Path, address: str, user: dict[str, str] | None = None) -> Path:
    path = directory / "kubeconfig"
    content = {
        "current-context": "mine",
        "contexts": [
            {"name": "other", "context": {"cluster": "other", "user": "other"}},
            {"name": "mine", "context": {"cluster": "mine", "user": "me"}},
        ],
        "clusters": [
            {"name": "other", "cluster": {"server": "http://192.0.2.1"}},
            {"name": "mine", "cluster": {"server": address, "certificate-authority-data": ""}},
        ],
        "users": [{"name": "other", "user": {}}, {"name": "me", "user": user or {}}],
    }
    path.write_text(json.dumps(content))
    return path


@pytest.fixture
def kube(server: ThreadingHTTPServer, tmp_path: Path) -> Iterator[KubeClient]:
    instance = KubeClient(kubeconfig(tmp_path, f"http://127.0.0.1:{server.server_port}", {"token": "t0ken"}), tmp_path)
    yield instance
    instance.close()


def test_requests_use_current_context_and_share_one_connection(kube: KubeClient) -> None:
    assert kube.get("/api") == {"path": "/api"}
    assert kube.send("PATCH", "/api/a", {"a": 1}, content_type="application/merge-patch+json") == 200
    assert Server.requests == [("GET", "/api", "Bearer t0ken", ""), ("PATCH", "/api/a", "Bearer t0ken", '{"a": 1}')]
    assert len(Server.connections) == 1


def test_a_connection_that_the_server_closed_is_opened_again(kube: KubeClient) -> None:
    kube.get("/once")
    assert kube.get("/again") == {"path": "/again"}
    assert len(Server.connections) == 2


def test_error_status_names_only_the_request(kube: KubeClient) -> None:
    with pytest.raises(AdminError, match="the API server answered 404 to a GET of /404"):
        kube.get("/404")
    assert kube.send("PATCH", "/404") == 404
    with pytest.raises(AdminError, match="the API server answered 500 to a PATCH of /500"):
        kube.send("PATCH", "/500")


def test_invalid_json_is_not_quoted(kube: KubeClient) -> None:
    with pytest.raises(AdminError) as error:
        kube.get("/rubbish")
    assert str(error.value) == "the API server did not answer a GET of /rubbish (JSONDecodeError)"


def test_unreachable_server_is_an_error(tmp_path: Path) -> None:
    kube = KubeClient(kubeconfig(tmp_path, "http://127.0.0.1:1"), tmp_path)
    with pytest.raises(AdminError, match=r"the API server did not answer a GET of /api \(ConnectionRefusedError\)"):
        kube.get("/api")


def test_silent_server_times_out(server: ThreadingHTTPServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client_module, "REQUEST_SECONDS", 0.2)
    server.shutdown()
    kube = KubeClient(kubeconfig(tmp_path, f"http://127.0.0.1:{server.server_port}"), tmp_path)
    with pytest.raises(AdminError, match=r"the API server did not answer a GET of /api \(TimeoutError\)"):
        kube.get("/api")


def test_embedded_certificate_is_written_to_private_file(tmp_path: Path) -> None:
    data = base64.b64encode(b"a certificate").decode()
    written = Path(client_module._ensure_file({"client-key-data": data}, "client-key", tmp_path))
    assert written.read_bytes() == b"a certificate"
    assert written.stat().st_mode & 0o777 == 0o600
    assert client_module._ensure_file({"client-key": "/elsewhere"}, "client-key", tmp_path) == "/elsewhere"


def test_get_is_retried_while_server_is_busy(kube: KubeClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client_module, "BUSY_PAUSES", (0, 0))
    with pytest.raises(AdminError, match="answered 429"):
        kube.get("/429")
    assert len(Server.requests) == 3
