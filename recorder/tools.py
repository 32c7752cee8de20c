"""Where tools of each version are found: the asset cache, ``KUBEBUILDER_ASSETS``, ``PATH``.

A version is what the tool says when it is run, never what a folder is called.
"""

import os
import platform
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from recorder.rules.loading import declared_variables, rules_of
from sluiceway.processes.temp_dirs import private_directory

VERSION_SECONDS = 20.0
"""How long a tool may take to say its version, in seconds."""

_VERSION = re.compile(r"\bv?(\d+\.\d+\.\d+)(?!\.?\d)")
_SHORT_VERSION = re.compile(r"(?<![\w.])v?(\d+\.\d+)(?!\.?\d)")
_NO_UPDATE_CHECK = {"CHECKPOINT_DISABLE": "1", "PULUMI_SKIP_UPDATE_CHECK": "1"}


class MissingToolError(Exception):
    """A tool is not there in the version that is wanted. The message says where it was looked for, how to get it."""


@dataclass(frozen=True, slots=True)
class Tool:
    """A program: its folder in the asset cache, the arguments that make it say its version, and its download page."""

    program: str
    folder: str
    arguments: tuple[str, ...]
    home: str


@dataclass(frozen=True, slots=True)
class FoundTool:
    """A tool that was found, with the version it gave itself (``v1.34.0``), and the place it lies in.

    ``path`` is the executable; for the plugin of Helm the plugin's directory, whose parent is ``HELM_PLUGINS``.
    """

    tool: str
    version: str
    path: Path
    place: str


@dataclass(frozen=True, slots=True)
class MissingTool:
    """A tool that was not found: ``looked`` names each place, with what lay there instead."""

    tool: str
    wanted: str
    looked: tuple[str, ...]
    home: str

    @property
    def command(self) -> str | None:
        """The command that installs it; None for Docker, whose engine is part of the system."""
        if self.tool == "docker":
            return None
        return f"sluiceway-recorder tools --install {format_requirement(self.tool, self.wanted)}"

    @property
    def advice(self) -> str:
        """Where it was looked for, and how to get it."""
        looked = f"looked in {'; '.join(self.looked)}."
        if self.tool not in TOOLS:
            return f"{looked} Put it on PATH, or if conda-forge has it under that name, run: {self.command}"
        return (
            f"{looked} Run: {self.command}" if self.command else f"{looked} Get it from {self.home}"
        )

    def __str__(self) -> str:
        name = f"{self.tool} {self.wanted}".rstrip()
        return f"{name} was not found: {self.advice}"


_RELEASES = "https://kubernetes.io/releases/download/"

PLUGIN = "helm-diff"
"""Helm's diff plugin: a directory, not an executable on PATH."""

PLUGIN_WANTED = ">=3.15.11"
"""The plugin that recordings are made with: the adapter's floor, or later."""

PLUGIN_FOLDER = "diff"
"""What the plugin's directory is called in one of ``HELM_PLUGINS``."""

CONTROL_PLANE = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")

_PLUGIN_EXECUTABLE = Path("bin", "diff")

PROVIDERS = {"provider-shelf": "1.0.0", "provider-time": "0.14.2"}
"""The providers of OpenTofu and Terraform. They can't be asked for their version: their place in the mirror says it."""

MIRROR = "terraform-providers"
"""The folder of the asset cache that holds them, laid out as a filesystem mirror."""

PULUMI_SDK = "pulumi-sdk"
"""A Python that has the package ``pulumi``. It runs the recorder's plugins for Pulumi."""

AWS_PROVIDER = "provider-aws"
"""HashiCorp's provider, for the live tests. conda-forge lays it out as a filesystem mirror of its own."""

MOTO = "moto"
"""A Python that has the package ``moto``, which stands in for AWS in the live tests."""

_MOTO_VERSION = ("-I", "-c", "from importlib.metadata import version; print(version('moto'))")
_MOTO = Tool("python", MOTO, _MOTO_VERSION, "PyPI: the package moto, in a virtual environment")
_SDK_VERSION = ("-I", "-c", "from importlib.metadata import version; print(version('pulumi'))")
_SDK = Tool(
    "python", PULUMI_SDK, _SDK_VERSION, "PyPI: the package pulumi, in a virtual environment"
)
_TOFU = Tool("tofu", "opentofu", ("version",), "https://opentofu.org/docs/intro/install/")

TOOLS: dict[str, Tool] = {
    tool.program: tool
    for tool in (
        Tool("kubectl", "kubectl", ("version", "--client", "--output=json"), _RELEASES),
        Tool("helm", "helm", ("version", "--short"), "https://helm.sh/docs/intro/install/"),
        Tool(
            PLUGIN, "helm-plugins", ("version",), "https://github.com/databus23/helm-diff#install"
        ),
        *(Tool(name, "kubernetes", ("--version",), _RELEASES) for name in CONTROL_PLANE),
        Tool("etcd", "etcd", ("--version",), "https://etcd.io/docs/latest/install/"),
        Tool("kwok", "kwok", ("--version",), "https://kwok.sigs.k8s.io/docs/user/installation/"),
        # Asked for its engine's version: a client alone is of no use.
        Tool(
            "docker",
            "docker",
            ("info", "--format={{.ServerVersion}}"),
            "https://docs.docker.com/engine/install/",
        ),
        Tool(
            "kind",
            "kind",
            ("version",),
            "https://kind.sigs.k8s.io/docs/user/quick-start/#installation",
        ),
        Tool(
            "crane", "crane", ("version",), "https://github.com/google/go-containerregistry#crane"
        ),
        Tool("rclone", "rclone", ("version",), "https://rclone.org/install/"),
        Tool(
            "terraform",
            "terraform",
            ("version",),
            "https://developer.hashicorp.com/terraform/install",
        ),
        _TOFU,
        Tool("pulumi", "pulumi", ("version",), "https://www.pulumi.com/docs/install/"),
        Tool(AWS_PROVIDER, AWS_PROVIDER, (), "conda-forge: the package terraform-provider-aws"),
        *(
            Tool(name, MIRROR, (), "its source, with Go: https://go.dev/doc/install")
            for name in PROVIDERS
        ),
    )
} | {"opentofu": _TOFU, PULUMI_SDK: _SDK, MOTO: _MOTO}
"""The tools that the recorder knows, by name."""

FLOORS = {
    PLUGIN: PLUGIN_WANTED,
    "etcd": ">=3.5.0",
    "kwok": ">=0.7.0",
    "kind": ">=0.33.0",
    "crane": ">=0.20.0",
}
FLOORS |= {
    "rclone": ">=1.65.0",
    PULUMI_SDK: "3.272.0",
    AWS_PROVIDER: "6.46.0",
    MOTO: "5.2.7",
    **PROVIDERS,
}
"""What is wanted of the tools that help to record, whose versions ``versions.yaml`` does not list."""


def format_requirement(name: str, wanted: str) -> str:
    """Return a tool as the command line takes it: ``helm=4.2.0``, or the name alone where a floor is wanted."""
    return f"{name}={wanted}" if wanted[:1].isdigit() else name


def find(
    name: str, wanted: str = "", environment: Mapping[str, str] = os.environ
) -> FoundTool | MissingTool:
    """Look for the tool ``name`` and return where it is, or where it was looked for.

    ``wanted`` is a whole version (``1.34.0``), the start of one (``1.34``: any patch of it), a floor (``>=3.15.11``)
    or empty for any. The first place that has one wins: in the cache the highest version, on PATH the first.
    """
    tool = get_tool(name)
    looked: list[str] = []
    for place, candidates in _places(tool, environment):
        others: list[str] = []
        for path in candidates:
            version = read_version(name, path, environment)
            if version is not None and satisfies(version, wanted):
                return FoundTool(name, f"v{version}", path, place)
            others.append(f"v{version}" if version else "one that does not answer")
        looked.append(f"{place} ({', '.join(others) or 'none'})")
    return MissingTool(name, wanted, tuple(looked), tool.home)


def get_tool(name: str) -> Tool:
    """Return the tool ``name``: one that the recorder knows, or one of another package."""
    return TOOLS.get(name) or Tool(rules_of(name).program or name, name, (), "whoever makes it")


def need(name: str, wanted: str = "", environment: Mapping[str, str] = os.environ) -> FoundTool:
    """Return what ``find`` finds; raises ``MissingToolError`` when there is nothing."""
    result = find(name, wanted, environment)
    if isinstance(result, MissingTool):
        raise MissingToolError(str(result))
    return result


def satisfies(version: str, wanted: str) -> bool:
    """Return whether ``version`` (without v) is what ``wanted`` asks for; see ``find``."""
    if wanted.startswith(">="):
        return version_numbers(version) >= version_numbers(wanted[2:])
    asked = version_numbers(wanted)
    return version_numbers(version)[: len(asked)] == asked


def read_version(name: str, path: Path, environment: Mapping[str, str] = os.environ) -> str | None:
    """Run the tool ``name`` at ``path``; return the version it says (without v), None when it says none in time.

    What it said is remembered for as long as its file stays the same; that it said nothing is not.
    """
    executable = path / _PLUGIN_EXECUTABLE if name == PLUGIN else path
    try:
        status = executable.stat()
    except OSError:
        return None
    if name in PROVIDERS:
        return PROVIDERS[name] if os.access(executable, os.X_OK) else None
    if name == AWS_PROVIDER:
        return path.parents[1].name
    key = (str(executable), status.st_mtime_ns, status.st_size)
    if name in TOOLS:
        version = _said.get(key) or _ask_version(executable, TOOLS[name].arguments, environment)
    else:
        version = _said.get(key) or _ask_other_tool(name, executable, environment)
    if version is not None:
        _said[key] = version
    return version


_said: dict[tuple[str, int, int], str] = {}


def _ask_other_tool(name: str, executable: Path, environment: Mapping[str, str]) -> str | None:
    """Ask a tool of another package in the two usual ways, with the variables that its adapter declares."""
    with private_directory() as state:
        variables = {**environment, **declared_variables(rules_of(name), state)}
        return _ask_version(executable, ["--version"], variables) or _ask_version(
            executable, ["version"], variables
        )


def _ask_version(
    executable: Path, arguments: Sequence[str], environment: Mapping[str, str]
) -> str | None:
    try:
        result = subprocess.run(
            [str(executable), *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            env={name: value for name, value in environment.items() if name != "KUBECONFIG"}
            | _NO_UPDATE_CHECK,
            timeout=VERSION_SECONDS,
            check=False,
        )
    except (OSError, subprocess.TimeoutExpired):
        return None
    said = (result.stdout or result.stderr).decode("utf-8", "replace")
    match = _VERSION.search(said) or _SHORT_VERSION.search(said)
    return match[1] if match and result.returncode == 0 else None


def cache_directory(environment: Mapping[str, str] = os.environ) -> Path:
    """Return the folder of the tools kept for the recorder: ``${XDG_CACHE_HOME:-~/.cache}/sluiceway/assets``."""
    cache = environment.get("XDG_CACHE_HOME")
    return (Path(cache) if cache else Path.home() / ".cache") / "sluiceway" / "assets"


def provider_source(name: str) -> str:
    """Return a provider's source address. With a host in it, both tools take it for the same provider."""
    return f"example.test/acme/{name.removeprefix('provider-')}"


def provider_path(name: str, environment: Mapping[str, str] = os.environ) -> Path:
    """Return where the mirror keeps a provider for this machine."""
    machine = {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
    folder = cache_directory(environment) / MIRROR / provider_source(name) / PROVIDERS[name]
    return folder / f"{sys.platform}_{machine}" / f"terraform-{name}_v{PROVIDERS[name]}"


def _places(tool: Tool, environment: Mapping[str, str]) -> Iterator[tuple[str, list[Path]]]:
    folder = cache_directory(environment) / tool.folder
    if tool.program in PROVIDERS:
        yield str(folder), _existing([provider_path(tool.program, environment)])
        return
    if tool.program == AWS_PROVIDER:
        yield (
            str(folder),
            sorted(
                folder.glob(
                    "*/plugins/registry.terraform.io/hashicorp/aws/*/*/terraform-provider-*"
                )
            ),
        )
        return
    if tool.program == PLUGIN:
        yield "HELM_PLUGINS", _plugins(environment.get("HELM_PLUGINS", ""))
        yield str(folder), _in_versions(folder, PLUGIN_FOLDER, PLUGIN)
        return
    yield str(folder), _in_versions(folder, tool.program, f"bin/{tool.program}")
    assets = environment.get("KUBEBUILDER_ASSETS")
    yield "KUBEBUILDER_ASSETS", _existing([Path(assets, tool.program)] if assets else [])
    on_path = (
        shutil.which(tool.program, path=entry)
        for entry in environment.get("PATH", "").split(os.pathsep)
    )
    yield "PATH", [Path(path).absolute() for path in dict.fromkeys(on_path) if path]


def _in_versions(folder: Path, *leaves: str) -> list[Path]:
    """Return ``<folder>/<version>/<leaf>`` of every version there is, with v or without, the highest first."""
    named = [path for path in folder.glob("*") if re.match(r"v?\d", path.name)]
    versions = sorted(named, key=lambda version: version_numbers(version.name), reverse=True)
    return _existing(version / leaf for version in versions for leaf in leaves)


def _plugins(paths: str) -> list[Path]:
    """Return where the plugin may lie: `helm plugin install` names its directory after the repository."""
    return _existing(
        Path(path, name)
        for path in paths.split(os.pathsep)
        if path
        for name in (PLUGIN_FOLDER, PLUGIN)
    )


def _existing(paths: Iterable[Path]) -> list[Path]:
    return [path for path in paths if path.exists()]


def version_numbers(version: str) -> tuple[int, ...]:
    """Return the numbers of ``version``, to sort by: v4.10 comes after v4.3."""
    return tuple(int(number) for number in re.findall(r"\d+", version))
