"""The adapter for Pulumi stacks."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import FileProblem, JobSteps, Sighting
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

# Each step loads what it needs when it is called: start-up is part of every preview.
# ruff: noqa: PLC0415


class PulumiAdapter:
    """``tool: pulumi``. The stack's ``name`` is its name in Pulumi."""

    tool = "pulumi"

    def options(self) -> Any:
        """Return the model of the options."""
        from sluiceway.adapters.pulumi.options import PulumiOptions

        return PulumiOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with the project file and the stack file."""
        from sluiceway.adapters.pulumi.projects import check

        return check(stack, root)

    @property
    def marks(self) -> Sequence[str]:
        """The names of a project file."""
        from sluiceway.adapters.pulumi.projects import PROJECT_FILES

        return PROJECT_FILES

    def find(self, path: str, root: Path) -> list[Sighting]:
        """Return a stack for each stack file of the project in ``path``."""
        from sluiceway.adapters.pulumi.projects import sightings

        return sightings(path, root)

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        """Return the steps that give a GitHub job the CLI, the programs' languages and packages, and a login."""
        from sluiceway.adapters.pulumi.job_steps import job_steps

        return job_steps(top, paths)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the program, plugins, packages and stack file that lie outside of the stack's directory."""
        from sluiceway.adapters.pulumi.projects import reads

        return reads(stack, root)

    def prepare(self, stacks: Sequence[Stack], root: Path, runner: Runner) -> dict[str, Failure]:  # noqa: ARG002
        """Prepare nothing: a program's packages are the workflow's to install."""
        return {}
