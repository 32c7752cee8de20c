"""One API server for a run of stories, with the documented account that can preview and can't write."""

import http.client
import json
import os
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import yaml

from recorder.clusters import kubeconfig
from recorder.clusters.api import Api, wait_until
from recorder.clusters.base import ClusterError
from recorder.clusters.local import LocalCluster
from tests.live.server import Server, Tree

ACCOUNT_FILE = Path(__file__).resolve().parents[2] / "examples/preview-account/account.yaml"
WAIT_SECONDS = 120
TOKEN_SECONDS = 86_400

_RBAC = "/apis/rbac.authorization.k8s.io/v1"
_ADMISSION = "/apis/admissionregistration.k8s.io/v1"
_COLLECTION_BY_KIND = {
    "ValidatingAdmissionPolicy": f"{_ADMISSION}/validatingadmissionpolicies",
    "ValidatingAdmissionPolicyBinding": f"{_ADMISSION}/validatingadmissionpolicybindings",
    "Namespace": "/api/v1/namespaces",
    "ServiceAccount": "/api/v1/namespaces/ci/serviceaccounts",
    "ClusterRole": f"{_RBAC}/clusterroles",
    "ClusterRoleBinding": f"{_RBAC}/clusterrolebindings",
}
_CPU_FIELDS = slice(11, 13)
"""User and system time in /proc/PID/stat, counted from the field after the command's name."""


class ConnectedServer(Server):
    """Keeps its connection open. A handshake for each request would take a third of a story's time."""

    def __init__(self, cluster: LocalCluster) -> None:
        super().__init__(cluster)
        self._connection = http.client.HTTPSConnection(
            "127.0.0.1", self._port, timeout=WAIT_SECONDS, context=self._context
        )

    def close(self) -> None:
        self._connection.close()

    def _request(
        self, method: str, where: str, body: Tree | None = None, form: str = "application/json"
    ) -> tuple[int, Tree]:
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": form, "Accept": "application/json"}
        try:
            self._connection.request(method, where, None if body is None else json.dumps(body).encode(), headers)
            response = self._connection.getresponse()
            return response.status, json.loads(response.read())
        except (OSError, http.client.HTTPException) as error:
            self._connection.close()
            raise ClusterError(f"{method} {where} got no answer: {error}") from error


class Cluster:
    """A control plane. ``server`` reads and changes it as its admin."""

    def __init__(self, local: LocalCluster, server: Server) -> None:
        self._local = local
        self.server = server
        self.deploy_kubeconfig = local.kubeconfig
        self.preview_kubeconfig = local.directory / "preview.kubeconfig"
        self._create_preview_account()

    def create_namespace(self, name: str) -> None:
        """Create a namespace, and wait until the preview account can read its key."""
        self.server.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        self.server.create(self._role_binding | {"metadata": {"name": "preview", "namespace": name}})
        key_path = f"/api/v1/namespaces/{name}/configmaps/kube-root-ca.crt"
        wait_until(f"the key of {name}", lambda: self._preview_api.exists(key_path), seconds=WAIT_SECONDS)

    def cpu_seconds(self) -> float:
        """Return what the control plane has used so far, or 0 on a system without /proc."""
        ticks = 0
        for process in self._local.processes.values():
            stat_file = Path(f"/proc/{process.pid}/stat")
            if stat_file.exists():
                ticks += sum(map(int, stat_file.read_text().rpartition(")")[2].split()[_CPU_FIELDS]))
        return ticks / os.sysconf("SC_CLK_TCK")

    def _create_preview_account(self) -> None:
        api = self._local.api
        for manifest in yaml.safe_load_all(ACCOUNT_FILE.read_bytes()):
            if manifest["kind"] == "RoleBinding":
                self._role_binding = manifest
            else:
                api.post(_COLLECTION_BY_KIND[manifest["kind"]], manifest)

        request = {"spec": {"expirationSeconds": TOKEN_SECONDS}}
        token = api.post("/api/v1/namespaces/ci/serviceaccounts/preview/token", request)["status"]["token"]
        kubeconfig.write(
            self.preview_kubeconfig, context="preview", server=api.address, ca_file=api.ca_file, token=token
        )
        self._preview_api = Api(api.port, api.ca_file, token)
        self.create_namespace("probe")
        wait_until("the policy of the preview account", self._refuses_writes, seconds=WAIT_SECONDS, pause=0.3)

    def _refuses_writes(self) -> bool:
        try:
            self._preview_api.post("/api/v1/namespaces/probe/configmaps", {"metadata": {"generateName": "probe-"}})
        except ClusterError:
            return True
        return False


@contextmanager
def open_cluster(minor: str) -> Iterator[Cluster]:
    # Jobs need a node to complete on.
    with LocalCluster(minor, nodes=1) as local, closing(ConnectedServer(local)) as server:
        yield Cluster(local, server)
