"""Finds a wanted version of a tool in the asset cache, in ``KUBEBUILDER_ASSETS`` or on ``PATH``.

Each candidate is run and asked for its version, because the name of its directory may be wrong.
A wanted version is a string in one of four forms: exact (``1.34.0``), a prefix (``1.34``), a
minimum (``>=3.15.11``), or empty for any version.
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

from recorder.rules.loading import declared_variables, load_rules
from sluiceway.processes.temp_dirs import private_directory

VERSION_SECONDS = 20.0
"""How long a tool may take to print its version."""

CONTROL_PLANE = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")

PLUGIN = "helm-diff"
"""Helm's diff plugin, which is a directory rather than an executable on ``PATH``."""

PLUGIN_WANTED = ">=3.15.11"
"""The oldest version of the plugin that the Helm adapter supports."""

PLUGIN_FOLDER = "diff"
"""The name of the plugin's directory inside ``HELM_PLUGINS``."""

PROVIDERS = {"provider-shelf": "1.0.0", "provider-time": "0.14.2"}
"""The test providers of OpenTofu and Terraform, with their versions."""

MIRROR = "terraform-providers"
"""The folder of the asset cache that contains those providers, laid out as a filesystem mirror."""

AWS_PROVIDER = "provider-aws"
"""HashiCorp's AWS provider, for the live tests. conda-forge installs it as a separate mirror."""

PULUMI_SDK = "pulumi-sdk"
"""A Python with the package ``pulumi``, which runs the recorder's plugins for Pulumi."""

MOTO = "moto"
"""A Python with the package ``moto``, which is the fake AWS of the live tests."""

TERRAGRUNT = "terragrunt"

WRAPPED_BY_TERRAGRUNT = ("terraform", "1.15.5")
"""The tool that Terragrunt is recorded with, and its version."""

FLOORS = {
    PLUGIN: PLUGIN_WANTED,
    "etcd": ">=3.5.0",
    "kwok": ">=0.7.0",
    "kind": ">=0.33.0",
    "crane": ">=0.20.0",
    "rclone": ">=1.65.0",
    "sops": ">=3.9.0",
    PULUMI_SDK: "3.272.0",
    AWS_PROVIDER: "6.46.0",
    MOTO: "5.2.7",
    **PROVIDERS,
}
"""The wanted version of each helper tool. ``versions.yaml`` lists only the recorded tools."""

# A version of three numbers, or else of two, with no further number after it.
_FULL_VERSION = re.compile(r"\bv?(\d+\.\d+\.\d+)(?!\.?\d)")
_SHORT_VERSION = re.compile(r"(?<![\w.])v?(\d+\.\d+)(?!\.?\d)")

_NO_UPDATE_CHECK = {
    "CHECKPOINT_DISABLE": "1",
    "PULUMI_SKIP_UPDATE_CHECK": "1",
    "SOPS_DISABLE_VERSION_CHECK": "1",
}
_GO_ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
_AWS_PROVIDER_GLOB = "*/plugins/registry.terraform.io/hashicorp/aws/*/*/terraform-provider-*"
_KUBERNETES_RELEASES = "https://kubernetes.io/releases/download/"


@dataclass(frozen=True, slots=True)
class Tool:
    """How to find a tool and ask it for its version."""

    program: str
    folder: str
    """The tool's folder in the asset cache."""
    version_arguments: tuple[str, ...]
    home: str
    """Where a user can get the tool, usually a URL."""


def _python_with(package: str, *, folder: str) -> Tool:
    script = f"from importlib.metadata import version; print(version('{package}'))"
    home = f"PyPI: the package {package}, in a virtual environment"
    return Tool("python", folder, ("-I", "-c", script), home)


_PROGRAMS = (
    Tool("kubectl", "kubectl", ("version", "--client", "--output=json"), _KUBERNETES_RELEASES),
    Tool("helm", "helm", ("version", "--short"), "https://helm.sh/docs/intro/install/"),
    Tool(PLUGIN, "helm-plugins", ("version",), "https://github.com/databus23/helm-diff#install"),
    *(Tool(name, "kubernetes", ("--version",), _KUBERNETES_RELEASES) for name in CONTROL_PLANE),
    Tool("etcd", "etcd", ("--version",), "https://etcd.io/docs/latest/install/"),
    Tool("kwok", "kwok", ("--version",), "https://kwok.sigs.k8s.io/docs/user/installation/"),
    # Docker is asked for the engine's version, because the client alone is not enough.
    Tool(
        "docker",
        "docker",
        ("info", "--format={{.ServerVersion}}"),
        "https://docs.docker.com/engine/install/",
    ),
    Tool(
        "kind", "kind", ("version",), "https://kind.sigs.k8s.io/docs/user/quick-start/#installation"
    ),
    Tool("crane", "crane", ("version",), "https://github.com/google/go-containerregistry#crane"),
    Tool("sops", "sops", ("--version",), "https://getsops.io/docs/#download"),
    Tool("age-keygen", "age", ("--version",), "https://github.com/FiloSottile/age#installation"),
    Tool("rclone", "rclone", ("version",), "https://rclone.org/install/"),
    Tool(
        "terraform", "terraform", ("version",), "https://developer.hashicorp.com/terraform/install"
    ),
    Tool("tofu", "opentofu", ("version",), "https://opentofu.org/docs/intro/install/"),
    Tool(TERRAGRUNT, TERRAGRUNT, ("--version",), "https://docs.terragrunt.com/"),
    Tool("pulumi", "pulumi", ("version",), "https://www.pulumi.com/docs/install/"),
    Tool(AWS_PROVIDER, AWS_PROVIDER, (), "conda-forge: the package terraform-provider-aws"),
    *(
        Tool(name, MIRROR, (), "its source, with Go: https://go.dev/doc/install")
        for name in PROVIDERS
    ),
)

TOOLS = {tool.program: tool for tool in _PROGRAMS}
"""The tools that the recorder knows, by name. For most, the name is that of the program."""

TOOLS["opentofu"] = TOOLS["tofu"]
TOOLS[PULUMI_SDK] = _python_with("pulumi", folder=PULUMI_SDK)
TOOLS[MOTO] = _python_with("moto", folder=MOTO)

_version_cache: dict[tuple[str, int, int], str] = {}
"""The version of each executable by its path, modification time and size."""


class MissingToolError(Exception):
    """The wanted version of a tool was not found. The message says how to get it."""


@dataclass(frozen=True, slots=True)
class FoundTool:
    """The result of a successful search."""

    tool: str
    version: str
    """The version that the tool reported, such as ``v1.34.0``."""
    path: Path
    """The executable, or for Helm's plugin its directory."""
    place: str
    """The cache folder or environment variable through which the tool was found."""


@dataclass(frozen=True, slots=True)
class MissingTool:
    """The result of a failed search."""

    tool: str
    wanted: str
    looked: tuple[str, ...]
    """Each place that was searched, with the other versions that it has."""
    home: str

    @property
    def command(self) -> str | None:
        """The command that installs the tool. The recorder can't install Docker."""
        if self.tool == "docker":
            return None
        return f"sluiceway-recorder tools --install {format_requirement(self.tool, self.wanted)}"

    @property
    def advice(self) -> str:
        """A message that says where the recorder looked, and how to get the tool."""
        searched = f"looked in {'; '.join(self.looked)}."
        if self.tool not in TOOLS:
            return (
                f"{searched} Put it on PATH, or if conda-forge has it under that name, "
                f"run: {self.command}"
            )
        if self.command:
            return f"{searched} Run: {self.command}"
        return f"{searched} Get it from {self.home}"

    def __str__(self) -> str:
        name = f"{self.tool} {self.wanted}".rstrip()
        return f"{name} was not found: {self.advice}"


def need(name: str, wanted: str = "", environment: Mapping[str, str] = os.environ) -> FoundTool:
    """Find a tool like ``find``, but raise ``MissingToolError`` if it is missing."""
    result = find(name, wanted, environment)
    if isinstance(result, MissingTool):
        raise MissingToolError(str(result))
    return result


def find(
    name: str, wanted: str = "", environment: Mapping[str, str] = os.environ
) -> FoundTool | MissingTool:
    """Search for the ``wanted`` version of a tool, and return the first match.

    In the cache, the highest version is tried first.
    """
    tool = get_tool(name)
    searched = []
    for place, candidates in _list_candidates(tool, environment):
        other_versions = []
        for path in candidates:
            version = read_version(name, path, environment)
            if version is None:
                other_versions.append("one that reports no version")
            elif satisfies(version, wanted):
                return FoundTool(tool=name, version=f"v{version}", path=path, place=place)
            else:
                other_versions.append(f"v{version}")
        searched.append(f"{place} ({', '.join(other_versions) or 'none'})")
    return MissingTool(tool=name, wanted=wanted, looked=tuple(searched), home=tool.home)


def get_tool(name: str) -> Tool:
    """Return a known tool, or describe the tool of a third-party adapter."""
    if name in TOOLS:
        return TOOLS[name]
    program = load_rules(name).program or name
    return Tool(program=program, folder=name, version_arguments=(), home="the tool's maintainers")


def read_version(name: str, path: Path, environment: Mapping[str, str] = os.environ) -> str | None:
    """Return the version of the tool at ``path`` without the ``v``, or None if it reports none.

    A version is cached until the file changes. A failure is not cached.
    """
    executable = path / "bin" / "diff" if name == PLUGIN else path
    try:
        stat = executable.stat()
    except OSError:
        return None

    # Providers can't be asked for their version. Their path in the mirror determines it.
    if name in PROVIDERS:
        return PROVIDERS[name] if os.access(executable, os.X_OK) else None
    if name == AWS_PROVIDER:
        return path.parents[1].name
    if name == "age-keygen":
        # A build from source prints "(devel)" as its version, and any version will do.
        return "1.0.0" if os.access(executable, os.X_OK) else None

    if name == TERRAGRUNT and (version := _read_conda_version(executable)):
        # conda-forge's build prints "latest" as its version.
        return version

    cache_key = (str(executable), stat.st_mtime_ns, stat.st_size)
    if cache_key in _version_cache:
        return _version_cache[cache_key]

    if name in TOOLS:
        version = _run_version_command(executable, TOOLS[name].version_arguments, environment)
    else:
        version = _read_third_party_version(name, executable, environment)
    if version is not None:
        _version_cache[cache_key] = version
    return version


def satisfies(version: str, wanted: str) -> bool:
    if wanted.startswith(">="):
        return version_numbers(version) >= version_numbers(wanted)
    prefix = version_numbers(wanted)
    return version_numbers(version)[: len(prefix)] == prefix


def version_numbers(version: str) -> tuple[int, ...]:
    """Return the numbers in ``version``. As a sort key, this puts v4.10 after v4.3."""
    return tuple(int(number) for number in re.findall(r"\d+", version))


def is_pinned(wanted: str) -> bool:
    """Check whether ``wanted`` is a version or a prefix, rather than a minimum or empty."""
    return wanted[:1].isdigit()


def format_requirement(name: str, wanted: str) -> str:
    """Return the argument for ``tools --install``, such as ``helm=4.2.0`` or ``etcd``."""
    return f"{name}={wanted}" if is_pinned(wanted) else name


def cache_directory(environment: Mapping[str, str] = os.environ) -> Path:
    """Return the asset cache, ``${XDG_CACHE_HOME:-~/.cache}/sluiceway/assets``."""
    cache_home = environment.get("XDG_CACHE_HOME") or Path.home() / ".cache"
    return Path(cache_home, "sluiceway", "assets")


def provider_source(name: str) -> str:
    """Return a test provider's source address.

    It includes a host, so that OpenTofu and Terraform resolve it to the same provider.
    """
    return f"example.test/acme/{name.removeprefix('provider-')}"


def provider_path(name: str, environment: Mapping[str, str] = os.environ) -> Path:
    """Return the path in the mirror of a test provider's executable for this machine."""
    version = PROVIDERS[name]
    architecture = _GO_ARCHITECTURES.get(platform.machine(), platform.machine())
    directory = cache_directory(environment) / MIRROR / provider_source(name) / version
    return directory / f"{sys.platform}_{architecture}" / f"terraform-{name}_v{version}"


def _list_candidates(
    tool: Tool, environment: Mapping[str, str]
) -> Iterator[tuple[str, list[Path]]]:
    """Yield each place to search, in order, with the paths there that may be the tool."""
    cache = cache_directory(environment) / tool.folder
    if tool.program in PROVIDERS:
        yield str(cache), _keep_existing([provider_path(tool.program, environment)])
    elif tool.program == AWS_PROVIDER:
        yield str(cache), sorted(cache.glob(_AWS_PROVIDER_GLOB))
    elif tool.program == PLUGIN:
        # `helm plugin install` names the plugin's directory after its repository.
        names = [PLUGIN_FOLDER, PLUGIN]
        yield "HELM_PLUGINS", _search_helm_plugins(names, environment)
        yield str(cache), _search_cache(cache, names)
    else:
        yield str(cache), _search_cache(cache, [tool.program, f"bin/{tool.program}"])
        assets = environment.get("KUBEBUILDER_ASSETS")
        yield "KUBEBUILDER_ASSETS", _keep_existing([Path(assets, tool.program)]) if assets else []
        yield "PATH", _search_path(tool.program, environment)


def _search_cache(cache: Path, names: Sequence[str]) -> list[Path]:
    """Return each ``<cache>/<version>/<name>`` that exists, with the highest version first."""
    directories = [path for path in cache.glob("*") if re.match(r"v?\d", path.name)]
    directories.sort(key=lambda directory: version_numbers(directory.name), reverse=True)
    return _keep_existing(directory / name for directory in directories for name in names)


def _search_helm_plugins(names: Sequence[str], environment: Mapping[str, str]) -> list[Path]:
    candidates = []
    for directory in environment.get("HELM_PLUGINS", "").split(os.pathsep):
        if directory:
            candidates += [Path(directory, name) for name in names]
    return _keep_existing(candidates)


def _search_path(program: str, environment: Mapping[str, str]) -> list[Path]:
    """Return every match on ``PATH``, since a later one may have the wanted version."""
    matches = []
    for directory in environment.get("PATH", "").split(os.pathsep):
        match = shutil.which(program, path=directory)
        if match and match not in matches:
            matches.append(match)
    return [Path(match).absolute() for match in matches]


def _keep_existing(paths: Iterable[Path]) -> list[Path]:
    return [path for path in paths if path.exists()]


def _read_conda_version(executable: Path) -> str | None:
    """Return the version of the conda package that is named like ``executable`` and installed it."""
    records = executable.resolve().parents[1].glob(f"conda-meta/{executable.name}-[0-9]*.json")
    return next((record.name.split("-")[-2] for record in records), None)


def _read_third_party_version(
    name: str, executable: Path, environment: Mapping[str, str]
) -> str | None:
    """Try the two usual version commands, with the variables that the tool's adapter declares."""
    with private_directory() as state_directory:
        variables = {**environment, **declared_variables(load_rules(name), state_directory)}
        for argument in ("--version", "version"):
            version = _run_version_command(executable, [argument], variables)
            if version is not None:
                return version
    return None


def _run_version_command(
    executable: Path, arguments: Sequence[str], environment: Mapping[str, str]
) -> str | None:
    variables = {**environment, **_NO_UPDATE_CHECK}
    variables.pop("KUBECONFIG", None)
    try:
        result = subprocess.run(
            [str(executable), *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            env=variables,
            timeout=VERSION_SECONDS,
            check=False,
        )
    except (OSError, subprocess.TimeoutExpired):
        return None
    if result.returncode != 0:
        return None

    output = (result.stdout or result.stderr).decode("utf-8", "replace")
    match = _FULL_VERSION.search(output) or _SHORT_VERSION.search(output)
    return match[1] if match else None
