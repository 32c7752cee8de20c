"""Writes private kubeconfigs, and checks that a kubeconfig points at the recorder's own cluster."""

import json
import os
from pathlib import Path
from typing import Any

import yaml

from recorder.clusters.base import ClusterError


def write(path: Path, *, context: str, server: str, ca_file: Path, token: str) -> None:
    """Write a private kubeconfig whose only cluster, user and context are named ``context``."""
    cluster = {"server": server, "certificate-authority": str(ca_file)}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": context, "cluster": cluster}],
        "users": [{"name": context, "user": {"token": token}}],
        "contexts": [
            {
                "name": context,
                "context": {"cluster": context, "user": context, "namespace": "default"},
            }
        ],
        "current-context": context,
    }
    write_private(path, json.dumps(config, indent=2) + "\n")


def write_impersonating(path: Path, *, source: Path, user: str) -> None:
    """Write a copy of the kubeconfig ``source`` in which every user impersonates ``user``."""
    config = _load(source)
    for entry in config["users"]:
        entry["user"]["as"] = user
    write_private(path, json.dumps(config, indent=2) + "\n")


def check_server(kubeconfig: Path, *, context: str, server: str) -> None:
    """Raise ``ClusterError`` unless the current context is ``context`` and points at ``server``.

    The name of the context alone proves nothing, because the file may have been edited.
    """
    if read_server(kubeconfig, context=context) != server:
        raise ClusterError(
            f"refused: {kubeconfig.name} points {context} at a server "
            "that the recorder did not create"
        )


def read_server(kubeconfig: Path, *, context: str) -> str:
    """Return the server URL of ``context``. Raise ``ClusterError`` unless it is current."""
    config = _load(kubeconfig)
    if config.get("current-context") != context:
        raise ClusterError(
            f"refused: the current context of {kubeconfig.name} is not {context}, "
            "which the recorder created"
        )

    cluster_name = _find_entry(config, "contexts", context).get("context", {}).get("cluster")
    server = _find_entry(config, "clusters", cluster_name).get("cluster", {}).get("server")
    if not isinstance(server, str):
        raise ClusterError(f"refused: {kubeconfig.name} names no server for {context}")
    return server


def write_private(path: Path, text: str) -> None:
    """Create a file that has mode 0600 from the start, so that no other user can ever open it."""
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        file.write(text)


def replace_private(path: Path, text: str) -> None:
    """Create or replace a private file atomically."""
    temporary_path = path.with_name(f".{path.name}.new")
    temporary_path.unlink(missing_ok=True)
    write_private(temporary_path, text)
    temporary_path.replace(path)


def _load(kubeconfig: Path) -> dict[str, Any]:
    """Parse a kubeconfig. A missing or invalid file counts as empty."""
    try:
        config = yaml.safe_load(kubeconfig.read_text(encoding="utf-8"))
    except (OSError, yaml.YAMLError):
        return {}
    return config if isinstance(config, dict) else {}


def _find_entry(config: dict[str, Any], section: str, name: object) -> dict[str, Any]:
    for entry in config.get(section) or ():
        if isinstance(entry, dict) and entry.get("name") == name:
            return entry
    return {}
