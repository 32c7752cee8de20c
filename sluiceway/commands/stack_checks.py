"""The checks of valid stacks that only ``sluiceway check`` runs.

An error here concerns one stack. Other commands still run, and fail or refuse only that stack.
"""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import NamedTuple

from sluiceway.adapters.base import Warns
from sluiceway.adapters.capabilities import NamesStore
from sluiceway.adapters.decryption import is_encrypted
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.project import Project
from sluiceway.config.file_checks import check_settings, parse_key_path
from sluiceway.config.reading import read_config
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import join_names, make_visible
from sluiceway.processes.env_files import EnvFileProblem, read_env_file
from sluiceway.processes.environment import tool_environment


class _Finding(NamedTuple):
    stack: Stack
    key: KeyPath
    """Relative to the stack's entry."""
    problem: str
    is_error: bool


def check_stacks(
    project: Project, environ: Mapping[str, str]
) -> tuple[list[Problem], list[Problem]]:
    """Return the errors and the warnings."""
    findings = [*_StackChecker(project, environ).check_all(), *_check_destroys(project)]

    errors: list[Problem] = []
    entry_errors: list[tuple[KeyPath, str]] = []
    entry_warnings: list[tuple[KeyPath, str]] = []
    for finding in findings:
        if entry := project.config.entry(finding.stack.id):
            messages = entry_errors if finding.is_error else entry_warnings
            messages.append((("stacks", entry.index, *finding.key), finding.problem))
        elif finding.is_error:
            # A stack without an entry gets no warnings.
            errors.append(Problem(finding.stack.path, 0, "", finding.problem))
    if not entry_errors and not entry_warnings:
        return errors, []

    # The file is read again only if a finding needs its line number.
    reading = read_config(project.root)
    errors += reading.locate(entry_errors)
    errors.sort(key=lambda error: (error.file, error.line))
    return errors, list(reading.locate(entry_warnings))


class _StackChecker:
    def __init__(self, project: Project, environ: Mapping[str, str]) -> None:
        self._project = project
        self._root = project.root
        self._environ = dict(environ)
        self._find_adapter = cache(find_adapter)
        self._read_env_file = cache(lambda name: read_env_file(self._root / name))
        self._stacks_by_store: dict[tuple[type, str], Stack] = {}

    def check_all(self) -> Iterator[_Finding]:
        for stack in self._project.stacks:
            if stack.origin != "unasked":
                yield from self._check(stack)

    def _check(self, stack: Stack) -> Iterator[_Finding]:
        yield from self._check_env_files(stack)
        variables, is_environment_known = self._read_variables(stack)

        adapter = self._find_adapter(stack.tool)
        for setting in check_settings(stack, self._root, adapter):
            yield _Finding(stack, ("set", setting.key), setting.problem, is_error=True)

        if isinstance(adapter, Warns) and (self._root / stack.path).exists():
            for warning in adapter.warnings(stack, self._root, self._environ | variables):
                # An env file that can't be read here may set what a warning asks for.
                if warning.fails_preview or is_environment_known:
                    key = parse_key_path(warning.key)
                    yield _Finding(stack, key, warning.problem, warning.fails_preview)

        if isinstance(adapter, NamesStore) and is_environment_known:
            yield from self._check_store(stack, adapter, variables)

    def _check_env_files(self, stack: Stack) -> Iterator[_Finding]:
        for name in stack.env_files:
            content = self._read_env_file(name)
            has_ciphertext = isinstance(content, EnvFileProblem) and content.is_encrypted
            if has_ciphertext and not is_encrypted(self._root / name, self._root):
                problem = (
                    f"{make_visible(name)} has SOPS ciphertext without its metadata, so it can't "
                    "be decrypted: encrypt the whole file with sops"
                )
                yield _Finding(stack, ("envFile",), problem, is_error=True)

    def _read_variables(self, stack: Stack) -> tuple[dict[str, str], bool]:
        """Return the variables of the stack's env files, and whether all files could be read."""
        variables: dict[str, str] = {}
        is_complete = True
        for name in stack.env_files:
            content = self._read_env_file(name)
            if isinstance(content, EnvFileProblem):
                is_complete = False
            else:
                variables.update(content)
        return variables, is_complete

    def _check_store(
        self, stack: Stack, adapter: NamesStore, variables: Mapping[str, str]
    ) -> Iterator[_Finding]:
        """Warn if an earlier stack has the same release, state or inventory."""
        environment = tool_environment(
            self._environ, variables, root=self._root, directory=self._root / stack.path
        )
        store = adapter.store(stack, self._root, environment)
        if not store:
            return
        first = self._stacks_by_store.setdefault((type(adapter), store), stack)
        if first is stack:
            return

        # The warning needs an entry to point at.
        subject, other = (stack, first) if self._project.config.entry(stack.id) else (first, stack)
        problem = (
            f"`{make_visible(subject.id)}` has the same release, state or inventory as "
            f"`{make_visible(other.id)}`, so each would undo the other: give it its own, or remove "
            "one of the two entries"
        )
        yield _Finding(subject, (), problem, is_error=False)


def _check_destroys(project: Project) -> Iterator[_Finding]:
    dependents: dict[str, list[str]] = {}
    living_stacks = [stack for stack in project.stacks if not stack.destroy]
    for stack in living_stacks:
        for dependency in stack.depends_on:
            dependents.setdefault(dependency, []).append(f"`{make_visible(stack.id)}`")

    for stack in project.stacks:
        if stack.destroy and stack.id in dependents:
            problem = (
                f"is refused while other stacks depend on this one: remove the dependency from "
                f"{join_names(dependents[stack.id])}, or destroy them too"
            )
            yield _Finding(stack, ("destroy",), problem, is_error=True)
