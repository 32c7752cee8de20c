"""Services as containers and as processes, their proxy, and publishing charts to them."""

import http.client
import io
import ssl
import subprocess
import sys
import tarfile
from contextlib import closing
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from recorder.clusters import identity
from recorder.clusters.base import ClusterError
from recorder.services.charts import publish, remove_times
from recorder.services.proxy import ForwardingHandler, open_proxy, serve_on_loopback
from recorder.services.starting import open_services
from recorder.tools import MissingToolError
from tests.recorder import compose
from tests.recorder.programs import Machine, wait_until, write_program


@pytest.fixture
def docker(machine: Machine) -> Machine:
    write_program(machine.bin / "docker", compose.script(machine.root))
    return machine


def send_request(variables, url, method="GET", body=None):
    parts = urlsplit(url)
    proxy = urlsplit(variables[f"{parts.scheme}_proxy"]).netloc
    if parts.scheme == "https":
        trust = ssl.create_default_context(cafile=variables["SSL_CERT_FILE"])
        connection, url = http.client.HTTPSConnection(proxy, timeout=20, context=trust), parts.path
        connection.set_tunnel(parts.netloc)
    else:
        connection = http.client.HTTPConnection(proxy, timeout=20)
    with closing(connection):
        connection.request(method, url, body)
        response = connection.getresponse()
        return response.status, response.read()


@pytest.mark.parametrize(
    ("way", "calls"), [("machine", []), ("docker", ["pull charts", "up charts", "port charts 8080", "down"])]
)
def test_service_responds_at_fixed_address_and_is_removed(way, calls, request, tmp_path):
    machine, directory = request.getfixturevalue(way), tmp_path / "with a blank"
    with open_services(["charts"], directory) as variables:
        assert send_request(variables, "https://charts.test:8080/index.yaml")[0] == 404
        (directory / "charts/index.yaml").write_text("entries")
        assert send_request(variables, "http://charts.test:8080/index.yaml") == (200, b"entries")
        process = identity.read_identities(next(machine.root.glob("*/running"), directory / "processes.json"))["charts"]
    assert (machine.calls(), process.alive, directory.exists()) == (calls, False, False)


@pytest.mark.slow
def test_partly_started_containers_are_removed(docker, tmp_path):
    (docker.root / "fail").touch()
    with pytest.raises(ClusterError, match=r"start charts: .*no space left"), open_services(["charts"], tmp_path / "s"):
        pass
    assert docker.calls() == ["pull charts", "up charts", "down"]


def test_missing_compose_is_reported(machine, tmp_path):
    machine.install("docker", "29.0.1", script="echo unknown command; exit 1")
    with pytest.raises(ClusterError, match="unknown command"), open_services(["charts"], tmp_path / "s"):
        pass


def test_an_interrupt_does_not_wait_for_images(docker, tmp_path):
    (docker.root / "slow").touch()
    with pytest.raises(ClusterError, match="stopped"), open_services(["charts"], tmp_path / "s", docker.calls):
        pass
    assert docker.calls() == ["pull charts", "down"]


@pytest.mark.slow
def test_a_killed_recorder_leaves_no_container(docker, tmp_path):
    program = """import os, pathlib, sys
from recorder.services.starting import open_services
with open_services(["charts"], pathlib.Path(sys.argv[1])): os.kill(os.getpid(), 9)"""
    assert subprocess.run([sys.executable, "-c", program, tmp_path / "s"], timeout=60, check=False).returncode == -9
    wait_until(lambda: not (tmp_path / "s").exists())
    assert (docker.calls()[-1], list(docker.root.glob("*/running"))) == ("down", [])


def test_missing_or_crashing_program_is_reported(machine, tmp_path):
    with pytest.raises(MissingToolError, match="crane"), open_services(["registry"], tmp_path / "s"):
        pass
    machine.install("crane", "0.22.1", script="echo broken; exit 1")
    with pytest.raises(ClusterError, match=r"registry exited .*: broken"), open_services(["registry"], tmp_path / "s"):
        pass


class Echo(ForwardingHandler):
    rbufsize = -1

    def do_PUT(self):  # noqa: N802 # the name that http.server calls
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{self.headers['Host']}{self.path}".encode() + body)


def test_proxy_forwards_only_to_started_services(tmp_path):
    body = bytes(range(256)) * 4000
    with serve_on_loopback(Echo) as port, open_proxy({"registry": port}, tmp_path) as variables:
        for url in ("http://registry.test:5000/a", "https://registry.test:5000/a"):
            assert send_request(variables, url, "PUT", body) == (200, b"registry.test:5000/a" + body)
        assert send_request(variables, f"http://127.0.0.1:{port}/")[0] == 502
        with pytest.raises(OSError, match=r"services are registry\.test:5000"):
            send_request(variables, f"https://127.0.0.1:{port}/")


def test_pushed_chart_does_not_depend_on_packaging_time(tmp_path):
    pushed = []

    def helm(verb, subject, *flags):
        if verb == "push":
            pushed.append((Path(subject).read_bytes(), Path(subject).stat().st_mtime))
            return
        with tarfile.open(Path(flags[-1].partition("=")[2], "a-1.0.0.tgz"), "w:gz") as package:
            for name, text in {"a/Chart.yaml": b"name: a", "a/Chart.lock": b"generated: %d" % len(pushed)}.items():
                member = tarfile.TarInfo(name)
                member.size, member.mtime = len(text), len(pushed)
                package.addfile(member, io.BytesIO(text))
        remove_times(f"Successfully packaged chart and saved it to: {package.name!s}\n".encode(), tmp_path)

    for _ in range(2):
        publish("a", "registry", tmp_path, helm)
    assert pushed[0] == pushed[1]
    assert b"name: a" in pushed[0][0]
