"""Stand-ins for ``kind`` and ``docker`` in front of a local control plane, after the source of kind v0.33.0.

``python -m tests.live.kind COMMAND…`` runs a command that finds both on its PATH.
"""

import argparse
import base64
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest.mock import patch

import trustme
import yaml

from recorder.clusters import contents, control_plane, identity, process_group
from recorder.clusters.local import LocalCluster
from tests.recorder import compose
from tests.recorder.programs import write_program

_ADMINS = "kubeadm:cluster-admins"


def install(directory: Path, *, ready: bool = True) -> str:
    """Write both programs to ``directory``, and return a PATH with them. Unless ``ready``, no node ever is."""
    code = (
        f"import sys; sys.path.insert(0, {str(Path(__file__).parents[2])!r}); from tests.live.kind import kind; "
        f"kind({str(directory / 'clusters')!r}, ready={ready})"
    )
    version = '[ "$1" = version ] && exec echo "kind v0.33.0 go1.26.8 linux/amd64"'
    write_program(directory / "kind", f'{version}\nexec {shlex.join([sys.executable, "-c", code])} "$@"')
    write_program(directory / "docker", compose.script(directory))
    return f"{directory}{os.pathsep}{os.environ['PATH']}"


def kind(folder: str, *, ready: bool) -> None:
    """Be the program ``kind``, with its clusters in ``folder``."""
    parser = argparse.ArgumentParser("kind", allow_abbrev=False)
    parser.add_argument("command", nargs=2)
    for flag in ("--name", "--image", "--kubeconfig", "--wait"):
        parser.add_argument(flag, default="")
    given = parser.parse_args()
    place = Path(folder, given.name)
    match given.command:
        case ["get", "clusters"]:
            sys.stdout.writelines(f"{it.name}\n" for it in sorted(place.glob("*")))
        case ["delete", "cluster"]:
            for process in identity.read_identities(place / process_group.PROCESSES_FILE).values():
                identity.terminate(process)
        case ["create", "cluster"] if re.fullmatch(r"[a-z0-9.-]{1,50}", given.name):
            minor = ".".join(given.image.removeprefix("kindest/node:v").split(".")[:2])
            _create(place, minor, Path(given.kubeconfig), ready=ready)
        case _:
            sys.exit("ERROR: unknown command, or no valid cluster name")


def _create(place: Path, minor: str, kubeconfig: Path, *, ready: bool) -> None:
    plain, clients = control_plane.apiserver_command, trustme.CA()

    def apiserver(binary: Path, layout: control_plane.Layout, *, port: int) -> list[str]:
        clients.cert_pem.write_to_path(place / "clients.crt")
        return [*plain(binary, layout, port=port), "--client-ca-file=clients.crt"]

    with (
        patch.object(control_plane, "apiserver_command", apiserver),
        LocalCluster(minor, nodes=int(ready), directory=place) as cluster,
    ):
        binding = {
            "metadata": {"name": _ADMINS},
            "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
            "subjects": [{"kind": "Group", "name": _ADMINS}],
        }
        cluster.api.post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding)
        cluster.api.post("/api/v1/namespaces", {"metadata": {"name": "local-path-storage"}})
        if not ready:
            contents.create_node(cluster.api, f"{place.name}-control-plane")
            sys.stderr.write("WARNING: Timed out waiting for Ready\n")
        kubeconfig.touch(mode=0o600)
        kubeconfig.write_text(_kubeconfig(cluster, f"kind-{place.name}", clients), encoding="utf-8")
        cluster.detach()


def _kubeconfig(cluster: LocalCluster, name: str, clients: trustme.CA) -> str:
    admin = clients.issue_cert("admin.test", common_name="kubernetes-admin", organization_name=_ADMINS)
    pems = cluster.api.ca_file.read_bytes(), admin.cert_chain_pems[0].bytes(), admin.private_key_pem.bytes()
    authority, certificate, key = (base64.b64encode(pem).decode() for pem in pems)
    parts = {
        "cluster": {"server": cluster.api.address, "certificate-authority-data": authority},
        "user": {"client-certificate-data": certificate, "client-key-data": key},
        "context": {"cluster": name, "user": name},
    }
    lists = {f"{part}s": [{"name": name, part: content}] for part, content in parts.items()}
    return yaml.safe_dump({"apiVersion": "v1", "kind": "Config", "current-context": name, **lists})


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="kind-") as programs:
        command = subprocess.Popen(sys.argv[1:], env={**os.environ, "PATH": install(Path(programs))})
        # After a Ctrl-C the command still needs kind, to delete its clusters.
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        sys.exit(command.wait())
