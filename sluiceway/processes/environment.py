"""Builds the environment of a stack's tools.

A tool runs in its stack's directory, but a user who sets ``KUBECONFIG=kube.yaml`` means a path from
their own working directory. kubectl does not report a missing kubeconfig, and silently uses another
cluster. So the paths in known variables are made absolute.
"""

import os
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType

from sluiceway.processes.protocol import Command

# The methods of Path raise for an unreadable directory or an unknown ~user. os.path does not.
# ruff: noqa: PTH110, PTH111

SEAL_KEY = "SLUICEWAY_SEAL_KEY"
"""The variable with the user's own key for the digests of approved values."""

_ACTION_INPUT_PREFIX = "INPUT_"
"""No tool may see the inputs of the GitHub action, which include its token."""

_PATH_VARIABLES = frozenset(
    """
    HOME TMPDIR XDG_CACHE_HOME XDG_CONFIG_HOME XDG_DATA_HOME XDG_STATE_HOME XDG_RUNTIME_DIR
    SSL_CERT_FILE REQUESTS_CA_BUNDLE CURL_CA_BUNDLE NODE_EXTRA_CA_CERTS DOCKER_CONFIG GNUPGHOME
    KUBECACHEDIR KUBERC
    HELM_CACHE_HOME HELM_CONFIG_HOME HELM_DATA_HOME HELM_CONTENT_CACHE HELM_KUBECAFILE
    HELM_REGISTRY_CONFIG HELM_REPOSITORY_CACHE HELM_REPOSITORY_CONFIG
    AWS_CA_BUNDLE AWS_CONFIG_FILE AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE AWS_SHARED_CREDENTIALS_FILE
    AWS_WEB_IDENTITY_TOKEN_FILE
    AZURE_AUTH_LOCATION AZURE_CLIENT_CERTIFICATE_PATH AZURE_CONFIG_DIR AZURE_FEDERATED_TOKEN_FILE
    CLOUDSDK_AUTH_ACCESS_TOKEN_FILE CLOUDSDK_AUTH_CREDENTIAL_FILE_OVERRIDE CLOUDSDK_CONFIG
    GOOGLE_APPLICATION_CREDENTIALS
    PULUMI_CONFIG_PASSPHRASE_FILE PULUMI_HOME TF_CLI_CONFIG_FILE TF_PLUGIN_CACHE_DIR
    SOPS_AGE_KEY_FILE SOPS_AGE_SSH_PRIVATE_KEY_FILE SOPS_CONFIG
    """.split()  # noqa: SIM905 - grouped by tool, not one name per line
)
"""Variables with one path. ``TF_DATA_DIR`` is absent: it is meant to be relative to the module."""

_PATH_LIST_VARIABLES = frozenset({"HELM_PLUGINS", "KUBECONFIG", "PATH", "SSL_CERT_DIR"})

_COMMAND_VARIABLES = frozenset({"KUBECTL_EXTERNAL_DIFF"})
"""Variables with a command line. Its first word is a path only if it contains a slash."""

_CURRENT_DIRECTORY = Path()
_NO_VARIABLES: Mapping[str, str] = MappingProxyType({})


class DecryptedValue(str):
    """The value of a variable that was encrypted in its env file. For ``set``, it is a secret."""

    __slots__ = ()


def tool_environment(
    environ: Mapping[str, str],
    extra: Mapping[str, str] = _NO_VARIABLES,
    *,
    root: Path = _CURRENT_DIRECTORY,
    directory: Path = _CURRENT_DIRECTORY,
) -> dict[str, str]:
    """Return the tools' environment: ``environ`` without Sluiceway's own secrets, plus ``extra``.

    Paths in ``environ`` are relative to the working directory, and those in ``extra`` to ``root``.
    A path that exists only in the stack's ``directory`` stays relative.
    """
    inherited = {name: value for name, value in environ.items() if not is_own_secret(name)}
    return {
        **make_paths_absolute(inherited, _CURRENT_DIRECTORY, directory),
        **make_paths_absolute(extra, root, directory),
    }


def is_own_secret(name: str) -> bool:
    """Check whether a variable is one that Sluiceway keeps from all tools."""
    return name == SEAL_KEY or name.startswith(_ACTION_INPUT_PREFIX)


def command_environment(environment: Mapping[str, str], command: Command) -> dict[str, str]:
    """Apply the command's ``tuning``, ``without`` and ``env`` to the tools' environment."""
    return {**command.tuning, **_drop_variables(environment, command.without), **command.env}


def make_paths_absolute(
    variables: Mapping[str, str], base: Path, tool_directory: Path
) -> dict[str, str]:
    """Resolve the relative paths in known variables against ``base``."""
    resolved = dict(variables)
    for name, value in variables.items():
        if name in _PATH_LIST_VARIABLES:
            paths = [_make_absolute(path, base, tool_directory) for path in value.split(os.pathsep)]
            resolved[name] = os.pathsep.join(paths)
        elif name in _PATH_VARIABLES or (name in _COMMAND_VARIABLES and _starts_with_path(value)):
            resolved[name] = _make_absolute(value, base, tool_directory)
    return resolved


def missing_kubeconfig(environment: Mapping[str, str]) -> str:
    """Return the value of ``KUBECONFIG`` if none of its files exists, or else an empty string."""
    value = environment.get("KUBECONFIG", "")
    for path in filter(None, value.split(os.pathsep)):
        # A path is still relative only if it exists in the tool's directory.
        if not path.startswith("/") or os.path.exists(path):
            return ""
    return value


def _drop_variables(variables: Mapping[str, str], patterns: tuple[str, ...]) -> dict[str, str]:
    """Drop the variables that a pattern names. A pattern is a name, or a prefix and ``*``."""
    prefixes = tuple(pattern.removesuffix("*") for pattern in patterns if pattern.endswith("*"))
    return {
        name: value
        for name, value in variables.items()
        if name not in patterns and not name.startswith(prefixes)
    }


def _starts_with_path(command_line: str) -> bool:
    program, _, _ = command_line.partition(" ")
    return "/" in program


def _make_absolute(path: str, base: Path, tool_directory: Path) -> str:
    """Resolve one path, and expand ``~`` as a shell does. An empty path stays empty."""
    if not path or path.startswith("/"):
        return path

    absolute_path = str(Path(base.absolute(), os.path.expanduser(path)))
    if not os.path.exists(absolute_path) and os.path.exists(tool_directory / path):
        # The user meant the tool's own directory, and the tool will find it there.
        return path
    return absolute_path
