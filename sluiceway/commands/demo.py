"""``sluiceway demo``: a tour of the commands that needs no tools.

Each stop of the tour runs a real command with the real adapter, on a recording of the tool.
"""

import re
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from sluiceway.commands import deploy, diff, preview
from sluiceway.commands.approvers import Approver
from sluiceway.commands.arguments import Arguments, DemoCommand, Exit
from sluiceway.commands.context import open_context
from sluiceway.commands.output import Output
from sluiceway.model.rows import Row
from sluiceway.reports.lines import Line, Span, make_line
from sluiceway.reports.text import row_lines
from sluiceway.reports.view import deploy_command
from sluiceway.runs.deploy import Approved, Decision

# The recordings are `<tool>/<version>/<scenario>.yaml`, in a wheel or else in a source checkout.
_PACKAGE: Final = Path(__file__).parents[1]
_WHEEL_RECORDINGS: Final = _PACKAGE / "demo"
_CHECKOUT_RECORDINGS: Final = _PACKAGE.parent / "recordings"


@dataclass(frozen=True, slots=True)
class Stop:
    """One stop of the tour, which replays a step of a scenario."""

    command: DemoCommand
    scenario: str
    step: str
    caption: str
    stack: str = "app"
    expected_exit: Exit = Exit.DONE
    tool: str = "kubectl"
    repair_drift: bool = False
    values: bool = False


# pyproject.toml lists these scenarios too, to put their recordings into the wheel.
TOUR: Final = (
    Stop(
        caption="A first preview: nothing is in the cluster yet.",
        command=DemoCommand.PREVIEW,
        scenario="new-stack",
        step="preview",
    ),
    Stop(
        caption="You approve the hash, and exactly that is deployed.",
        command=DemoCommand.DEPLOY,
        scenario="deploy",
        step="deploy",
    ),
    Stop(
        caption="One line per change, with the values that showValues lists.",
        command=DemoCommand.PREVIEW,
        scenario="named-lines",
        step="preview",
    ),
    Stop(
        caption="A Secret changed: its values are never shown.",
        command=DemoCommand.PREVIEW,
        scenario="changed-secret",
        step="preview",
    ),
    Stop(
        caption="--values shows every value that is not secret, under the same hash.",
        command=DemoCommand.PREVIEW,
        scenario="demo-review",
        step="values",
        values=True,
    ),
    Stop(
        caption="The tool's own diff shows values, except a Secret's.",
        command=DemoCommand.DIFF,
        scenario="demo-diff",
        step="diff",
    ),
    Stop(
        caption="Someone changed the cluster by hand. This shows what changed, and who did it.",
        command=DemoCommand.DRIFT,
        scenario="drift-changed",
        step="drift",
    ),
    Stop(
        caption="A manifest was removed: its object will be deleted.",
        command=DemoCommand.PREVIEW,
        scenario="prune",
        step="preview",
    ),
    Stop(
        caption="With `protect: [PersistentVolumeClaim]`, this delete gets no hash to approve.",
        command=DemoCommand.PREVIEW,
        scenario="demo-review",
        step="protected",
    ),
    Stop(
        caption="An autoscaler owns a field. The row says what to do.",
        command=DemoCommand.PREVIEW,
        scenario="conflict",
        step="preview",
        expected_exit=Exit.FAILED,
    ),
    Stop(
        caption="A Helm release from nested local charts.",
        command=DemoCommand.PREVIEW,
        tool="helm",
        stack="charts/worker",
        scenario="dependencies-nested",
        step="preview",
    ),
    Stop(
        caption="An empty selector lets everyone in. helm's diff plugin misses it.",
        command=DemoCommand.PREVIEW,
        tool="helm",
        stack="charts/web",
        scenario="lost-empty-map",
        step="preview",
    ),
    Stop(
        caption="Someone changed objects of a release with kubectl.",
        command=DemoCommand.DRIFT,
        tool="helm",
        stack="charts/web",
        scenario="drift",
        step="drift",
    ),
    Stop(
        caption="A deploy with --repair-drift restores them.",
        command=DemoCommand.DEPLOY,
        tool="helm",
        stack="charts/web",
        scenario="drift-repaired",
        step="deploy",
        repair_drift=True,
    ),
    Stop(
        caption="OpenTofu: the code resizes a database, but a deploy would do more.",
        command=DemoCommand.PREVIEW,
        tool="opentofu",
        stack="shop",
        scenario="drift-replaces",
        step="preview",
        expected_exit=Exit.FAILED,
    ),
    Stop(
        caption="Someone moved it to another zone, and moving it back replaces it.",
        command=DemoCommand.DRIFT,
        tool="opentofu",
        stack="shop",
        scenario="drift-replaces",
        step="drift",
    ),
    Stop(
        caption="Pulumi, with no sluiceway.yaml: the code is unchanged, but a failed "
        "replacement left an object to delete.",
        command=DemoCommand.PREVIEW,
        tool="pulumi",
        stack="shop:dev",
        scenario="waiting-delete",
        step="preview",
    ),
)


def run(args: Arguments, output: Output, command: DemoCommand | None) -> int:
    """Show the tour, or only the stops of ``command``. Fail if a stop ends unexpectedly."""
    stops = [stop for stop in TOUR if command in (None, stop.command)]
    exit_code = Exit.DONE
    for index, stop in enumerate(stops):
        if index > 0:
            output.lines([make_line("")])
        output.lines(_opening_lines(stop))
        if _run_stop(args, output, stop) != stop.expected_exit:
            exit_code = Exit.FAILED
    output.lines(_closing_lines())
    return exit_code


def _run_stop(demo_args: Arguments, output: Output, stop: Stop) -> int:
    recording = _find_newest_version(stop) / stop.scenario
    args = replace(
        demo_args, replay=f"{recording}:{stop.step}", in_demo=True, quiet=True, values=stop.values
    )

    if stop.command is DemoCommand.DIFF:
        return diff.run(args, output, stop.stack)
    if stop.command is DemoCommand.DEPLOY:
        with open_context(args, output, stop.command) as context:
            request = deploy.Request((stop.stack,), repair_drift=stop.repair_drift)
            approver = _DemoApprover(context, hashes={})
            stacks = context.project.select_stacks(request.names)
            return deploy.deploy_approved(context, request, approver, stacks)
    drift = stop.command is DemoCommand.DRIFT
    return preview.run(args, output, [stop.stack], drift=drift, exit_code=False)


def _find_newest_version(stop: Stop) -> Path:
    """Return the directory of the newest tool version that has the stop's recording."""
    recordings = _WHEEL_RECORDINGS if _WHEEL_RECORDINGS.is_dir() else _CHECKOUT_RECORDINGS
    tool_directory = recordings / stop.tool
    versions = [file.parent for file in tool_directory.glob(f"*/{stop.scenario}.yaml")]
    return max(versions, key=_parse_version, default=tool_directory)


def _parse_version(directory: Path) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", directory.name)]


class _DemoApprover(Approver):
    """Shows a row and the command that deploys it, and approves it without asking."""

    def __call__(self, row: Row) -> Decision:
        self.shown_ids.add(row.stack)
        blank = make_line("")
        self.context.output.lines([*row_lines(row), blank, _prompt(deploy_command(row)), blank])
        return Approved(row.hash or "")


def _opening_lines(stop: Stop) -> list[Line]:
    command = stop.command
    if command is DemoCommand.DEPLOY:
        # A deploy starts with the command that shows the hash.
        command = DemoCommand.DRIFT if stop.repair_drift else DemoCommand.PREVIEW
    flags = " --values" if stop.values else ""
    prompt = _prompt(f"sluiceway {command} {stop.stack}{flags}")
    return [_comment(stop.caption), prompt, make_line("")]


def _closing_lines() -> list[Line]:
    return [
        make_line(""),
        _comment(
            "This tour was replayed from recordings of the real tools; only the times are made up. "
            "No tool ran, and nothing changed."
        ),
        _comment("In your own repo, run `sluiceway init` and then `sluiceway preview`."),
    ]


def _comment(text: str) -> Line:
    return make_line(f"# {text}", hang=2)


def _prompt(command: str) -> Line:
    return make_line(Span(f"$ {command}", "head"), copyable=True)
