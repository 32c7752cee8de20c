"""Installs missing tools into the asset cache: from conda-forge or PyPI, or else built with Go."""

import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path

from recorder import building, sigterm, tools
from recorder.building import BuildError
from recorder.providers import pulumi_home
from recorder.tools import FoundTool, MissingToolError

INSTALL_SECONDS = 900.0
"""How long one installer may take, in seconds."""

_CONDA_PACKAGES = {
    "kubectl": "kubernetes-client",
    "helm": "kubernetes-helm",
    "kind": "kubernetes-kind",
    "tofu": "opentofu",
    tools.AWS_PROVIDER: "terraform-provider-aws",
    **dict.fromkeys(tools.CONTROL_PLANE, "kubernetes-server"),
    **{name: name for name in ("etcd", "crane", "rclone", "terraform")},
}
"""conda-forge's package for each program."""

_PIP_LOCKS = {
    tools.PULUMI_SDK: pulumi_home.SOURCE / "requirements.lock",
    tools.MOTO: Path(__file__).parent / "providers" / "moto" / "requirements.lock",
}
"""The lock file of each tool that is a virtual environment."""


def install(
    needed: Iterable[tuple[str, str]], *, only_build: bool = False, guess: bool = False
) -> bool:
    """Install each missing tool that can be installed. Return False if one failed; stderr says why.

    With ``guess``, a tool that the recorder does not know is taken from conda-forge's package of the same name.
    """
    fine = True
    for name, wanted in dict.fromkeys(needed):
        ways = list(_ways(name, wanted, only_build=only_build, guess=guess))
        for way in ways:
            if isinstance(tools.find(name, wanted), FoundTool):
                break
            try:
                way()
            except (BuildError, MissingToolError, OSError) as error:
                _say(str(error))
        if ways and not isinstance(missing := tools.find(name, wanted), FoundTool):
            _say(
                f"{tools.format_requirement(name, wanted)} was not installed. Get it from {missing.home}"
            )
            fine = False
    return fine


def _ways(name: str, wanted: str, *, only_build: bool, guess: bool) -> Iterator[Callable[[], None]]:
    if not only_build:
        if name == tools.PLUGIN:
            yield partial(_with_helm, wanted)
        elif name in _PIP_LOCKS:
            yield partial(_with_pip, name, wanted)
        elif tools.get_tool(name).program in _CONDA_PACKAGES or (guess and name not in tools.TOOLS):
            yield partial(_from_conda_forge, name, wanted)
    if recipe := building.recipe_for(name, wanted):
        yield partial(_with_go, recipe)


def _from_conda_forge(name: str, wanted: str) -> None:
    conda = next(filter(shutil.which, ("micromamba", "mamba", "conda")), None)
    if conda is None:
        raise BuildError(f"to get {name} from conda-forge, put micromamba, mamba or conda on PATH")
    package = _CONDA_PACKAGES.get(tools.get_tool(name).program, name) + (
        f"={wanted}" if wanted[:1].isdigit() else wanted
    )
    prefix = _place(name, wanted, "conda-forge")
    _run(
        [
            conda,
            "create",
            "-y",
            "-p",
            str(prefix),
            "--override-channels",
            "-c",
            "conda-forge",
            package,
        ]
    )


def _with_helm(wanted: str) -> None:
    helm, place = tools.need("helm"), _place(tools.PLUGIN, wanted, "github")
    place.mkdir(parents=True, exist_ok=True)
    # Helm 4 asks for a signature, and a git repository has none.
    unsigned = [] if helm.version.startswith("v3.") else ["--verify=false"]
    source = ["https://github.com/databus23/helm-diff", f"--version=v{wanted.removeprefix('>=')}"]
    _run([str(helm.path), "plugin", "install", *source, *unsigned], HELM_PLUGINS=str(place))


def _with_pip(name: str, wanted: str) -> None:
    place, lock = _place(name, wanted, "pypi"), _PIP_LOCKS[name]
    _run([sys.executable, "-m", "venv", "--clear", str(place)])
    try:
        _run(
            [
                str(place / "bin" / "pip"),
                "install",
                "--quiet",
                "--no-deps",
                "--require-hashes",
                "-r",
                str(lock),
            ]
        )
    except BaseException:
        # with some of its packages it would say its version, and count as installed
        shutil.rmtree(place)
        raise


def _with_go(recipe: building.Recipe) -> None:
    _say(f"building {recipe.tool} v{recipe.version} with Go; a large tool takes many minutes")
    building.build(recipe)


def _place(name: str, wanted: str, source: str) -> Path:
    return (
        tools.cache_directory()
        / tools.get_tool(name).folder
        / f"v{wanted.removeprefix('>=') or 0}-{source}"
    )


def _run(argv: Sequence[str], **variables: str) -> None:
    _say(shlex.join(argv))
    try:
        # Its stdout goes to stderr: ours may be JSON.
        done = sigterm.run(
            argv,
            env=os.environ | variables,
            stdin=subprocess.DEVNULL,
            stdout=2,
            timeout=INSTALL_SECONDS,
        )
    except subprocess.TimeoutExpired:
        raise BuildError(f"{argv[0]} did not finish within {INSTALL_SECONDS:g} seconds") from None
    if done.returncode:
        raise BuildError(f"{argv[0]} failed (exit code {done.returncode})")


def _say(words: str) -> None:
    sys.stderr.write(f"recorder: {words}\n")
