"""Tells Sluiceway's rule for files what a deploy reads, as far as the preview and the code show."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.file_use import FileUse, Mention, mention_values, mention_words
from sluiceway.adapters.input_files import INSTALLED_DIRECTORIES, walk_files
from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.adapters.pulumi.changes import PlannedChange
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.output.events import is_provider
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.properties import SIGNATURE, load_value, plain_strings
from sluiceway.adapters.pulumi.project.project_file import is_file, read_bytes_or_empty
from sluiceway.adapters.pulumi.project.stack_file import ENCRYPTION_SETTINGS
from sluiceway.adapters.pulumi.seal.gaps import PreviewGaps
from sluiceway.adapters.pulumi.seal.program import Program
from sluiceway.adapters.pulumi.seal.yaml_digest import digest_yaml

_STACK_FILE = re.compile(r"Pulumi\..+\.(?:json|ya?ml)", re.DOTALL)
_ABSOLUTE_PATH = re.compile(r"""(?<![^\s"'=])/[^\s"']*""")


def describe_file_use(
    context: StackContext,
    program: Program,
    changes: Sequence[PlannedChange],
    values: PlannedValues,
    gaps: PreviewGaps,
) -> FileUse:
    directory = context.project.program_directory
    mentions = [mention for planned in changes for mention in _mention(planned, values, directory)]
    paths: list[Path] = []
    for path in gaps.unhashed_asset_paths:
        paths += _list_asset_files(directory / path) if "\0" not in path else ()
    if gaps.unstated:
        paths += [*program.sources, *program.file_arguments]
        # The program may pass any of these to a file function.
        names = [
            *_list_config_strings(context),
            *(program.yaml_strings if program.has_computed_paths else ()),
        ]
        mentions += mention_values((name for name in names if is_file(directory / name)), directory)

    def digest_code() -> str:
        stack_file = digest_yaml(read_bytes_or_empty(context.stack_file), ENCRYPTION_SETTINGS)
        return program.digest_yaml_programs() + program.digest_sources() + stack_file

    return FileUse(
        mentions=mentions,
        paths=paths,
        unstated=gaps.unstated,
        code=digest_code,
        code_files=program.sources.keys(),
        sources=program.file_arguments,
        has_unnamed_sources=not program.is_plain_yaml or program.has_computed_paths,
        exempt=[*context.project.yaml_programs, *_list_stack_files(context)],
    )


def _mention(planned: PlannedChange, values: PlannedValues, directory: Path) -> Iterator[Mention]:
    """Yield the inputs that a provider may take for a path, such as that of a chart."""
    step = planned.step
    if step.op == "same" or is_provider(step.urn):
        return
    inputs = values.for_step(step)
    strings = set(_list_strings(inputs))
    # Such a value is a pattern of what to leave out.
    whole_values = (text for text in strings if text.strip("/") not in INSTALLED_DIRECTORIES)
    yield from mention_values(whole_values, directory)
    if not planned.runs_locally:
        return

    for text in strings:
        yield from mention_words(text, directory / as_string(inputs.get("dir")))
    if planned.change.op in ("delete", "replace"):
        # An absolute path in the state leads into whichever checkout deployed last.
        old_inputs = step.old.get("inputs")
        old_directory = as_string(get_child(old_inputs, "dir"))
        for text in _list_strings(old_inputs) if not old_directory.startswith("/") else ():
            yield from mention_words(_ABSOLUTE_PATH.sub("", text), directory / old_directory)


def _list_asset_files(path: Path) -> list[Path]:
    """Return all that a deploy uploads, even from a directory that contains the stack."""
    return (
        [path]
        if is_file(path)
        else list(walk_files(path, lambda child: child.name in (".pulumi", "__pycache__")))
    )


def _list_strings(node: Any) -> Iterator[str]:
    """Yield the strings of a tree, except those of assets, which count by their content."""
    if isinstance(node, str):
        yield from plain_strings(node)
    elif SIGNATURE not in as_mapping(node):
        for child in (*as_mapping(node).values(), *as_list(node)):
            yield from _list_strings(child)


def _list_config_strings(context: StackContext) -> Iterator[str]:
    prefix = f"{context.project.setting('name')}:"
    for key, value in context.config.values.items():
        if not key.startswith(prefix):
            continue
        try:
            # A map or list is printed as JSON.
            yield from plain_strings(load_value(value) if value.startswith(("{", "[")) else value)
        except UnreadableOutput:
            yield value


def _list_stack_files(context: StackContext) -> list[Path]:
    """Return the files of all stacks of the project. The config is sealed by its values instead."""
    files = context.project.stack_directory.glob("Pulumi.*")
    return [context.stack_file, *(file for file in files if _STACK_FILE.fullmatch(file.name))]
