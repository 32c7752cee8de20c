"""Where charts are had, on loopback: a repository (an index and files) and an OCI registry, both over TLS.

The registry is the recorder's. In front of it stands a server that wants a login for what lies below ``private``.
"""

import base64
import http
import ssl
import subprocess
from collections.abc import Mapping
from contextlib import ExitStack, closing
from functools import partial
from http.server import SimpleHTTPRequestHandler
from pathlib import Path
from types import TracebackType
from typing import Any, Self

from recorder import tools
from recorder.clusters.process_group import ProcessGroup
from recorder.services.proxy import ForwardingHandler, serve_on_loopback
from recorder.services.starting import start_process
from tests.live.repo import CANARY

SECONDS = 30.0

USER, PASSWORD = "robot", f"{CANARY}-p4ssw0rd"
OPEN, PRIVATE = "charts", "private"

_TEMPLATE = """apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-{{ .Chart.Name }}
data:
  version: CANARY-{{ .Chart.Version }}
""".replace("CANARY", CANARY)


class Charts:
    """The charts that were published: in the registry at ``host``, and below ``address`` as files.

    ``certificate`` is what both are known by, its key beside it; ``helm`` publishes.
    """

    def __init__(self, directory: Path, certificate: Path, helm: Path) -> None:
        self.files = directory / "files"
        self._environment = {"HOME": str(directory), "SSL_CERT_FILE": str(certificate)}
        self._packages = directory / "packages"
        self._helm = helm
        self.files.mkdir()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, certificate.with_suffix(".key"))
        with ExitStack() as stack:
            crane = start_process("registry", stack.enter_context(closing(ProcessGroup())))
            port = stack.enter_context(
                serve_on_loopback(partial(_Handler, directory=str(self.files), crane=crane, tls=tls))
            )
            self._held = stack.pop_all()
        self.host = f"127.0.0.1:{port}"
        self.address = f"https://{self.host}"

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._held.close()

    def publish(
        self, version: str, name: str = "app", place: str = OPEN, files: Mapping[str, str] | None = None
    ) -> str:
        """Publish a chart of one ConfigMap and ``files`` in both, and return its digest in the registry."""
        source = self._packages / name
        (source / "templates").mkdir(parents=True, exist_ok=True)
        (source / "Chart.yaml").write_text(f"apiVersion: v2\nname: {name}\nversion: {version}\n", encoding="utf-8")
        (source / "templates" / "all.yaml").write_text(_TEMPLATE, encoding="utf-8")
        for file, text in (files or {}).items():
            (source / file).parent.mkdir(exist_ok=True)
            (source / file).write_text(text, encoding="utf-8")
        shelf = self.files / place
        self._run("package", str(source), f"--destination={shelf}")
        self.index(place)
        if place == PRIVATE:
            self._run("registry", "login", self.host, f"--username={USER}", f"--password={PASSWORD}")
        pushed = self._run("push", str(shelf / f"{name}-{version}.tgz"), f"oci://{self.host}/{place}")
        return pushed.partition("Digest: ")[2].split()[0]

    def index(self, place: str, *, into: str = "", url: str = "") -> None:
        """Write an index of the files in ``place``, ``into`` another place; ``url`` is where they are said to be."""
        target = self.files / (into or place)
        target.mkdir(exist_ok=True)
        self._run("repo", "index", str(self.files / place), f"--url={url or f'{self.address}/{place}'}")
        (self.files / place / "index.yaml").replace(target / "index.yaml")

    def _run(self, *arguments: str) -> str:
        argv = [str(self._helm), *arguments]
        answer = subprocess.run(
            argv, env=self._environment, capture_output=True, text=True, timeout=SECONDS, check=False
        )
        assert answer.returncode == 0, answer.stderr
        return answer.stdout + answer.stderr


def missing() -> str:
    """Return where crane was looked for in vain; empty when it is there."""
    found = tools.find("crane")
    return "" if isinstance(found, tools.FoundTool) else f"an OCI registry: {found}"


class _Handler(ForwardingHandler, SimpleHTTPRequestHandler):
    """Answers with files, and below ``/v2/`` with what crane answers."""

    def __init__(self, client: Any, *arguments: Any, directory: str, crane: int, tls: ssl.SSLContext) -> None:
        self._crane = crane
        with tls.wrap_socket(client, server_side=True, do_handshake_on_connect=False) as secured:
            super().__init__(secured, *arguments, directory=directory)

    def do_GET(self) -> None:
        if self._may() and not self._passed_on():
            super().do_GET()

    def do_HEAD(self) -> None:
        if self._may() and not self._passed_on():
            super().do_HEAD()

    def do_POST(self) -> None:
        if self._may():
            self._passed_on()

    do_PATCH = do_PUT = do_POST  # noqa: N815 - the names that a handler has

    def _may(self) -> bool:
        known = f"Basic {base64.b64encode(f'{USER}:{PASSWORD}'.encode()).decode()}"
        if f"/{PRIVATE}/" not in self.path or self.headers.get("Authorization") == known:
            return True
        self.send_response(http.HTTPStatus.UNAUTHORIZED)
        self.send_header("WWW-Authenticate", 'Basic realm="charts"')
        self.send_header("Content-Length", "0")
        self.end_headers()
        return False

    def _passed_on(self) -> bool:
        if not self.path.startswith("/v2/"):
            return False
        self.forward(self._crane, self.path)
        return True
