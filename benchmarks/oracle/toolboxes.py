"""Sets each tool up for a run of stories."""

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from benchmarks.oracle.cluster import open_cluster
from benchmarks.oracle.product import Product
from benchmarks.oracle.stacks.base import Stack
from benchmarks.oracle.stacks.helm import HelmStack
from benchmarks.oracle.stacks.kubectl import KubectlStack
from benchmarks.oracle.stacks.pulumi import PulumiStack
from benchmarks.oracle.stacks.root_module import RootModule
from benchmarks.oracle.stacks.terragrunt import TerragruntUnit
from benchmarks.oracle.stage import Toolbox
from recorder import tools
from recorder.providers import mirror, pulumi_home
from tests.recorded import CLIENTS, MINORS

STACK_CLASSES: dict[str, type[Stack]] = {
    "kubectl": KubectlStack,
    "helm": HelmStack,
    "opentofu": RootModule,
    "terraform": RootModule,
    "terragrunt": TerragruntUnit,
    "pulumi": PulumiStack,
}

_SETTINGS = {
    # The tools run for a fraction of a second. Go's garbage collector and idle threads would add a third to that.
    "GOGC": "off",
    "GOMAXPROCS": "1",
    "GIT_CONFIG_NOSYSTEM": "1",
    "LC_ALL": "C.UTF-8",
    "NO_COLOR": "1",
}


@contextmanager
def open_toolbox(tool: str, directory: Path, product: Product) -> Iterator[Toolbox]:
    environment = _SETTINGS | {"HOME": str(directory)}
    if tool in ("kubectl", "helm"):
        minor = MINORS[-1]
        environment["PATH"] = _search_path(tools.need("kubectl", CLIENTS[minor]).path)
        with open_cluster(minor) as cluster:
            environment["KUBECONFIG"] = str(cluster.deploy_kubeconfig)
            yield Toolbox(tool, directory, product, environment, cluster)
        return

    programs = [tools.need(tool).path]
    if tool == "pulumi":
        environment |= pulumi_home.set_up(directory, tools.need(tools.PULUMI_SDK).path)
    else:
        tools.need("provider-shelf")
        environment |= mirror.set_up(directory)
    if tool == "terragrunt":
        programs.append(tools.need("opentofu").path)
    environment["PATH"] = _search_path(*programs)
    yield Toolbox(tool, directory, product, environment)


def _search_path(*programs: Path) -> str:
    directories = [str(program.parent) for program in (*programs, Path(sys.executable))]
    return os.pathsep.join([*directories, os.environ["PATH"]])
