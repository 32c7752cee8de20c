"""Downloads the charts of stacks that have the option ``repository``, once per job.

With ``--repo``, every helm command would download the repository's index again, and two renders
could get different charts.
"""

import os
from collections.abc import Sequence
from pathlib import Path

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.errors import explain_pull_failure
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

_PACKAGE_NAME = "chart.tgz"


def pull_charts(
    stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
) -> dict[str, Path | Failure]:
    """Return, by stack id, the package of each such chart, or why it could not be downloaded."""
    packages: dict[object, Path | Failure] = {}
    results = {}
    for stack in stacks:
        if "repository" not in stack.options:
            continue
        target = HelmTarget.from_stack(stack)
        key = (target.repository, target.chart, target.version)
        if key not in packages:
            packages[key] = _pull_chart(target, root, runner, private)
        results[stack.id] = packages[key]
    return results


def _pull_chart(target: HelmTarget, root: Path, runner: Runner, private: Path) -> Path | Failure:
    directory = private / f"pulled-{os.urandom(8).hex()}"
    directory.mkdir(0o700)
    outcome = runner.run(commands.pull_chart(target, root, directory))
    if not succeeded(outcome):
        return Failure(explain_pull_failure(outcome, target))

    # The repository chooses the file's name. A replay has no file.
    package = directory / _PACKAGE_NAME
    for download in [path for path in directory.iterdir() if path.is_file()]:
        download.rename(package)
    return package
