"""Resolves a stack's ``set`` to values: literals, variables and the outputs of other stacks.

There are no mock values. If an output is missing or about to change, the stack waits.
"""

import json
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.errors import StepFailed, returns_failure
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.rows import AwaitedOutput
from sluiceway.model.sealing import Seals
from sluiceway.model.settings import Forecast, Outputs, Setting, SettingValue
from sluiceway.model.sources import describe_waiting, explain_unreadable_source, list_scalars
from sluiceway.model.text import join_names
from sluiceway.processes.environment import DecryptedValue, is_own_secret


@dataclass(frozen=True, slots=True)
class Sources:
    """Answers questions about the stacks whose outputs are read. Each function takes an id."""

    read_outputs: Callable[[str], Outputs | Failure]
    get_forecast: Callable[[str], Forecast | None] = lambda _stack_id: None
    """Returns what this run's preview of the source says, if there is one."""
    probe: Callable[[str], Forecast] = lambda _stack_id: Forecast("failed")
    """Previews the source if this run has not."""


@dataclass(slots=True)
class Resolution:
    """The values of ``set``. If it waits for an output, those values are absent."""

    values: dict[str, SettingValue] = field(default_factory=dict, repr=False)
    waits_for: list[AwaitedOutput] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)

    def as_failure(self) -> Failure:
        """Return the failure of a stack that waits for outputs."""
        waits_for = tuple(dict.fromkeys(self.waits_for))
        reason = describe_waiting(waits_for)
        return Failure(reason, notes=tuple(dict.fromkeys(self.notes)), waits_for=waits_for)


@returns_failure
def resolve_settings(
    settings: Iterable[Setting],
    environment: Mapping[str, str],
    sources: Sources,
    mask: Callable[[Iterable[str]], None],
) -> Resolution:
    """Find the value of each setting, and mask the secret ones."""
    resolution = Resolution()
    # Variables come first, because a missing one makes reading outputs pointless.
    for setting in sorted(settings, key=lambda setting: bool(setting.stack)):
        value: SettingValue | AwaitedOutput
        if setting.stack:
            value = _read_output(setting, sources, resolution.notes)
        elif setting.env:
            value = _read_variable(setting, environment)
        else:
            value = SettingValue(setting.literal, setting.is_secret, is_literal=True)

        if isinstance(value, AwaitedOutput):
            resolution.waits_for.append(value)
            continue
        if value.is_secret:
            mask(list_scalars(value.value))
        resolution.values[setting.key] = value
    return resolution


def seal_outputs(seals: Seals, settings: Mapping[str, SettingValue]) -> Seals:
    """Make an approval cover the outputs that a stack reads, even before it has a key."""
    digests = [settings[key].seal for key in sorted(settings)]
    return replace(seals, outputs="".join(digests))


def _read_variable(setting: Setting, environment: Mapping[str, str]) -> SettingValue:
    name = setting.env
    if is_own_secret(name):
        problem = "which is reserved for Sluiceway's own secrets"
        next_step = "Use another variable."
    elif value := environment.get(name):
        return SettingValue(str(value), setting.is_secret or isinstance(value, DecryptedValue))
    else:
        problem = "which is empty" if name in environment else "which is not set"
        next_step = "Set it in this job, or in the stack's envFile."

    what = f"set.{setting.key} reads the environment variable {name}, {problem}"
    names = {"key": setting.key, "variable": name}
    raise StepFailed(
        Reason("preparation-failed", what, next_step, detail="variable-missing", names=names)
    )


def _read_output(
    setting: Setting, sources: Sources, notes: list[str]
) -> SettingValue | AwaitedOutput:
    """Return the output's value, or that the stack has to wait for it. This adds to ``notes``."""
    source_id, name = setting.stack, setting.output
    outputs = sources.read_outputs(source_id)
    if isinstance(outputs, Failure):
        raise StepFailed(explain_unreadable_source(source_id, outputs.reason))

    output = outputs.values.get(name)
    if output is None or output.value is None:
        if not _may_appear(setting, outputs, sources):
            raise StepFailed(_missing_output_reason(setting, outputs))
        if outputs.declared is not None and name not in outputs.declared:
            notes.append(f"{source_id} does not declare the output {name} yet.")
        return AwaitedOutput(source_id, name, "missing")

    forecast = sources.get_forecast(source_id) or Forecast()
    if forecast.may_change(name):
        return AwaitedOutput(source_id, name, "changing")
    if forecast.state == "failed":
        notes.append(
            f"The preview of {source_id} failed, so its outputs may be about to change. This row "
            "uses those in its state."
        )
    seal = _digest_output(setting, output.value, outputs.seal_key)
    return SettingValue(output.value, setting.is_secret or output.is_secret, seal=seal)


def _digest_output(setting: Setting, value: Any, seal_key: str) -> str:
    if not seal_key:
        return ""
    seals = Seals.keyed(seal_key, {f"set.{setting.key}": json.dumps(value, sort_keys=True)})
    return "".join((seals.digests or {}).values())


def _may_appear(setting: Setting, outputs: Outputs, sources: Sources) -> bool:
    """Check whether a deploy of the source may provide an output that is missing now."""
    if not outputs.is_deployed:
        return True
    if outputs.declared is not None and setting.output not in outputs.declared:
        return False

    # The state looks the same for a new output and a null one. Only a preview tells them apart.
    forecast = sources.probe(setting.stack)
    return forecast.state == "failed" or forecast.may_change(setting.output)


def _missing_output_reason(setting: Setting, outputs: Outputs) -> Reason:
    source_id, name = setting.stack, setting.output
    if name in outputs.values or name in (outputs.declared or ()):
        problem = "which is null"
        next_step = f"Give it a value in {source_id}, or remove the key from `set`."
    else:
        problem = "which that stack does not declare"
        known_names = sorted(outputs.values if outputs.declared is None else outputs.declared)
        next_step = f"Its outputs are: {join_names(known_names, 10) or 'none'}."

    what = f"set.{setting.key} reads the output {name} of {source_id}, {problem}"
    names = {"key": setting.key, "stack": source_id, "output": name}
    return Reason("preparation-failed", what, next_step, names=names)
