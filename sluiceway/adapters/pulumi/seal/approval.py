"""What an approval covers: the new inputs and options, the config, and the project behind what a preview leaves out."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.input_files import digest_files
from sluiceway.adapters.json_trees import (
    as_mapping,
    as_string,
    canonical_string,
    get_child,
    load_object,
)
from sluiceway.adapters.pulumi.changes import DYNAMIC_CODE, Planned
from sluiceway.adapters.pulumi.context import Context
from sluiceway.adapters.pulumi.output.decryption import stack_outputs
from sluiceway.adapters.pulumi.output.events import Step, Stream, is_provider, type_and_name
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues, printed_values
from sluiceway.adapters.pulumi.output.properties import SIGNATURE, is_hidden, is_marked, texts
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.seal.path_mentions import calls_functions
from sluiceway.adapters.pulumi.seal.random_names import RandomNames
from sluiceway.adapters.pulumi.seal.source_files import FileCollector, ProjectFiles, parsed_programs
from sluiceway.adapters.pulumi.seal.unstated import Unstated, find_unstated
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import join_names

_STACK_REFERENCE = "pulumi:pulumi:StackReference"
_MOST_NAMED = 3


@dataclass(frozen=True, slots=True)
class Coverage:
    """What is sealed of each change, by its address, and what the row says about the limits of that."""

    stated: Mapping[str, str] = field(default_factory=dict, repr=False)
    notes: tuple[str, ...] = ()
    files: ProjectFiles | None = field(default=None, repr=False)
    files_digest: str = field(default="", repr=False)

    def files_changed(self, context: Context) -> bool:
        """Tell whether a sealed file or the stack file was edited since the preview."""
        if self.files is None:
            return False
        return (
            _digest_with_stack_file(self.files, self.files.digest(), context) != self.files_digest
        )


class Sealer:
    """Writes down what a preview was made from. The strings hold values."""

    def __init__(
        self,
        place: Workplace,
        context: Context,
        values: PlannedValues,
        options: ResourceOptions,
        names: RandomNames,
    ) -> None:
        self._place, self._context, self._values, self._options, self._names = (
            place,
            context,
            values,
            options,
            names,
        )
        roots = sorted(
            {str(place.root.resolve()), str(place.root.absolute())}, key=len, reverse=True
        )
        self._checkout = re.compile(rf"(?<![\w./-])(?:{'|'.join(map(re.escape, roots))})(?![\w.-])")

    def cover(self, changes: Sequence[Planned], stream: Stream, *, is_open_ended: bool) -> Coverage:
        """Return what an approval of ``changes`` covers. ``is_open_ended``: a deploy may do more than they show."""
        if not changes:
            return Coverage()
        unstated = find_unstated(changes, stream.closed, self._values, self._options, self._names)
        if is_open_ended:
            unstated.add(is_unsealed=True)
        config = self._config(stream)
        files = self._files(changes, unstated, config)
        reads = self._reads(stream) if unstated.exists else {}
        files_digest = files.digest()
        outputs = self._values.of(stream.root) if stream.root else None
        stated = {
            change.change.address: canonical_string(self._change(change)) for change in changes
        }
        # What belongs to the whole row goes with its first change.
        stated[min(stated)] += canonical_string(
            [self._steady(outputs), config, self._steady(reads), files_digest]
        )
        notes = (*self._limits(unstated, reads), *self._untracked(files))
        return Coverage(
            stated, notes, files, _digest_with_stack_file(files, files_digest, self._context)
        )

    def _change(self, planned: Planned) -> list[Any]:
        step = planned.step
        # An approval is for this object, not for the next one of its name.
        ids = [
            step.old.get("id"),
            step.new.get("id") if planned.change.tracking == "import" else None,
        ]
        settings = [step.new.get(name) for name in ("protect", "retainOnDelete", "parent")]
        provider = as_string(step.new.get("provider")).rpartition("::")[0]
        # A dynamic provider is serialized with the paths of its checkout. Its source counts instead.
        inputs = self._values.of(step) | {DYNAMIC_CODE: None} if step.new else {}
        # The remarks tell whether the old object goes first, or stays.
        return [
            ids,
            settings,
            provider,
            planned.remarks,
            self._steady([inputs, self._options.declared(step)]),
        ]

    def _steady(self, node: Any) -> Any:
        """Return a value without what differs between two previews of the same code."""
        if isinstance(node, dict):
            if is_marked(node):  # a ciphertext is new each time
                return [node[SIGNATURE]]
            if SIGNATURE in node and node.get("hash"):
                return [node[SIGNATURE], node["hash"]]
            return {key: self._steady(value) for key, value in node.items()}
        if isinstance(node, list):
            return list(map(self._steady, node))
        if type(node) is not str:
            return node
        return self._names.without(self._checkout.sub("<root>", node))

    def _config(self, stream: Stream) -> dict[str, str]:
        """Return the config, without the providers' credentials that an environment makes for each run."""
        config = self._context.config
        providers = {
            type_and_name(step.urn)[0].partition(":")[0]
            for step in stream.closed
            if not step.is_component
        }
        providers.discard(self._context.project.text("name"))
        credentials = {key for key in config.secret_keys if key.partition(":")[0] in providers}
        passing = credentials and credentials - self._context.keys_in_files
        return {key: value for key, value in config.values.items() if key not in passing}

    def _files(
        self, changes: Sequence[Planned], unstated: Unstated, config: Mapping[str, str]
    ) -> ProjectFiles:
        collector = FileCollector(self._place, self._context.project)
        if unstated.exists:
            own_prefix = f"{self._context.project.text('name')}:"
            own_values = (value for key, value in config.items() if key.startswith(own_prefix))
            collector.add_project(
                string for value in own_values for string in _strings_of_config(value)
            )
        for path in unstated.asset_paths:
            collector.add_asset(path)
        written = (
            change.step
            for change in changes
            if change.step.op != "same" and not is_provider(change.step.urn)
        )
        collector.add_paths_in(
            string for step in written for string in texts(_without_assets(printed_values(step)))
        )
        return collector.result()

    def _reads(self, stream: Stream) -> dict[str, Any]:
        """Return what stack references and other reads gave, by URN. A secret that can't be read keeps its mark."""
        steps = (
            step
            for step in stream.closed
            if step.op.startswith("read") or _is_stack_reference(step)
        )
        reads = {step.urn: step for step in steps if step.new and step.op != "refresh"}
        return {urn: self._read_values(step) for urn, step in sorted(reads.items())}

    def _read_values(self, step: Step) -> Any:
        outputs = as_mapping(step.new.get("outputs"))
        if not (_is_stack_reference(step) and is_hidden(outputs)):
            return outputs
        decrypted = stack_outputs(
            self._place,
            as_string(get_child(step.new.get("inputs"), "name")) or as_string(step.new.get("id")),
        )
        return outputs if decrypted is None else decrypted

    def _limits(self, unstated: Unstated, reads: Mapping[str, Any]) -> Iterator[str]:
        project = self._context.project
        sources = []
        if unstated.is_unsealed:
            if (
                project.runtime != "yaml"
                or project.text("runtime", "options", "compiler")
                or project.plugin_paths
            ):
                sources += ["environment variables", "function calls", "installed packages"]
            elif calls_functions(parsed_programs(project)):
                sources.append("function calls")
            unread = sorted_unique(
                type_and_name(urn)[1] for urn, values in reads.items() if is_hidden(values)
            )
            sources += [f"the secrets of {join_names(unread, _MOST_NAMED)}"] if unread else []
        sources += ["remote assets"] if unstated.has_remote_asset else []
        if sources:
            yield (
                "the preview does not state all that the deploy does, so the approval covers the project's files and "
                f"config. It does not cover what comes from {_either(sources)}"
            )

    def _untracked(self, files: ProjectFiles) -> Iterator[str]:
        root = self._place.root.resolve()
        paths = sorted_unique(os.path.relpath(file, root) for file in files.untracked)
        if names := join_names(
            [path for path in paths if not self._place.holds_secret(path)], _MOST_NAMED
        ):
            yield f"the approval covers files that git does not track, and the deploy needs the same ones: {names}"


def _either(alternatives: Sequence[str]) -> str:
    return " or ".join(filter(None, (", ".join(alternatives[:-1]), alternatives[-1])))


def _digest_with_stack_file(files: ProjectFiles, files_digest: str, context: Context) -> str:
    return files_digest + digest_files([context.stack_file], files.base)


def _is_stack_reference(step: Step) -> bool:
    return type_and_name(step.urn)[0] == _STACK_REFERENCE


def _without_assets(node: Any) -> Any:
    if isinstance(node, dict):
        return (
            {}
            if SIGNATURE in node
            else {key: _without_assets(value) for key, value in node.items()}
        )
    return list(map(_without_assets, node)) if isinstance(node, list) else node


def _strings_of_config(value: str) -> list[str]:
    """Return a config value, or the strings in it if it is a map or a list."""
    try:
        return (
            list(texts(load_object(f'{{"":{value}}}', "")))
            if value.startswith(("{", "["))
            else [value]
        )
    except UnreadableOutput:
        return [value]
