"""Kubeconfigs of the recorder's clusters: written privately, and refused where they lead to any other cluster."""

import json
import os
from pathlib import Path
from typing import Any

import yaml

from recorder.clusters.base import ClusterError


def write_private(path: Path, text: str) -> None:
    """Write ``text`` to a new file that nobody but the owner could ever read (mode 0600 from its first byte)."""
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        file.write(text)


def replace_private(path: Path, text: str) -> None:
    """Write ``text`` to ``path`` in one step, so that nobody reads half of it; the same mode."""
    aside = path.with_name(f".{path.name}.new")
    aside.unlink(missing_ok=True)
    write_private(aside, text)
    aside.replace(path)


def read_server(kubeconfig: Path, *, context: str) -> str:
    """Return the server of the current context of ``kubeconfig``; ``ClusterError`` unless that context is ``context``.

    The context's name is not enough for the caller to know the cluster as its own: a file can be changed.
    """
    content = _read(kubeconfig)
    current = content.get("current-context")
    if current != context:
        raise ClusterError(
            f"refused: the current context of {kubeconfig.name} is not {context}, which was made here"
        )
    cluster = _named(content, "contexts", context).get("context", {}).get("cluster")
    server = _named(content, "clusters", cluster).get("cluster", {}).get("server")
    if not isinstance(server, str):
        raise ClusterError(f"refused: {kubeconfig.name} names no server for {context}")
    return server


def check_server(kubeconfig: Path, *, context: str, server: str) -> None:
    """Raise ``ClusterError`` unless ``kubeconfig`` leads to ``server`` by ``context``."""
    if read_server(kubeconfig, context=context) != server:
        raise ClusterError(
            f"refused: {kubeconfig.name} leads {context} to a server that was not made here"
        )


def _read(kubeconfig: Path) -> dict[str, Any]:
    try:
        content = yaml.safe_load(kubeconfig.read_text(encoding="utf-8"))
    except (OSError, yaml.YAMLError):
        content = None
    return content if isinstance(content, dict) else {}


def _named(content: dict[str, Any], field: str, name: object) -> dict[str, Any]:
    entries = content.get(field)
    return next(
        (entry for entry in entries or () if isinstance(entry, dict) and entry.get("name") == name),
        {},
    )


def write(path: Path, *, context: str, server: str, ca_file: Path, token: str) -> None:
    """Write a kubeconfig of one cluster, one user and one context to ``path``, readable by the owner only.

    ``server`` is the API server's address, ``ca_file`` the certificate it is known by, ``token`` the user's.
    """
    content = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [
            {"name": context, "cluster": {"server": server, "certificate-authority": str(ca_file)}}
        ],
        "users": [{"name": context, "user": {"token": token}}],
        "contexts": [
            {
                "name": context,
                "context": {"cluster": context, "user": context, "namespace": "default"},
            }
        ],
        "current-context": context,
    }
    write_private(path, json.dumps(content, indent=2) + "\n")


def write_impersonating(path: Path, *, source: Path, user: str) -> None:
    """Copy the kubeconfig ``source`` to ``path``, so that each of its users acts as ``user``."""
    content = _read(source)
    for entry in content["users"]:
        entry["user"]["as"] = user
    write_private(path, json.dumps(content, indent=2) + "\n")
