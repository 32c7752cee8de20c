"""Installs missing tools into the asset cache.

A tool is downloaded from conda-forge, PyPI or GitHub if possible, and otherwise built with Go.
"""

import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from pathlib import Path

from recorder import building, sigterm, tools
from recorder.building import BuildError
from recorder.providers import pulumi_home
from recorder.tools import FoundTool, MissingTool, MissingToolError

INSTALL_SECONDS = 900.0
"""How long one installer command may take."""

_CONDA_PACKAGES = {
    "kubectl": "kubernetes-client",
    "helm": "kubernetes-helm",
    "kind": "kubernetes-kind",
    "tofu": "opentofu",
    "terraform": "terraform",
    "terragrunt": "terragrunt",
    "etcd": "etcd",
    "crane": "crane",
    "rclone": "rclone",
    "sops": "go-sops",
    "age-keygen": "age",
    tools.AWS_PROVIDER: "terraform-provider-aws",
    **dict.fromkeys(tools.CONTROL_PLANE, "kubernetes-server"),
}
"""The conda-forge package of each program."""

_PIP_LOCK_FILES = {
    tools.PULUMI_SDK: pulumi_home.SOURCE / "requirements.lock",
    tools.MOTO: Path(__file__).parent / "providers" / "moto" / "requirements.lock",
}
"""The lock file of each tool that is a virtual environment."""

_STDERR = 2

Installer = Callable[[], None]


def install(
    requirements: Iterable[tuple[str, str]], *, only_build: bool = False, guess: bool = False
) -> bool:
    """Install each missing tool that has an installer. Return False if any of them failed.

    Progress and errors go to stderr. With ``guess``, a tool that the recorder does not know is
    installed from the conda-forge package of the same name.
    """
    succeeded = True
    for name, wanted in dict.fromkeys(requirements):
        installers = _choose_installers(name, wanted, only_build=only_build, guess=guess)
        if installers and not _try_installers(name, wanted, installers):
            succeeded = False
    return succeeded


def _choose_installers(name: str, wanted: str, *, only_build: bool, guess: bool) -> list[Installer]:
    """Return the ways to install a tool, in the order in which to try them."""
    installers: list[Installer] = []
    if not only_build:
        if name == tools.PLUGIN:
            installers.append(partial(_install_helm_plugin, wanted))
        elif name in _PIP_LOCK_FILES:
            installers.append(partial(_install_with_pip, name, wanted))
        elif _has_conda_package(name, guess=guess):
            installers.append(partial(_install_with_conda, name, wanted))

    recipe = building.find_recipe(name, wanted)
    if recipe:
        installers.append(partial(_build_with_go, recipe))
    return installers


def _has_conda_package(name: str, *, guess: bool) -> bool:
    if tools.get_tool(name).program in _CONDA_PACKAGES:
        return True
    return guess and name not in tools.TOOLS


def _try_installers(name: str, wanted: str, installers: Sequence[Installer]) -> bool:
    """Run installers until the tool is found, and return whether it was."""
    for installer in installers:
        if isinstance(tools.find(name, wanted), FoundTool):
            return True
        try:
            installer()
        except (BuildError, MissingToolError, OSError) as error:
            _report(str(error))

    result = tools.find(name, wanted)
    if isinstance(result, MissingTool):
        requirement = tools.format_requirement(name, wanted)
        _report(f"{requirement} was not installed. Get it from {result.home}")
        return False
    return True


def _install_with_conda(name: str, wanted: str) -> None:
    conda = next(filter(shutil.which, ("micromamba", "mamba", "conda")), None)
    if conda is None:
        raise BuildError(f"to get {name} from conda-forge, put micromamba, mamba or conda on PATH")

    package = _CONDA_PACKAGES.get(tools.get_tool(name).program, name)
    constraint = f"={wanted}" if tools.is_pinned(wanted) else wanted
    directory = _install_directory(name, wanted, "conda-forge")
    channel_flags = ["--override-channels", "-c", "conda-forge"]
    _run([conda, "create", "-y", "-p", str(directory), *channel_flags, package + constraint])


def _install_helm_plugin(wanted: str) -> None:
    helm = tools.need("helm")
    directory = _install_directory(tools.PLUGIN, wanted, "github")
    directory.mkdir(parents=True, exist_ok=True)

    argv = [str(helm.path), "plugin", "install", "https://github.com/databus23/helm-diff"]
    argv.append(f"--version=v{wanted.removeprefix('>=')}")
    if not helm.version.startswith("v3."):
        # Helm 4 requires a signature by default, and a git repository has none.
        argv.append("--verify=false")
    _run(argv, HELM_PLUGINS=str(directory))


def _install_with_pip(name: str, wanted: str) -> None:
    directory = _install_directory(name, wanted, "pypi")
    _run([sys.executable, "-m", "venv", "--clear", str(directory)])

    pip = directory / "bin" / "pip"
    flags = ["--quiet", "--no-deps", "--require-hashes"]
    try:
        _run([str(pip), "install", *flags, "-r", str(_PIP_LOCK_FILES[name])])
    except BaseException:
        # A partial environment could report its version, and would then count as installed.
        shutil.rmtree(directory)
        raise


def _build_with_go(recipe: building.Recipe) -> None:
    _report(f"building {recipe.tool} v{recipe.version} with Go; a large tool takes many minutes")
    building.build(recipe)


def _install_directory(name: str, wanted: str, source: str) -> Path:
    # The name must start with a number for `tools.find` to search the directory.
    version = wanted.removeprefix(">=") or "0"
    return tools.cache_directory() / tools.get_tool(name).folder / f"v{version}-{source}"


def _run(argv: Sequence[str], **variables: str) -> None:
    _report(shlex.join(argv))
    try:
        result = sigterm.run(
            argv,
            env=os.environ | variables,
            stdin=subprocess.DEVNULL,
            # The recorder's own stdout may be JSON.
            stdout=_STDERR,
            timeout=INSTALL_SECONDS,
        )
    except subprocess.TimeoutExpired:
        raise BuildError(f"{argv[0]} did not finish within {INSTALL_SECONDS:g} seconds") from None

    if result.returncode:
        raise BuildError(f"{argv[0]} failed (exit code {result.returncode})")


def _report(message: str) -> None:
    sys.stderr.write(f"recorder: {message}\n")
