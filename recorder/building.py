"""Builds a missing tool from its Go module into the asset cache.

Most tools are built as a dependency of an empty, temporary module. Go ignores the ``replace``
directives of a dependency. That matters for Kubernetes, whose directives point at the staging
modules in its repository, so those modules are replaced with their published releases instead.
"""

import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from recorder import sigterm, tools
from recorder.tools import FoundTool

BUILD_SECONDS = 3600.0
"""How long one Go command may take. A slow machine needs half an hour for an API server."""

_KUBERNETES = "k8s.io/kubernetes"
_CRANE = "github.com/google/go-containerregistry"
_OPENTOFU = "github.com/opentofu/opentofu"
_PULUMI = "github.com/pulumi/pulumi"
_TIME_PROVIDER = "github.com/hashicorp/terraform-provider-time"

_STRIP_SYMBOLS = "-s -w"


class BuildError(Exception):
    """A tool could not be built or installed."""


@dataclass(frozen=True, slots=True)
class Recipe:
    """How to build one version of a tool from a ``package`` of a Go ``module``."""

    tool: str
    version: str
    """The version without ``v``. A prefix such as ``1.34`` means its newest patch."""
    module: str
    package: str
    version_variable: str = ""
    """The variable that the linker sets to the version, unless the source contains the version."""
    source: Path | None = None
    """The module's directory, if the recorder includes its source."""
    companions: tuple["Recipe", ...] = ()
    """Programs that the tool expects to find in its own directory."""


_HELPER_RECIPES = (
    Recipe(
        tool="etcd",
        version="3.6.13",
        module="go.etcd.io/etcd/server/v3",
        package="go.etcd.io/etcd/server/v3",
    ),
    Recipe(
        tool="kwok",
        version="0.7.0",
        module="sigs.k8s.io/kwok",
        package="sigs.k8s.io/kwok/cmd/kwok",
        version_variable="sigs.k8s.io/kwok/pkg/consts.Version",
    ),
    Recipe(tool="kind", version="0.33.0", module="sigs.k8s.io/kind", package="sigs.k8s.io/kind"),
    Recipe(
        tool="crane",
        version="0.22.1",
        module=_CRANE,
        package=f"{_CRANE}/cmd/crane",
        version_variable=f"{_CRANE}/cmd/crane/cmd.Version",
    ),
    Recipe(
        tool="rclone",
        version="1.73.3",
        module="github.com/rclone/rclone",
        package="github.com/rclone/rclone",
    ),
    Recipe(
        tool="provider-shelf",
        version=tools.PROVIDERS["provider-shelf"],
        module="example.test/acme/shelf",
        package=".",
        source=Path(__file__).parent / "providers" / "source",
    ),
    Recipe(
        tool="provider-time",
        version=tools.PROVIDERS["provider-time"],
        module=_TIME_PROVIDER,
        package=_TIME_PROVIDER,
    ),
)

_PULUMI_YAML_HOST = Recipe(
    tool="pulumi-language-yaml",
    version="1.36.0",
    module=f"{_PULUMI}-yaml",
    package=f"{_PULUMI}-yaml/cmd/pulumi-language-yaml",
)


def find_recipe(tool: str, wanted: str) -> Recipe | None:
    """Return the recipe for the ``wanted`` version of a tool, or None if it can't be built."""
    for recipe in _HELPER_RECIPES:
        if recipe.tool == tool and tools.satisfies(recipe.version, wanted):
            return recipe

    # The other tools can be built in any version, but one must be given.
    if not wanted:
        return None
    if tool == "kubectl" or tool in tools.CONTROL_PLANE:
        return Recipe(
            tool=tool,
            version=wanted,
            module=_KUBERNETES,
            package=f"{_KUBERNETES}/cmd/{tool}",
            version_variable="k8s.io/component-base/version.gitVersion",
        )
    if tool in ("opentofu", "tofu"):
        return Recipe(tool=tool, version=wanted, module=_OPENTOFU, package="./cmd/tofu")
    if tool == "pulumi":
        return Recipe(
            tool=tool,
            version=wanted,
            module=f"{_PULUMI}/pkg/v3",
            package=f"{_PULUMI}/pkg/v3/cmd/pulumi",
            version_variable=f"{_PULUMI}/sdk/v3/go/common/version.Version",
            companions=(_PULUMI_YAML_HOST,),
        )
    if tool == "helm":
        major = tools.version_numbers(wanted)[0]
        module = f"helm.sh/helm/v{major}"
        return Recipe(
            tool=tool,
            version=wanted,
            module=module,
            package=f"{module}/cmd/helm",
            version_variable=f"{module}/internal/version.version",
        )
    return None


def build(recipe: Recipe, environment: Mapping[str, str] = os.environ) -> FoundTool:
    """Build a tool into the asset cache. On failure, raise ``BuildError`` and cache nothing."""
    tool = tools.TOOLS[recipe.tool]
    cache = tools.cache_directory(environment) / tool.folder
    cache.mkdir(parents=True, exist_ok=True)

    # The build runs inside the cache, so that its result can be moved into place atomically.
    with tempfile.TemporaryDirectory(prefix=".build-", dir=cache) as scratch_name:
        scratch = Path(scratch_name)
        executable = scratch / recipe.tool
        _GoBuilder(recipe, scratch, environment).build(executable)
        version = _check_version(recipe, executable, environment)

        for companion in recipe.companions:
            module_directory = scratch / f"module-of-{companion.tool}"
            module_directory.mkdir()
            _GoBuilder(companion, module_directory, environment).build(scratch / companion.tool)

        if recipe.tool in tools.PROVIDERS:
            target = tools.provider_path(recipe.tool, environment)
        else:
            target = cache / f"v{version}" / tool.program
        target.parent.mkdir(parents=True, exist_ok=True)

        # The tool is moved last, so that it is never found without its companions.
        for companion in recipe.companions:
            (scratch / companion.tool).replace(target.with_name(companion.tool))
        executable.replace(target)

    return FoundTool(tool=recipe.tool, version=f"v{version}", path=target, place=str(cache))


def _check_version(recipe: Recipe, executable: Path, environment: Mapping[str, str]) -> str:
    """Return the version that a new executable reports, which must match its recipe."""
    version = tools.read_version(recipe.tool, executable, environment)
    if version is None or not tools.satisfies(version, recipe.version):
        raise BuildError(
            f"{recipe.tool} v{recipe.version} was built, but its version is {version or 'unknown'}"
        )
    return version


class _GoBuilder:
    """Runs the Go commands of one recipe in a scratch directory."""

    def __init__(self, recipe: Recipe, directory: Path, environment: Mapping[str, str]) -> None:
        go = shutil.which("go", path=environment.get("PATH", ""))
        if go is None:
            raise BuildError(
                f"{recipe.tool} can't be built: go is not on PATH. "
                "Get it from https://go.dev/doc/install"
            )

        self._go = go
        self._recipe = recipe
        self._directory = directory
        # A Go workspace of the user would override the temporary module.
        self._environment = {**environment, "GOWORK": "off"}

    def build(self, target: Path) -> None:
        recipe = self._recipe
        if recipe.source:
            self._build_as_main_module(recipe.source, _STRIP_SYMBOLS, target)
            return

        self._run("mod", "init", "build.invalid/build")
        output = self._run("mod", "download", "-json", f"{recipe.module}@v{recipe.version}")
        download = json.loads(output)

        if recipe.module == _OPENTOFU:
            linker_flags = f"{_STRIP_SYMBOLS} -X {_OPENTOFU}/version.dev=no"
            self._build_as_main_module(Path(download["Dir"]), linker_flags, target)
        else:
            self._build_as_dependency(download, target)

    def _build_as_main_module(self, source: Path, linker_flags: str, target: Path) -> None:
        """Build inside ``source``, so that its ``replace`` directives and its go.sum apply."""
        options = ["-trimpath", "-buildvcs=false", f"-ldflags={linker_flags}", "-o", str(target)]
        self._run("build", "-C", str(source), *options, self._recipe.package)

    def _build_as_dependency(self, download: Mapping[str, str], target: Path) -> None:
        recipe = self._recipe
        if recipe.module == _KUBERNETES:
            self._replace_staging_modules(download)
        self._run("get", f"{recipe.package}@{download['Version']}")

        linker_flags = _STRIP_SYMBOLS
        if recipe.version_variable:
            linker_flags += f" -X {recipe.version_variable}={download['Version']}"
        if recipe.module == "helm.sh/helm/v3":
            # Helm's own build sets this too. Without it, Helm 3 renders charts for Kubernetes 1.20.
            client_version = self._run("list", "-m", "-f={{.Version}}", "k8s.io/client-go")
            minor = tools.version_numbers(client_version)[1]
            linker_flags += f" -X {recipe.module}/pkg/chartutil.k8sVersionMinor={minor}"

        options = ["-trimpath", f"-ldflags={linker_flags}", "-o", str(target)]
        self._run("build", *options, recipe.package)

    def _replace_staging_modules(self, download: Mapping[str, str]) -> None:
        """Use the release of each staging module. For Kubernetes v1.34.4, that is v0.34.4."""
        go_mod = json.loads(self._run("mod", "edit", "-json", download["GoMod"]))
        minor_and_patch = download["Version"].partition(".")[2]
        modules = [directive["Old"]["Path"] for directive in go_mod["Replace"]]
        flags = [f"-replace={module}={module}@v0.{minor_and_patch}" for module in modules]
        self._run("mod", "edit", *flags)

    def _run(self, *arguments: str) -> str:
        """Run Go and return its stdout. Its stderr goes to the user, to show progress."""
        try:
            result = sigterm.run(
                [self._go, *arguments],
                cwd=self._directory,
                env=self._environment,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                timeout=BUILD_SECONDS,
            )
        except subprocess.TimeoutExpired:
            raise self._error(arguments, f"timed out after {BUILD_SECONDS:g} seconds") from None

        if result.returncode:
            raise self._error(arguments, f"exit code {result.returncode}")
        return result.stdout

    def _error(self, arguments: Sequence[str], cause: str) -> BuildError:
        subcommand = f"mod {arguments[1]}" if arguments[0] == "mod" else arguments[0]
        return BuildError(
            f"{self._recipe.tool} v{self._recipe.version} could not be built: "
            f"go {subcommand} failed ({cause})"
        )
