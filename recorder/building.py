"""Builds tools that are missing from their Go modules, into the asset cache.

Most are built in a module made for them alone: a module that is not the main one keeps none of its replacements, and
Kubernetes' own point into its repository, so that its staging modules are replaced by their releases instead.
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
"""How long one command of Go may take, in seconds: a slow machine needs half an hour for an API server."""

KUBERNETES = "k8s.io/kubernetes"
CRANE = "github.com/google/go-containerregistry"
OPENTOFU = "github.com/opentofu/opentofu"
PULUMI = "github.com/pulumi/pulumi"
TIME = "github.com/hashicorp/terraform-provider-time"
SHELF = Path(__file__).parent / "providers" / "source"


class BuildError(Exception):
    """A tool could not be built. The message says which, at which step, and what to do."""


@dataclass(frozen=True, slots=True)
class Recipe:
    """How the release ``version`` (without v; ``1.34`` is its newest patch) is built from ``package`` of ``module``.

    ``variable`` is the one that the linker sets to the version; without, the source knows it. ``source`` is the
    directory of a module that the recorder brings itself. ``beside`` are programs that the tool looks for in its own
    directory.
    """

    tool: str
    version: str
    module: str
    package: str
    variable: str = ""
    source: Path | None = None
    beside: tuple["Recipe", ...] = ()


_HELPERS = (
    Recipe("etcd", "3.6.13", "go.etcd.io/etcd/server/v3", "go.etcd.io/etcd/server/v3"),
    Recipe(
        "kwok",
        "0.7.0",
        "sigs.k8s.io/kwok",
        "sigs.k8s.io/kwok/cmd/kwok",
        "sigs.k8s.io/kwok/pkg/consts.Version",
    ),
    Recipe("kind", "0.33.0", "sigs.k8s.io/kind", "sigs.k8s.io/kind"),
    Recipe("crane", "0.22.1", CRANE, f"{CRANE}/cmd/crane", f"{CRANE}/cmd/crane/cmd.Version"),
    Recipe("rclone", "1.73.3", "github.com/rclone/rclone", "github.com/rclone/rclone"),
    Recipe(
        "provider-shelf",
        tools.PROVIDERS["provider-shelf"],
        "example.test/acme/shelf",
        ".",
        source=SHELF,
    ),
    Recipe("provider-time", tools.PROVIDERS["provider-time"], TIME, TIME),
)
_YAML_HOST = Recipe(
    "pulumi-language-yaml", "1.36.0", f"{PULUMI}-yaml", f"{PULUMI}-yaml/cmd/pulumi-language-yaml"
)


def recipe_for(tool: str, wanted: str) -> Recipe | None:
    """Return the recipe of a ``tool`` in the version ``wanted`` (as for ``tools.find``), None when there is none."""
    if wanted and tool in ("kubectl", *tools.CONTROL_PLANE):
        return Recipe(
            tool,
            wanted,
            KUBERNETES,
            f"{KUBERNETES}/cmd/{tool}",
            "k8s.io/component-base/version.gitVersion",
        )
    if wanted and tool in ("opentofu", "tofu"):
        return Recipe(tool, wanted, OPENTOFU, "./cmd/tofu")
    if wanted and tool == "pulumi":
        module, variable = f"{PULUMI}/pkg/v3", f"{PULUMI}/sdk/v3/go/common/version.Version"
        return Recipe(tool, wanted, module, f"{module}/cmd/pulumi", variable, beside=(_YAML_HOST,))
    if wanted and tool == "helm":
        module = f"helm.sh/helm/v{tools.version_numbers(wanted)[0]}"
        return Recipe(
            tool, wanted, module, f"{module}/cmd/helm", f"{module}/internal/version.version"
        )
    return next(
        (each for each in _HELPERS if each.tool == tool and tools.satisfies(each.version, wanted)),
        None,
    )


def build(recipe: Recipe, environment: Mapping[str, str] = os.environ) -> FoundTool:
    """Build ``recipe`` into the asset cache and return it. Raises ``BuildError``; then nothing is in the cache."""
    folder = tools.cache_directory(environment) / tools.TOOLS[recipe.tool].folder
    folder.mkdir(parents=True, exist_ok=True)
    # Beside its target, so that what was built is moved into place in one step.
    with tempfile.TemporaryDirectory(prefix=".build-", dir=folder) as directory:
        made = Path(directory) / recipe.tool
        _Go(recipe, Path(directory), environment).build(made)
        said = tools.read_version(recipe.tool, made, environment)
        if said is None or not tools.satisfies(said, recipe.version):
            raise BuildError(
                f"{recipe.tool} v{recipe.version} was built, but says it is {said or 'nothing'}"
            )
        target = folder / f"v{said}" / tools.TOOLS[recipe.tool].program
        if recipe.tool in tools.PROVIDERS:
            target = tools.provider_path(recipe.tool, environment)
        for other in recipe.beside:
            module = Path(directory, f"module-of-{other.tool}")
            module.mkdir()
            _Go(other, module, environment).build(made.with_name(other.tool))
        target.parent.mkdir(parents=True, exist_ok=True)
        for other in recipe.beside:
            made.with_name(other.tool).replace(target.with_name(other.tool))
        made.replace(target)
    return FoundTool(recipe.tool, f"v{said}", target, str(folder))


class _Go:
    """Go, at work on one recipe in a directory of its own."""

    def __init__(self, recipe: Recipe, directory: Path, environment: Mapping[str, str]) -> None:
        self._recipe = recipe
        self._directory = directory
        # A workspace of the person's would take the place of the module that is made here.
        self._environment = {**environment, "GOWORK": "off"}
        found = shutil.which("go", path=environment.get("PATH", ""))
        if found is None:
            raise BuildError(
                f"{recipe.tool} can't be built: go is not on PATH. Get it from https://go.dev/doc/install"
            )
        self._go = found

    def build(self, target: Path) -> None:
        """Build the recipe's package to ``target``."""
        recipe = self._recipe
        if recipe.source:
            self._build_in_place(recipe.source, "-s -w", target)
            return
        self._run("mod", "init", "build.invalid/build")
        module = json.loads(
            self._run("mod", "download", "-json", f"{recipe.module}@v{recipe.version}")
        )
        if recipe.module == OPENTOFU:
            self._build_in_place(Path(module["Dir"]), f"-s -w -X {OPENTOFU}/version.dev=no", target)
            return
        if recipe.module == KUBERNETES:
            self._run("mod", "edit", *self._replacements(module))
        self._run("get", f"{recipe.package}@{module['Version']}")
        flags = f"-s -w -X {recipe.variable}={module['Version']}" if recipe.variable else "-s -w"
        if recipe.module == "helm.sh/helm/v3":
            # As Helm's own build does. Without it, Helm 3 renders charts for Kubernetes 1.20.
            minor = tools.version_numbers(
                self._run("list", "-m", "-f={{.Version}}", "k8s.io/client-go")
            )[1]
            flags += f" -X {recipe.module}/pkg/chartutil.k8sVersionMinor={minor}"
        self._run("build", "-trimpath", f"-ldflags={flags}", "-o", str(target), recipe.package)

    def _build_in_place(self, source: Path, flags: str, target: Path) -> None:
        """Build with ``source`` as the main module, which keeps its replacements and its go.sum."""
        options = ("-trimpath", "-buildvcs=false", f"-ldflags={flags}")
        self._run("build", "-C", str(source), *options, "-o", str(target), self._recipe.package)

    def _replacements(self, module: Mapping[str, str]) -> Sequence[str]:
        """Return Kubernetes' staging modules as flags, each replaced by its release: v1.34.4 gives v0.34.4."""
        content = json.loads(self._run("mod", "edit", "-json", module["GoMod"]))
        release = "v0." + module["Version"].partition(".")[2]
        names = [replaced["Old"]["Path"] for replaced in content["Replace"]]
        return [f"-replace={name}={name}@{release}" for name in names]

    def _run(self, *arguments: str) -> str:
        """Run Go and return its stdout; its stderr goes to the person, who may wait for long."""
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
            raise BuildError(
                self._failed(arguments, f"not within {BUILD_SECONDS:g} seconds")
            ) from None
        if result.returncode:
            raise BuildError(self._failed(arguments, f"exit code {result.returncode}"))
        return result.stdout

    def _failed(self, arguments: Sequence[str], how: str) -> str:
        step = " ".join(arguments[:2] if arguments[0] == "mod" else arguments[:1])
        return f"{self._recipe.tool} v{self._recipe.version} could not be built: go {step} failed ({how})"
