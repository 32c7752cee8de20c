"""Builds the environment of a stack's tools.

A tool runs in its stack's directory, and whoever wrote ``KUBECONFIG=kube.yaml`` stands elsewhere. kubectl says nothing
of a kubeconfig that is not there, and asks another cluster. So paths in known variables are made absolute.
"""

import os
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType

from sluiceway.processes.protocol import Command

SEAL_KEY = "SLUICEWAY_SEAL_KEY"
"""The variable with a key of somebody's own for the values that an approval covers."""

_PATHS = frozenset(
    """
    HOME TMPDIR XDG_CACHE_HOME XDG_CONFIG_HOME XDG_DATA_HOME XDG_STATE_HOME XDG_RUNTIME_DIR
    SSL_CERT_FILE REQUESTS_CA_BUNDLE CURL_CA_BUNDLE NODE_EXTRA_CA_CERTS DOCKER_CONFIG GNUPGHOME
    KUBECACHEDIR KUBERC
    HELM_CACHE_HOME HELM_CONFIG_HOME HELM_DATA_HOME HELM_CONTENT_CACHE HELM_KUBECAFILE HELM_REGISTRY_CONFIG
    HELM_REPOSITORY_CACHE HELM_REPOSITORY_CONFIG
    AWS_CA_BUNDLE AWS_CONFIG_FILE AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE AWS_SHARED_CREDENTIALS_FILE
    AWS_WEB_IDENTITY_TOKEN_FILE
    AZURE_AUTH_LOCATION AZURE_CLIENT_CERTIFICATE_PATH AZURE_CONFIG_DIR AZURE_FEDERATED_TOKEN_FILE
    CLOUDSDK_AUTH_ACCESS_TOKEN_FILE CLOUDSDK_AUTH_CREDENTIAL_FILE_OVERRIDE CLOUDSDK_CONFIG
    GOOGLE_APPLICATION_CREDENTIALS
    PULUMI_CONFIG_PASSPHRASE_FILE PULUMI_HOME TF_CLI_CONFIG_FILE TF_PLUGIN_CACHE_DIR
    """.split()  # noqa: SIM905 - a line for each tool, not one for each name
)
"""Variables that hold one path. ``TF_DATA_DIR`` is none of them: it is meant to count from each module's directory."""

_LISTS = frozenset({"HELM_PLUGINS", "KUBECONFIG", "PATH", "SSL_CERT_DIR"})
"""Variables that hold several, with ``:`` between."""

_PROGRAMS = frozenset({"KUBECTL_EXTERNAL_DIFF"})
"""Variables that hold a command: a path if there is a slash in its first word, else a name to look up."""


_HERE = Path()
_NOTHING: Mapping[str, str] = MappingProxyType({})


def tool_environment(
    environ: Mapping[str, str],
    extra: Mapping[str, str] = _NOTHING,
    *,
    root: Path = _HERE,
    directory: Path = _HERE,
) -> dict[str, str]:
    """Return the environment of a stack's tools: ``environ`` without Sluiceway's own secrets, plus ``extra``.

    Relative paths of ``environ`` count from the working directory, and those of ``extra`` from ``root``; what is found
    only in the stack's ``directory`` stays as it is.
    """
    passed = {
        name: value for name, value in environ.items() if not _is_any(name, ("INPUT_*", SEAL_KEY))
    }
    return with_absolute_paths(passed, _HERE, directory) | with_absolute_paths(
        extra, root, directory
    )


def command_environment(environment: Mapping[str, str], command: Command) -> dict[str, str]:
    """Return ``environment`` with what ``command`` adds and takes out."""
    kept = {
        name: value for name, value in environment.items() if not _is_any(name, command.without)
    }
    return dict(command.tuning) | kept | dict(command.env)


def _is_any(name: str, patterns: tuple[str, ...]) -> bool:
    return any(name == it or (it.endswith("*") and name.startswith(it[:-1])) for it in patterns)


def with_absolute_paths(
    variables: Mapping[str, str], base: Path, tool_directory: Path
) -> dict[str, str]:
    """Return ``variables`` with their relative paths counted from ``base``, where the person stands.

    A leading ``~`` is the home directory, as a shell has it. What is found only in ``tool_directory`` stays as it
    is: the tool finds it there. An empty entry of a list stays empty.
    """

    def place(path: str) -> str:
        if not path or path.startswith("/"):
            return path
        whole = str(Path(base.absolute(), os.path.expanduser(path)))  # noqa: PTH111 - Path's own raises
        elsewhere = not os.path.exists(whole) and os.path.exists(tool_directory / path)  # noqa: PTH110 - the same
        return path if elsewhere else whole

    def settle(name: str, value: str) -> str:
        if name in _LISTS:
            return os.pathsep.join(map(place, value.split(os.pathsep)))
        program = name in _PROGRAMS and "/" in value.partition(" ")[0]
        return place(value) if program or name in _PATHS else value

    return {name: settle(name, value) for name, value in variables.items()}


def missing_kubeconfig(environment: Mapping[str, str]) -> str:
    """Return the ``KUBECONFIG`` of tools where not one of its files is there, else nothing."""
    value = environment.get("KUBECONFIG", "")
    files = [path for path in value.split(os.pathsep) if path]
    # A relative one is there: with_absolute_paths() left it, because the tool finds it where it runs.
    return "" if any(not path.startswith("/") or os.path.exists(path) for path in files) else value  # noqa: PTH110
