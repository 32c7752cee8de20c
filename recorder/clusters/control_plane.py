"""The command lines and input files of a local control plane, modelled on envtest and kubeadm."""

import base64
import secrets
from dataclasses import dataclass
from pathlib import Path

from recorder.clusters import kubeconfig
from recorder.clusters.kubeconfig import write_private

SERVICE_IP_RANGE = "10.96.0.0/16"
"""The same range as kind's, because every dry run of a Service prints its first address."""

ADMIN = "admin"
_CONTROLLER_USER = "system:kube-controller-manager"
_SCHEDULER_USER = "system:kube-scheduler"
_KWOK_USER = "nodes"

_MASTERS = "system:masters"
_GROUP_BY_USER = {
    ADMIN: _MASTERS,
    # Otherwise each controller would need its own service account. Creating those one after the
    # other adds four seconds to every start.
    _CONTROLLER_USER: _MASTERS,
    _SCHEDULER_USER: "",
    _KWOK_USER: _MASTERS,
}

# etcd listens on Unix sockets, which need no free port and which other users can't reach. Their
# paths are relative to the working directory, to stay under the system's length limit. etcd
# requires the form host:port, and uses it as the file name.
_ETCD_CLIENT_URL = "unix://etcd:0"
_ETCD_PEER_URL = "unix://etcd-peer:0"

_P256_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551

# The DER bytes before and after the 32 bytes of a private key:
# SEQUENCE { INTEGER 1, OCTET STRING <key>, [0] OBJECT IDENTIFIER prime256v1 }
_EC_KEY_PREFIX = bytes.fromhex("30310201010420")
_EC_KEY_SUFFIX = bytes.fromhex("a00a06082a8648ce3d030107")


@dataclass(frozen=True, slots=True)
class Layout:
    """The paths of a control plane's files in its private ``directory``."""

    directory: Path

    @property
    def ca_file(self) -> Path:
        """The certificate that the API server generates on its first start, and its issuer."""
        return self.directory / "certs" / "apiserver.crt"

    @property
    def service_account_key(self) -> Path:
        """The private key that signs service account tokens."""
        return self.directory / "service-account.key"

    @property
    def token_file(self) -> Path:
        """The API server's CSV file of users and their tokens."""
        return self.directory / "tokens.csv"

    def kubeconfig(self, user: str) -> Path:
        if user == ADMIN:
            return self.directory / "kubeconfig"
        return self.directory / f"{user.replace(':', '-')}.kubeconfig"


def write_secrets(layout: Layout) -> dict[str, str]:
    """Write the token file and the service account key. Return the token of each user.

    Users get tokens because certificates would need openssl or a cryptography library.
    """
    tokens = {user: secrets.token_urlsafe(32) for user in _GROUP_BY_USER}
    rows = [f'{tokens[user]},{user},{user},"{group}"\n' for user, group in _GROUP_BY_USER.items()]
    write_private(layout.token_file, "".join(rows))
    write_private(layout.service_account_key, generate_ec_key())
    return tokens


def generate_ec_key() -> str:
    """Return a new P-256 private key in PEM (SEC 1).

    Such a key is only a random number and the name of its curve, so it needs no library.
    """
    private_number = 1 + secrets.randbelow(_P256_ORDER - 1)
    der = _EC_KEY_PREFIX + private_number.to_bytes(32, "big") + _EC_KEY_SUFFIX
    body = base64.encodebytes(der).decode("ascii")
    return f"-----BEGIN EC PRIVATE KEY-----\n{body}-----END EC PRIVATE KEY-----\n"


def write_kubeconfigs(layout: Layout, *, context: str, server: str, tokens: dict[str, str]) -> None:
    """Write a kubeconfig for each user, which trusts the server's own certificate."""
    for user, token in tokens.items():
        path = layout.kubeconfig(user)
        kubeconfig.write(path, context=context, server=server, ca_file=layout.ca_file, token=token)


def etcd_command(binary: Path) -> list[str]:
    return [
        str(binary),
        "--data-dir=etcd",
        # The data is thrown away, so etcd need not wait for the disk.
        "--unsafe-no-fsync",
        f"--listen-client-urls={_ETCD_CLIENT_URL}",
        f"--advertise-client-urls={_ETCD_CLIENT_URL}",
        f"--listen-peer-urls={_ETCD_PEER_URL}",
        f"--initial-advertise-peer-urls={_ETCD_PEER_URL}",
        f"--initial-cluster=default={_ETCD_PEER_URL}",
    ]


def apiserver_command(binary: Path, layout: Layout, *, port: int) -> list[str]:
    return [
        str(binary),
        f"--etcd-servers={_ETCD_CLIENT_URL}",
        f"--secure-port={port}",
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        # The Service "kubernetes" may not have a loopback endpoint, and no pod ever calls it.
        "--endpoint-reconciler-type=none",
        f"--cert-dir={layout.ca_file.parent}",
        f"--service-account-key-file={layout.service_account_key}",
        f"--service-account-signing-key-file={layout.service_account_key}",
        "--service-account-issuer=https://kubernetes.default.svc",
        f"--token-auth-file={layout.token_file}",
        "--authorization-mode=Node,RBAC",
        "--enable-admission-plugins=NodeRestriction",
        "--allow-privileged=true",
        f"--service-cluster-ip-range={SERVICE_IP_RANGE}",
    ]


def controller_manager_command(binary: Path, layout: Layout) -> list[str]:
    return [
        str(binary),
        f"--kubeconfig={layout.kubeconfig(_CONTROLLER_USER)}",
        f"--service-account-private-key-file={layout.service_account_key}",
        f"--root-ca-file={layout.ca_file}",
        f"--service-cluster-ip-range={SERVICE_IP_RANGE}",
        # kwok sends a heartbeat only about every ten minutes. Once a node has been marked as
        # unreachable, its pods never become ready again.
        "--node-monitor-grace-period=240h",
        "--leader-elect=false",
        # Port 0 turns off serving, so no free port is needed.
        "--secure-port=0",
    ]


def scheduler_command(binary: Path, layout: Layout) -> list[str]:
    return [
        str(binary),
        f"--kubeconfig={layout.kubeconfig(_SCHEDULER_USER)}",
        "--leader-elect=false",
        "--secure-port=0",
    ]


def kwok_command(binary: Path, layout: Layout) -> list[str]:
    """Return the command that simulates every kubelet, so pods become ready without running."""
    return [str(binary), f"--kubeconfig={layout.kubeconfig(_KWOK_USER)}", "--manage-all-nodes=true"]
