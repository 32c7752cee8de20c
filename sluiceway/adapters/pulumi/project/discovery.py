"""Finds the stacks of a project from its stack files, and checks those that have an entry."""

import os
import re
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem, Sighting
from sluiceway.adapters.encrypted_files import display_path
from sluiceway.adapters.pulumi.project.project_file import (
    Project,
    is_file,
    read_project,
    read_settings,
)
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside

_STACK_FILE = re.compile(r"Pulumi\.(?P<name>.+)(?P<suffix>\.json|\.yaml|\.yml)", re.DOTALL)
_STACK_NAME = re.compile(r"[A-Za-z0-9_.-]{1,100}")
_MAX_LISTED_STACKS = 8
_LINK_LEAVES_REPO = "is a link that leads out of the repo: replace it with its target"


def find_stacks(path: str, root: Path) -> list[Sighting]:
    """Return the stacks of the project in ``path``, and the files that only look like a stack's."""
    project = read_project(root / path)
    if project is None:
        return []
    project_file = display_path(project.file, root)
    if problem := _check_project_location(project, root):
        return [Sighting("", project_file, problem)]

    stacks = []
    for match in _match_stack_files(project):
        stack_file = display_path(project.stack_directory / match[0], root)
        problem = _check_stack_file(match["name"], match["suffix"], project, root)
        stacks.append(Sighting(match["name"], stack_file, problem))
    if stacks:
        return stacks

    if error := project.error:
        return [Sighting("", project_file, error.problem, error.line, harmless=True)]
    example_file = display_path(project.stack_file("NAME"), root)
    problem = (
        "is a project without a stack file, so it has no row: "
        f"commit {example_file} for each of its stacks"
    )
    return [Sighting("", project_file, problem, harmless=True)]


def check_stack(stack: Stack, root: Path) -> list[FileProblem]:
    """Check that the stack's project file is valid, and that the project has this stack."""
    project = read_project(root / stack.path)
    if project is None:
        problem = f"{stack.path} has no Pulumi.yaml: name the directory of a project"
        return [FileProblem("path", problem)]
    if error := project.error:
        return [FileProblem("path", error.problem, display_path(project.file, root), error.line)]

    if not stack.name:
        problem = f"is required: the name of Pulumi's stack. {_describe_stacks(stack.path, root)}"
        return [FileProblem("name", problem)]
    stack_file = project.stack_file(stack.name)
    if _STACK_NAME.fullmatch(stack.name) and is_file(stack_file):
        return []
    problem = (
        f"there is no {display_path(stack_file, root)}: correct the name, or commit that file. "
        f"{_describe_stacks(stack.path, root)}"
    )
    return [FileProblem("name", problem)]


def _describe_stacks(path: str, root: Path) -> str:
    names = [stack.name for stack in find_stacks(path, root) if not stack.problem]
    if not names:
        return "The project has no stack file"
    if len(names) > _MAX_LISTED_STACKS:
        names = [*names[:_MAX_LISTED_STACKS], "…"]
    return f"The project has: {', '.join(names)}"


def _match_stack_files(project: Project) -> Iterator[re.Match[str]]:
    try:
        file_names = sorted(os.listdir(project.stack_directory))  # noqa: PTH208 - only names
    except (OSError, ValueError):
        return
    for file_name in file_names:
        match = _STACK_FILE.fullmatch(file_name)
        if match is None or not is_file(project.stack_directory / file_name):
            continue
        if not _is_deployment_settings(match["name"], project.stack_directory / file_name):
            yield match


def _is_deployment_settings(stack_name: str, file: Path) -> bool:
    """Distinguish a file of Pulumi Deployments from that of a stack named ``dev.deploy``."""
    return stack_name.endswith(".deploy") and "settings" in read_settings(file)


def _check_stack_file(stack_name: str, suffix: str, project: Project, root: Path) -> str:
    if not _STACK_NAME.fullmatch(stack_name):
        return (
            "is not a stack file: a stack name has 1 to 100 letters, digits, `_`, `.` and `-`. "
            "Rename or remove it"
        )
    expected_file = project.stack_file(stack_name)
    if suffix != project.file.suffix:
        remedy = "remove it" if is_file(expected_file) else "rename it"
        return (
            f"is not read by Pulumi, which uses the extension of {project.file.name} "
            f"and reads {expected_file.name}: {remedy}"
        )
    if not _is_in_checkout(expected_file, root):
        return _LINK_LEAVES_REPO
    return ""


def _check_project_location(project: Project, root: Path) -> str:
    if not _is_in_checkout(project.file, root):
        return _LINK_LEAVES_REPO
    if not _is_in_checkout(project.stack_directory, root):
        return "has a `stackConfigDir` outside the repo: keep the stack files inside it"
    return ""


def _is_in_checkout(path: Path, root: Path) -> bool:
    # The root may be a subdirectory of the checkout.
    return is_inside(path, find_checkout_top(root) or root)
