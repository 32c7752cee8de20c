"""Pulumi's saved plan: where it would stop a deploy that does just what was approved."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_mapping, get_child
from sluiceway.adapters.pulumi.changes import DELETED_FIRST, Planned
from sluiceway.adapters.pulumi.output.events import Step, Stream
from sluiceway.adapters.pulumi.output.properties import UNKNOWN, holds_resource
from sluiceway.adapters.pulumi.seal.unstated import assets_without_hash
from sluiceway.model.reasons import Reason

_NOT_NEEDED = re.compile(r"expected resource operations for (.+) but none were seen\s*", re.DOTALL)


def leave_open(file: Path, root: Step, outputs: Tree) -> None:
    """Make each of the stack's ``outputs`` that holds a whole resource unknown in the plan ``file``.

    Such a resource has one more key in a preview, so no deploy could ever match its plan.
    """
    whole = {name for name, value in outputs.items() if holds_resource(value)}
    plan = _read(file) if whole else {}
    differences = as_mapping(
        get_child(get_child(get_child(plan.get("resourcePlans"), root.urn), "goal"), "outputDiff")
    )
    if differences:
        for planned in (
            as_mapping(differences.get("adds")),
            as_mapping(differences.get("updates")),
        ):
            planned.update(dict.fromkeys(whole & planned.keys(), UNKNOWN))
        file.write_text(json.dumps(plan), "ascii")


def leave_file_assets_open(file: Path, inputs: Mapping[str, Tree]) -> None:
    """Make each of the changed ``inputs``, by URN, unknown in the plan ``file`` if it holds a path without a hash.

    Pulumi compares such an asset by its content, and looks for that beside the project file. If ``main`` names another
    directory it finds none, and no deploy could match its plan. The seal covers the content.
    """
    keys = {
        urn: {key for key, value in values.items() if _holds_unhashed_path(value)}
        for urn, values in inputs.items()
    }
    plan = _read(file) if any(keys.values()) else {}
    for urn, resource_plan in as_mapping(plan.get("resourcePlans")).items():
        differences = as_mapping(get_child(get_child(resource_plan, "goal"), "inputDiff"))
        for planned in (
            as_mapping(differences.get("adds")),
            as_mapping(differences.get("updates")),
        ):
            planned.update(dict.fromkeys(keys.get(urn, set()) & planned.keys(), UNKNOWN))
    if plan:
        file.write_text(json.dumps(plan), "ascii")


def _holds_unhashed_path(value: Any) -> bool:
    return any(asset.get("path") for asset in assets_without_hash(value))


def _read(file: Path) -> Tree:
    try:
        plan: Any = json.loads(file.read_bytes() or "{}")  # a recording leaves it empty
    except (OSError, ValueError, RecursionError):
        raise UnreadableOutput("the saved plan", "JSON") from None
    return as_mapping(plan)


def cannot_hold(changes: Iterable[Planned]) -> Reason | None:
    """Return why the plan would stop half-way: it has the delete of a renamed resource under the wrong name."""
    renamed = next(
        (it.change for it in changes if it.change.previous_address and DELETED_FIRST in it.remarks),
        None,
    )
    if renamed is None:
        return None
    return Reason(
        "preparation-failed",
        f"Nothing was deployed: {renamed.address} is renamed, and deleted before it is made anew. Pulumi's saved plan "
        "can't hold both at once, and would stop half-way",
        "Deploy the new name first and the replacement after it, or set exactPlan: false in the stack's options.",
        names={"object": renamed.address},
    )


def spared(stream: Stream, changes: Sequence[Planned]) -> list[str]:
    """Return the planned replacements that turned out needless, if a deploy failed for no other reason.

    A value that is not known yet counts as changed. Pulumi lets the resource stay, does all else, and then misses the
    steps of its replacement.
    """
    replaced = {it.step.urn for it in changes if it.change.op == "replace"}
    stayed = replaced & {step.urn for step in stream.closed if step.op in ("same", "update")}
    missed = [
        _NOT_NEEDED.fullmatch(it.message) for it in stream.diagnostics if it.severity == "error"
    ]
    urns = [found[1] for found in missed if found and found[1] in stayed]
    return (
        urns
        if len(urns) == len(missed) and stream.root and not (stream.fault or stream.failed)
        else []
    )


def outputs_differ(stream: Stream, stderr: str) -> Reason | None:
    """Return why a deploy failed without a word: Pulumi does so when the stack's outputs are not as planned."""
    root = next((step for step in stream.begun if step.is_root and step.op != "refresh"), None)
    said = [
        stderr,
        *(it.message if it.severity == "info#err" else it.severity for it in stream.diagnostics),
    ]
    is_silent = not (stream.failed or any("error" in it.lower() for it in said))
    if not (root and is_silent and stream.has_summary) or stream.root:
        return None
    return Reason(
        "tool-error",
        "The stack's outputs were not written: the program now gives other ones than in the approved preview",
        "Preview again. If it stays so, take the random value or the time out of the outputs, or set exactPlan: false "
        "in the stack's options.",
        exit_code=1,
        detail="set-changed",
        names={"object": root.urn},
    )
