"""``sluiceway demo``: a tour on an example, answered from recordings by the adapters that run the real tools."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from sluiceway.commands import deploy, diff, preview
from sluiceway.commands.arguments import Arguments, DemoCommand, Exit
from sluiceway.commands.context import open_context
from sluiceway.commands.deploy import Approval
from sluiceway.commands.output import Output
from sluiceway.model.rows import Row
from sluiceway.reports.lines import Line, Span, make_line
from sluiceway.reports.text import row_lines
from sluiceway.reports.view import deploy_command
from sluiceway.runs.deploy import Approved, Decision

_PACKAGE: Final = Path(__file__).parents[1]
PACKAGED: Final = _PACKAGE / "demo"
"""Where a wheel carries the recordings of the tour, as ``<tool>/<version>/<scenario>.yaml``."""
IN_REPO: Final = _PACKAGE.parent / "recordings"
"""Where the same recordings lie in the repo of Sluiceway itself."""


@dataclass(frozen=True, slots=True)
class Stop:
    """One stop of the tour: ``command`` on ``stack``, answered from step ``step`` of ``scenario``, and why it is shown.

    ``code`` is the exit code that a person would get.
    """

    command: DemoCommand
    scenario: str
    step: str
    words: str
    stack: str = "app"
    code: Exit = Exit.DONE
    tool: str = "kubectl"
    repair_drift: bool = False


_PREVIEW, _DRIFT, _DIFF, _DEPLOY = (
    DemoCommand.PREVIEW,
    DemoCommand.DRIFT,
    DemoCommand.DIFF,
    DemoCommand.DEPLOY,
)
TOUR: Final = (
    Stop(_PREVIEW, "new-stack", "preview", "A first preview: nothing is in the cluster yet."),
    Stop(_DEPLOY, "deploy", "deploy", "You approve the hash, and exactly that is deployed."),
    Stop(_PREVIEW, "named-lines", "preview", "One line per change, with the values that showValues lists."),
    Stop(_PREVIEW, "changed-secret", "preview", "A Secret changed: its values are never shown."),
    Stop(_DIFF, "demo-diff", "diff", "The tool's own diff shows values, except a Secret's."),
    Stop(_DRIFT, "drift-changed", "drift", "Someone changed the cluster by hand: this shows what, and who."),
    Stop(_PREVIEW, "prune", "preview", "A manifest was removed: its object will be deleted."),
    Stop(_PREVIEW, "conflict", "preview", "An autoscaler owns a field: here is what to do.", code=Exit.FAILED),
    Stop(
        _PREVIEW, "dependencies-nested", "preview", "A Helm release from nested local charts.",
        "charts/worker", tool="helm",
    ),
    Stop(
        _PREVIEW, "lost-empty-map", "preview", "An empty selector lets everyone in. helm's diff plugin misses it.",
        "charts/web", tool="helm",
    ),
    Stop(
        _DRIFT, "drift", "drift", "Someone changed objects of a release with kubectl.", "charts/web", tool="helm",
    ),
    Stop(
        _DEPLOY, "drift-repaired", "deploy", "A deploy with --repair-drift restores them.", "charts/web",
        tool="helm", repair_drift=True,
    ),
    Stop(
        _PREVIEW, "drift-replaces", "preview", "OpenTofu: the code resizes a database, but a deploy would do more.",
        "shop", tool="opentofu", code=Exit.FAILED,
    ),
    Stop(
        _DRIFT, "drift-replaces", "drift", "Someone moved it to another zone, and moving it back replaces it.",
        "shop", tool="opentofu",
    ),
    Stop(
        _PREVIEW, "waiting-delete", "preview",
        "Pulumi, with no sluiceway.yaml: the code is unchanged, but a failed replacement left an object to delete.",
        "shop:dev", tool="pulumi",
    ),
)  # fmt: skip


def run(args: Arguments, output: Output, command: DemoCommand | None) -> int:
    """Show the tour, or only the stops of ``command``. Fails where one does not end as it should."""
    codes = []
    stops = [stop for stop in TOUR if command in (None, stop.command)]
    for number, stop in enumerate(stops):
        output.lines(_opening(stop, first=not number))
        place = _newest(stop) / stop.scenario
        its_args = replace(args, replay=f"{place}:{stop.step}", in_demo=True, quiet=True)
        codes.append(_run_stop(its_args, output, stop))
    output.lines(_closing())
    return Exit.DONE if codes == [stop.code for stop in stops] else Exit.FAILED


def _newest(stop: Stop) -> Path:
    """Return the directory of the newest version that has the recording of ``stop``."""
    tool = (PACKAGED if PACKAGED.is_dir() else IN_REPO) / stop.tool
    versions = [file.parent for file in tool.glob(f"*/{stop.scenario}.yaml")]
    return max(
        versions,
        key=lambda version: [int(it) for it in re.findall(r"\d+", version.name)],
        default=tool,
    )


def _run_stop(args: Arguments, output: Output, stop: Stop) -> int:
    if stop.command is DemoCommand.DIFF:
        return diff.run(args, output, stop.stack)
    if stop.command is DemoCommand.DEPLOY:
        with open_context(args, output, stop.command) as context:
            request = deploy.Request((stop.stack,), repair_drift=stop.repair_drift)
            return deploy.deploy_approved(context, request, _ShowAndApprove(context, {}))
    drift = stop.command is DemoCommand.DRIFT
    return preview.run(args, output, [stop.stack], drift=drift, exit_code=False)


class _ShowAndApprove(Approval):
    """Approves the row that it shows, as a person would who has looked at it."""

    def __call__(self, row: Row) -> Decision:
        """Show ``row`` and the command that deploys it, and approve it."""
        self.seen.add(row.stack)
        self.context.output.lines(
            [*row_lines(row), make_line(""), _typed(deploy_command(row)), make_line("")]
        )
        return Approved(row.hash or "")


def _opening(stop: Stop, *, first: bool) -> Iterator[Line]:
    if not first:
        yield make_line("")
    yield make_line(f"# {stop.words}", hang=2)
    before = DemoCommand.DRIFT if stop.repair_drift else DemoCommand.PREVIEW
    command = before if stop.command is DemoCommand.DEPLOY else stop.command
    yield _typed(f"sluiceway {command} {stop.stack}")
    yield make_line("")


def _closing() -> Iterator[Line]:
    yield make_line("")
    words = (
        "# All this was replayed from recordings of the real tools; only the times are made up. "
    )
    yield make_line(f"{words}No tool ran, and nothing changed.", hang=2)
    yield make_line(
        "# In your own repo, run `sluiceway init` and then `sluiceway preview`.", hang=2
    )


def _typed(command: str) -> Line:
    return make_line(Span(f"$ {command}", "head"), copyable=True)
