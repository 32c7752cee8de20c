"""Pictures of the dashboard, as SVG: rows of recordings, drawn as the commands draw them, rendered as GitHub renders.

Each follows the reader's light or dark mode, fetches nothing, and holds its text for those who don't see it. No browser
is needed to make one: how high it is, is reckoned from its text with the widths of a wide font.
"""

import io
import xml.etree.ElementTree as ET
from collections.abc import Callable, Iterator
from contextlib import contextmanager, redirect_stderr
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache
from html import escape

import measures

from sluiceway.commands.arguments import Arguments
from sluiceway.commands.context import CommandContext, missing_answer_reason, open_context
from sluiceway.commands.output import Output
from sluiceway.dashboard.body import (
    Board,
    BodySettings,
    DashboardRow,
    Deployment,
    FailedDeploy,
    RecentDeploy,
    Root,
    add_recent_deploys,
    build_body,
    clear_tick,
    describe_failure,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
    replace_rows,
)
from sluiceway.dashboard.issue.writing import STALE_TICK, sign_note
from sluiceway.model.rows import AwaitedOutput, Row
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.preview import preview_stack
from tests.dashboard.body.rendering import STYLE, XHTML, rendered
from tests.recorded import recorded

URL = "https://github.com/octo-org/shop"
"""The repository of the recordings."""
SETTINGS = BodySettings(URL)
RUN, EARLIER_RUN = "1846", "1839"
RUN_PAGE = f"{URL}/actions/runs/{RUN}"
AT = datetime(2026, 11, 30, 12, 30, tzinfo=UTC)
EARLIER = datetime(2026, 11, 30, 11, 5, tzinfo=UTC)
ROOT = Root("4f2c9e1" + "0" * 33, RUN, AT, AT)
TICKER = "mona"
DEPLOYMENT = Deployment(311, AT, TICKER, RUN)

WIDTH = 720
_FRAME = """<svg xmlns="http://www.w3.org/2000/svg" role="img" width="{width}" height="{height}" \
viewBox="0 0 {width} {height}">
<title>{title}</title>
<desc>{text}</desc>
<style>{style}{own}</style>
<foreignObject width="{width}" height="{height}">
{page}
</foreignObject>
</svg>
"""
_PADDING, _BORDER = 16, 1
_OWN = f"""
.markdown-body {{ padding: {_PADDING}px; border: {_BORDER}px solid var(--line); border-radius: 6px }}
"""


@dataclass(frozen=True)
class Issue:
    """A picture: what it shows in a few words and in ``alt`` in whole sentences, and what makes its Markdown.

    With ``unfolded`` it is shown as after a click on each fold.
    """

    title: str
    alt: str
    markdown: Callable[[], str]
    unfolded: bool = True


def _changed() -> str:
    return _drawn(_row("helm/mixed:preview", "charts/web")).text()


def _held() -> str:
    return _drawn(_row("kubectl/drift-changed:drift", "app", drift=True)).text()


def _read_only() -> str:
    settings = replace(SETTINGS, read_only=True)
    return _body(settings, draw_row(_row("kubectl/mixed:preview", "tools"), settings, preview_url=RUN_PAGE))


def _drifted() -> str:
    return _drawn(_row("helm/drift:drift", "charts/web", drift=True)).text()


def _deploying() -> str:
    return draw_deploying_row("charts/web", DEPLOYMENT, SETTINGS).text()


def _queued() -> str:
    return draw_queued_row("charts/worker", replace(DEPLOYMENT, behind=("charts/web",)), SETTINGS).text()


def _failed() -> str:
    return _drawn(_row("kubectl/immutable-field:preview", "app")).text()


def _upkeep() -> str:
    return _drawn(_row("kubectl/prune-turned-on:preview", "app")).text()


def _unready() -> str:
    return _drawn(_row("kubectl/wait-custom:stalled", "platform")).text()


def _in_sync() -> str:
    return _drawn(_row("kubectl/no-changes:preview", "app")).text()


def _last_failed() -> str:
    recording = "helm/deploy-failed:deploy"
    reason = _deployed(recording, "charts/web").reason
    if reason is None:
        raise LookupError(f"{recording} is of a deploy that did not fail")
    failed = FailedDeploy(EARLIER, EARLIER_RUN, describe_failure(reason, SETTINGS))
    # What helm could not put out it rolled back: a preview shows the same as before.
    return _drawn(_row(recording, "charts/web"), failed).text()


def _noted(row: DashboardRow) -> DashboardRow:
    return clear_tick(row, sign_note(STALE_TICK, RUN))


def _cleared() -> str:
    return _noted(_drawn(_row("kubectl/mixed:preview", "tools"))).text()


def _waiting() -> str:
    return _drawn(
        Row("charts/web", "helm", "waiting", waits_for=(AwaitedOutput("infra", "db_host", "changing"),))
    ).text()


def _undeclared() -> str:
    body = build_body(Board(root=ROOT, undeclared=("old/search",)), SETTINGS)
    return "## " + str(body).rpartition("## ")[2]


def _whole() -> str:
    rows = (
        draw_deploying_row("network", DEPLOYMENT, SETTINGS),
        draw_queued_row("ingress", replace(DEPLOYMENT, behind=("network",)), SETTINGS),
        _drawn(_row("helm/mixed:preview", "charts/web", "shop")),
        _drawn(_row("kubectl/drift-and-change:drift", "app", "stock", drift=True)).with_tick(True),
        _drawn(_row("helm/drift:drift", "charts/web", "mail", drift=True)),
        _drawn(_row("kubectl/immutable-field:preview", "app", "search")),
        _drawn(_row("kubectl/no-changes:preview", "app", "billing")),
        _drawn(_row("helm/no-changes:preview", "charts/web", "accounts")),
    )
    return _body(SETTINGS, *rows)


ISSUES = {
    "issue-whole": Issue(
        "The dashboard",
        "The whole issue. A sentence says what it is, what a tick does and who may tick. Then the counts: 8 stacks, "
        "and 1 object that would be deleted or replaced. Then when and from which commit, in bold when all stacks "
        "were last scanned, a box that asks for a scan, and the stacks under Deploying, Pending, Drifted, Preview "
        "failed and In sync; a pending one is ticked. At the end what was deployed last.",
        _whole,
        unfolded=False,
    ),
    "issue-pending": Issue(
        "A pending row",
        "A pending row with an empty box: charts/web, 1 delete in bold, 2 creates, 1 update, 1 effect, and a link to "
        "the full preview. Below it stand the delete of the Service web and the effect, then the fold of the three "
        "other changes.",
        _changed,
    ),
    "issue-held": Issue(
        "A pending row with drift",
        "A pending row with an empty box: app, 3 updates, 3 objects changed outside the code, 3 effects. The effects "
        "undo those changes. One fold has the updates with their fields, the other who holds which field now: "
        "kubectl-patch, kubectl scale, kubectl-set.",
        _held,
    ),
    "issue-no-box": Issue(
        "A dashboard without boxes",
        "A read-only dashboard. Its top says that its rows have no boxes, and why. Its one pending row, tools with 1 "
        "update, begins with a dot in place of a box.",
        _read_only,
    ),
    "issue-drifted": Issue(
        "A drifted row",
        "A drifted row with an empty box: charts/web, 4 objects changed outside the code, 1 effect. The fold says "
        "that the Service is gone, and which fields of the ConfigMap, the Deployment and the Secret were changed.",
        _drifted,
    ),
    "issue-deploying": Issue(
        "A deploying row",
        "A row without a box: charts/web is deploying since 2026-11-30 12:30 UTC, ticked by mona, with a link to the "
        "run.",
        _deploying,
    ),
    "issue-queued": Issue(
        "A queued row",
        "A row without a box: charts/worker is queued since 2026-11-30 12:30 UTC, ticked by mona, and waits for "
        "charts/web.",
        _queued,
    ),
    "issue-waiting": Issue(
        "A waiting row",
        "A row without a box: charts/web waits for the output db_host of infra, which its deploy may change.",
        _waiting,
    ),
    "issue-undeclared": Issue(
        "A stack that lost its entry",
        "A section says that nothing was deleted, and offers ignore before destroy. Its one line is old/search: "
        "no longer declared.",
        _undeclared,
    ),
    "issue-failed": Issue(
        "A row whose preview failed",
        "A row without a box: app, with a link to the run. It says why: a field of the Deployment can't be changed "
        "in place. Then it says what can be done.",
        _failed,
    ),
    "issue-upkeep": Issue(
        "A row in sync with a box",
        "A row with an empty box and no counts: app. A note says that the stack's inventory is out of date.",
        _upkeep,
    ),
    "issue-unready": Issue(
        "A row in sync that does not run",
        "A row with an empty box and no counts: platform. It says that a tick waits until its workloads run, and a "
        "note names a custom resource that has stalled.",
        _unready,
    ),
    "issue-in-sync": Issue("A row in sync", "A row without a box that has nothing but the stack's id, app.", _in_sync),
    "issue-last-failed": Issue(
        "A row after a failed deploy",
        "A pending row with an empty box: charts/web, 2 updates, 1 effect. Below it, bold text says that the last "
        "deploy failed, when, with a link to its run, and why: a field of the Deployment can't be changed in place.",
        _last_failed,
    ),
    "issue-cleared": Issue(
        "A row whose tick was cleared",
        "A pending row with an empty box: tools, 1 update. A note says that the row or a value changed after it was "
        "ticked, and which run found that.",
        _cleared,
    ),
}


def _drawn(row: Row, failed: FailedDeploy | None = None) -> DashboardRow:
    return draw_row(row, SETTINGS, preview_url=RUN_PAGE, failed=failed)


def _body(settings: BodySettings, *rows: DashboardRow) -> str:
    board = replace_rows(Board(root=ROOT), *rows)
    if not settings.read_only:
        board = add_recent_deploys(board, RecentDeploy("billing", EARLIER, TICKER, EARLIER_RUN))
    built = build_body(board, settings)
    if not isinstance(built, str):
        raise TypeError("a board of a few rows is never too large")
    return built


def _row(recording: str, stack: str, name: str = "", *, drift: bool = False) -> Row:
    """Return what a preview of ``stack`` gives on a recording, under the id ``name`` where that is not its own.

    Recordings have the same few ids, and a repo has each once.
    """
    row = _previewed(recording, stack, drift=drift)
    return replace(row, stack=name) if name else row


@cache
def _previewed(recording: str, stack: str, *, drift: bool) -> Row:
    with _opened(recording, "drift" if drift else "preview") as opened:
        [chosen] = opened.project.select_stacks([stack])
        return _answered(preview_stack(opened.job(), chosen, drift=drift), recording)


@cache
def _deployed(recording: str, stack: str) -> Row:
    with _opened(recording, "deploy") as opened:
        [chosen] = opened.project.select_stacks([stack])
        row = deploy_stack(opened.job(), chosen, approve=lambda fresh: Approved(fresh.hash or ""))
        return _answered(row, recording)


@contextmanager
def _opened(recording: str, act: str) -> Iterator[CommandContext]:
    settings = Arguments(replay=recorded(recording), quiet=True, in_demo=True)
    with redirect_stderr(io.StringIO()), open_context(settings, Output(io.StringIO()), act) as opened:
        yield opened


def _answered(row: Row, recording: str) -> Row:
    if missing_answer_reason() in (row.reason, row.drift_reason):
        raise LookupError(f"{recording} does not answer: fix it, or record it again")
    return row


def pictured(name: str) -> str:
    """Return picture ``name``, as SVG."""
    issue = ISSUES[name]
    page = _looked_at(rendered(issue.markdown()).shown, unfolded=issue.unfolded)
    ET.register_namespace("", XHTML)
    height = measures.height(page, WIDTH - 2 * (_PADDING + _BORDER)) + 2 * (_PADDING + _BORDER)
    return _FRAME.format(
        width=WIDTH,
        height=height,
        title=escape(issue.title),
        text=escape(measures.said(page)),
        style=STYLE.rstrip(),
        own=_OWN,
        page=ET.tostring(page, encoding="unicode").strip(),
    )


def _looked_at(page: ET.Element, *, unfolded: bool) -> ET.Element:
    """Return the page as it stands in a picture: a link leads nowhere there, and nobody can open a fold."""
    for link in page.iter(f"{{{XHTML}}}a"):
        link.attrib.pop("href", None)
    for fold in page.iter(f"{{{XHTML}}}details") if unfolded else ():
        fold.set("open", "open")
    return page
