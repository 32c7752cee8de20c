"""Decides whether a unit can be planned with the outputs that its dependencies have now."""

import json
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import as_string
from sluiceway.adapters.opentofu.terragrunt import mocks
from sluiceway.adapters.opentofu.terragrunt.commands import Answer
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles, to_unit_directory
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.rows import AwaitedOutput
from sluiceway.model.sealing import Seals
from sluiceway.model.settings import Forecast, Outputs
from sluiceway.model.sources import describe_waiting
from sluiceway.model.stacks import Stack

_PLACEHOLDER = "sluiceway-placeholder"


@dataclass(frozen=True, slots=True)
class Source:
    """A unit whose outputs another unit may read."""

    stack: Stack
    outputs: Outputs
    answer: Answer | None = None
    """None if the unit can't be evaluated before its own dependencies are deployed."""
    indirect_answers: tuple[Answer, ...] = ()
    """What Terragrunt asks for when it evaluates this unit as a dependency."""
    is_declared: bool = True
    objects: frozenset[tuple[str, str]] = field(default=frozenset(), repr=False)
    """The type and the id of each object in its state."""
    asks_early: bool = False
    """See ``Sources.asks_early``."""


@dataclass(slots=True)
class Sources:
    """The dependencies of one unit, by directory."""

    workplace: Workplace
    files: UnitFiles
    by_directory: Mapping[Path, Source]
    usage: mocks.Usage = field(init=False)
    notes: list[str] = field(default_factory=list)
    absent_output: Reason | None = None
    """Explains it if Terragrunt fails over an output that no deploy would add."""

    def __post_init__(self) -> None:
        self.usage = mocks.Usage(self.files)

    @property
    def asks_early(self) -> bool:
        """Whether Terragrunt asks for outputs even if it only looks at the unit as a dependency.

        It does for a ``dependency`` block in a file that ``read_terragrunt_config`` reads.
        """
        read_files = self.files.all_files[len(self.files.merged) :]
        has_block = any(any(file.body.blocks_of_type("dependency")) for file in read_files)
        return has_block or any(source.asks_early for source in self.by_directory.values())

    def list_secret_outputs(self) -> set[str]:
        return {
            name
            for source in self.by_directory.values()
            for name, output in source.outputs.values.items()
            if output.is_secret
        }

    def require_ready(self, rendered: Rendered, subcommands: Collection[str] = ()) -> None:
        """Raise ``StepFailed`` if the unit must wait, or if a mock would be used."""
        awaited: list[AwaitedOutput] = []
        for name, source in self._list_named(rendered):
            values = {key: output.value for key, output in source.outputs.values.items()}
            block, used_paths = rendered.dependencies.get(name, {}), self.usage.get_paths(name)
            mocked = mocks.find_mocked_outputs(block, values, used_paths, subcommands)
            awaited_here = list(self._find_awaited(name, source, mocked))
            if mocked and not awaited_here:
                raise StepFailed(mocks.explain_mocked_output(name, mocked[0], source.stack.id))
            awaited += awaited_here
        self._wait_for(awaited)

    def require_deployed(self) -> None:
        """Wait for all sources that have no state. This is for a unit that can't be evaluated."""
        sources = [item for item in self.by_directory.values() if not item.outputs.is_deployed]
        self._wait_for([AwaitedOutput(source.stack.id, "", "missing") for source in sources])

    def seal_outputs(self, rendered: Rendered) -> str:
        """Seal the used outputs with their sources' keys, for a unit that has no key yet."""
        digests: list[str] = []
        for dependency, source in self._list_named(rendered):
            names = self.usage.get_names(dependency)
            used = {
                name: json.dumps(output.value, sort_keys=True)
                for name, output in sorted(source.outputs.values.items())
                if name in names or "" in names
            }
            if source.outputs.seal_key:
                digests += (Seals.keyed(source.outputs.seal_key, used).digests or {}).values()
        return "".join(digests)

    def list_answers(self) -> list[Answer]:
        """Return the real outputs. An empty answer would make Terragrunt use mocks."""
        return [
            answer if answer.outputs else replace(answer, outputs=_make_up([(_PLACEHOLDER,)]))
            for answer in self.list_plain_answers()
        ]

    def list_plain_answers(self) -> list[Answer]:
        sources = self.by_directory.values()
        answers = [answer for source in sources for answer in source.indirect_answers]
        answers += [source.answer for source in sources if source.answer]
        return list({answer.directory: answer for answer in answers}.values())

    def list_made_up_answers(self) -> list[Answer]:
        """Make up the outputs that are missing. That is only good for finding the unit's state."""
        answers = self.list_plain_answers()
        for name, source in self._list_named(Rendered(self.files.directory)):
            if source.answer:
                outputs = {**_make_up(self.usage.get_paths(name)), **source.answer.outputs}
                answers.append(replace(source.answer, outputs=outputs))
        return answers

    def _list_named(self, rendered: Rendered) -> Iterator[tuple[str, Source]]:
        """Yield the ``dependency`` blocks that read outputs, as far as they are known yet."""
        directories = [(item.name, item.directory) for item in self.files.dependencies if item.name]
        if rendered.tree:
            directories = [
                (
                    name,
                    to_unit_directory(self.files.directory / as_string(block.get("config_path"))),
                )
                for name, block in rendered.dependencies.items()
                if mocks.reads_outputs(block)
            ]

        for name, directory in directories:
            if directory not in self.by_directory:
                what = f"The dependency {name} is missing from what `terragrunt find` lists"
                next_step = "Give its config_path and enabled values that no command changes."
                raise StepFailed(Reason("preparation-failed", what, next_step))
            yield name, self.by_directory[directory]

    def _find_awaited(
        self, dependency: str, source: Source, mocked: Collection[str]
    ) -> Iterator[AwaitedOutput]:
        source_id, outputs = source.stack.id, source.outputs
        names = self.usage.get_names(dependency)
        if not outputs.is_deployed:
            # A module without outputs may have nothing to deploy at all.
            if names or outputs.declared != frozenset():
                yield from (AwaitedOutput(source_id, name, "missing") for name in names or [""])
            return

        missing = [name for name in names if name not in outputs.values and name]
        if "" in names and not outputs.values:
            missing.append("")

        # Only a preview of the source tells an output that is to come from one that never will.
        forecast = self._get_forecast(source, probe=bool(missing or mocked))
        for name in dict.fromkeys([*names, *mocked]):
            is_lacking = name in missing or name in mocked
            may_change = forecast.may_change(name) or (not name and bool(forecast.changed))
            if may_change or (is_lacking and forecast.state == "failed"):
                yield AwaitedOutput(source_id, name, "missing" if is_lacking else "changing")
            elif name in missing:
                self._note_absent_output(source_id, name)

        if names and forecast.state == "failed" and not missing:
            self.notes.append(
                f"The preview of {source_id} failed, so its outputs may be about to change. "
                "This row uses those in its state."
            )

    def _get_forecast(self, source: Source, *, probe: bool) -> Forecast:
        if not source.is_declared:
            return Forecast()
        return self.workplace.forecast_of(source.stack, probe) or Forecast()

    def _note_absent_output(self, source_id: str, name: str) -> None:
        what = f"The unit reads {f'the output {name}' if name else 'outputs'} of {source_id}"
        self.absent_output = Reason(
            "preparation-failed",
            f"{what}, which that unit does not have",
            "Add it there and deploy that unit, or correct the name. A null output counts as none.",
            names={"stack": source_id, "output": name},
        )
        # Terragrunt accepts a single missing output inside try(). For all, it would use mocks.
        if not name:
            raise StepFailed(self.absent_output)

    def _wait_for(self, awaited: list[AwaitedOutput]) -> None:
        if not awaited:
            return
        awaited_ids = {item.stack for item in awaited}
        notes = tuple(
            f"{source.stack.id} is no stack: deploy it with Terragrunt, or add it to sluiceway.yaml."
            for source in self.by_directory.values()
            if not source.is_declared and source.stack.id in awaited_ids
        )
        waits_for = tuple(dict.fromkeys(awaited))
        raise StepFailed(Failure(describe_waiting(waits_for), notes, waits_for=waits_for))


def _make_up(paths: Collection[mocks.OutputPath]) -> dict[str, Any]:
    """Return outputs in the form of ``output -json`` that have a string at each of ``paths``."""
    outputs: dict[str, Any] = {}
    for name in sorted({path[0] for path in paths if path}):
        fields = _make_up([path[1:] for path in paths if path[:1] == (name,)])
        outputs[name] = {"type": "string", "value": _PLACEHOLDER}
        if fields:
            types = {key: output["type"] for key, output in fields.items()}
            values = {key: output["value"] for key, output in fields.items()}
            outputs[name] = {"type": ["object", types], "value": values}
    return outputs
