"""Builds the strings that are sealed for a row: its inputs and options, the config, and its code.

Two previews of the same code must give the same strings, even in different checkouts. So anything
that varies between them is removed first. The strings contain values, and only their keyed digests
leave the process.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import as_mapping, as_string, canonical_string, get_child
from sluiceway.adapters.pulumi.changes import DYNAMIC_PROVIDER_INPUT, PlannedChange
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.output.decryption import fetch_stack_outputs
from sluiceway.adapters.pulumi.output.events import (
    EventStream,
    Step,
    resource_name,
    resource_type,
)
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.properties import SIGNATURE, has_secret, is_secret
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.project.project_file import read_bytes_or_empty, read_settings
from sluiceway.adapters.pulumi.seal.files import describe_file_use
from sluiceway.adapters.pulumi.seal.gaps import PreviewGaps, find_gaps
from sluiceway.adapters.pulumi.seal.program import Program
from sluiceway.adapters.pulumi.seal.random_names import RandomNames
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import join_names

_STACK_REFERENCE_TYPE = "pulumi:pulumi:StackReference"
_MAX_NAMES_IN_NOTE = 3


@dataclass(frozen=True, slots=True)
class Coverage:
    """What an approval covers, and notes on what it can't."""

    sealed_values: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The string to seal for each change, by its address."""
    notes: tuple[str, ...] = ()
    uncovered: tuple[str, ...] = ()
    """The sources of the values that a hash without a key leaves out."""
    files: CoveredFiles | None = field(default=None, repr=False)
    has_code_changed: Callable[[], bool] = field(default=lambda: False, repr=False)
    """Checks for an edit of the stack file, or of the YAML program if that is sealed."""


class Sealer:
    """Works out the ``Coverage`` of one preview."""

    def __init__(
        self,
        workplace: Workplace,
        context: StackContext,
        values: PlannedValues,
        options: ResourceOptions,
        random_names: RandomNames,
    ) -> None:
        self._workplace = workplace
        self._context = context
        self._values = values
        self._options = options
        self._random_names = random_names
        self._program = Program(context.project, workplace.root, workplace.stack.name or "")
        self._root_pattern = _compile_root_pattern(workplace.root)

    def cover(
        self, changes: Sequence[PlannedChange], stream: EventStream, *, is_held_to_plan: bool
    ) -> Coverage:
        """Return the coverage of ``changes``."""
        context, program, values = self._context, self._program, self._values
        gaps = find_gaps(changes, stream, values, self._options, is_held_to_plan=is_held_to_plan)
        files = self._workplace.cover_files(
            describe_file_use(context, program, changes, values, gaps)
        )

        def read_code() -> tuple[str, bytes]:
            yaml_digest = program.digest_yaml_programs() if gaps.unstated else ""
            return yaml_digest, read_bytes_or_empty(context.stack_file)

        code = read_code()
        read_steps = _list_reads(stream)
        reads = {step.urn: self._read_outputs(step) for step in read_steps if gaps.unstated}
        outputs = values.for_step(stream.root) if stream.root else None
        config = self._stable_config(stream)
        row_values = canonical_string([self._normalise([outputs, reads]), config, code[0]])

        sealed_values = {
            planned.change.address: self._serialise_change(planned) for planned in changes
        }
        # What concerns the whole row is sealed together with its first change.
        if sealed_values:
            sealed_values[min(sealed_values)] += row_values

        return Coverage(
            sealed_values,
            notes=(*self._describe_limits(gaps, reads), *self._describe_untracked_files(files)),
            uncovered=tuple(self._list_uncovered_without_key(read_steps)),
            files=files,
            has_code_changed=lambda: read_code() != code,
        )

    def _serialise_change(self, planned: PlannedChange) -> str:
        step = planned.step
        # The ids tie the approval to this object, and not to a later one of the same name.
        imported_id = step.new.get("id") if planned.change.tracking == "import" else None
        ids = [step.old.get("id"), imported_id]
        settings = [step.new.get(name) for name in ("protect", "retainOnDelete", "parent")]
        provider_urn = as_string(step.new.get("provider")).rpartition("::")[0]

        inputs = {}
        if step.new:
            # A serialised dynamic provider contains the checkout's path. Its source counts instead.
            inputs = self._values.for_step(step) | {DYNAMIC_PROVIDER_INPUT: None}
        values = self._normalise([inputs, self._options.declared(step)])

        # The remarks record whether the old object is deleted first, or kept.
        return canonical_string([ids, settings, provider_urn, planned.remarks, values])

    def _normalise(self, node: Any) -> Any:
        """Remove what differs between two previews of the same code."""
        if isinstance(node, dict):
            # A ciphertext is different each time, and a hashed asset's path doesn't matter.
            if is_secret(node):
                return [node[SIGNATURE]]
            if SIGNATURE in node and node.get("hash"):
                return [node[SIGNATURE], node["hash"]]
            return {key: self._normalise(value) for key, value in node.items()}
        if isinstance(node, list):
            return [self._normalise(item) for item in node]
        # Numbers are a subclass of str, and stay as they are.
        if type(node) is not str:
            return node
        return self._random_names.remove_from(self._root_pattern.sub("<root>", node))

    def _stable_config(self, stream: EventStream) -> dict[str, str]:
        """Return the config without provider credentials that an environment issues per run."""
        config = self._context.config
        provider_names = {
            resource_type(step.urn).partition(":")[0]
            for step in stream.finished
            if not step.is_component
        }
        provider_names.discard(self._context.project.setting("name"))

        credentials = {key for key in config.secret_keys if key.partition(":")[0] in provider_names}
        if credentials:
            credentials -= self._context.find_config_keys_in_files()
        return {key: value for key, value in config.values.items() if key not in credentials}

    def _read_outputs(self, step: Step) -> Any:
        """Return what a read gave. A secret that can't be decrypted keeps its mark."""
        outputs = as_mapping(step.new.get("outputs"))
        if not (_is_stack_reference(step) and has_secret(outputs)):
            return outputs
        stack_name = as_string(get_child(step.new.get("inputs"), "name"))
        decrypted = fetch_stack_outputs(
            self._workplace, stack_name or as_string(step.new.get("id"))
        )
        return outputs if decrypted is None else decrypted

    def _describe_limits(self, gaps: PreviewGaps, reads: Mapping[str, Any]) -> Iterator[str]:
        sources = list(self._uncovered_sources(reads)) if gaps.unstated else []
        if gaps.has_remote_asset:
            sources.append("remote assets")
        if sources:
            yield (
                "the preview does not show everything that the deploy does, so the approval covers "
                "the project's "
                f"files and config. It does not cover what comes from {_join_or(sources)}"
            )

    def _uncovered_sources(self, reads: Mapping[str, Any]) -> Iterator[str]:
        """Yield what the program can take values from besides its files and config."""
        if not self._program.is_plain_yaml:
            yield from ("environment variables", "function calls", "installed packages")
        elif self._program.calls_provider_functions:
            yield "function calls"

        encrypted_reads = [
            resource_name(urn) for urn, values in reads.items() if has_secret(values)
        ]
        if encrypted_reads:
            yield f"the secrets of {join_names(sorted_unique(encrypted_reads), _MAX_NAMES_IN_NOTE)}"

    def _list_uncovered_without_key(self, read_steps: Sequence[Step]) -> Iterator[str]:
        if self._program.reads_environment:
            yield "environment variables"
        if self._program.calls_provider_functions:
            yield "function calls"
        if read_settings(self._context.stack_file).get("environment"):
            yield "ESC environments"
        yield from sorted_unique(resource_name(step.urn) for step in read_steps)

    def _describe_untracked_files(self, files: CoveredFiles | None) -> Iterator[str]:
        paths = files.untracked if files else ()
        safe_paths = [path for path in paths if not self._workplace.holds_secret(path)]
        if safe_paths:
            yield (
                "the approval covers files that git does not track, and the deploy needs the same "
                f"ones: {join_names(safe_paths, _MAX_NAMES_IN_NOTE)}"
            )


def _compile_root_pattern(root: Path) -> re.Pattern[str]:
    """Return a pattern for the absolute path of the repo's root, with or without symlinks."""
    spellings = sorted({str(root.resolve()), str(root.absolute())}, key=len, reverse=True)
    alternatives = "|".join(map(re.escape, spellings))
    return re.compile(rf"(?<![\w./-])(?:{alternatives})(?![\w.-])")


def _list_reads(stream: EventStream) -> list[Step]:
    """Return the steps of stack references and of other resources that the program reads."""
    steps_by_urn = {}
    for step in stream.finished:
        is_read = step.op.startswith("read") or _is_stack_reference(step)
        if is_read and step.new and step.op != "refresh":
            steps_by_urn[step.urn] = step
    return [steps_by_urn[urn] for urn in sorted(steps_by_urn)]


def _is_stack_reference(step: Step) -> bool:
    return resource_type(step.urn) == _STACK_REFERENCE_TYPE


def _join_or(alternatives: Sequence[str]) -> str:
    *first_alternatives, last = alternatives
    return f"{', '.join(first_alternatives)} or {last}" if first_alternatives else last
