"""The body of the dashboard issue: Markdown with a row for each stack. Pure: no network, clock, environment or file.

``drawing`` makes rows, ``building`` a body of them, and ``parsing`` reads one back as a ``board``. ``ticks`` tells who
ticked a box, and ``rebasing`` merges edits that crossed. See decisions 0100 to 0103 and 0116.
"""

from sluiceway.dashboard.body.board import (
    Board,
    Recent,
    Root,
    Scanned,
    missing,
    replaced,
    scanned,
    with_recent,
)
from sluiceway.dashboard.body.building import TooLarge, build
from sluiceway.dashboard.body.drawing import OpenReason, deploying, draw, failed_why, queued
from sluiceway.dashboard.body.formatting import BodySettings
from sluiceway.dashboard.body.merging import Rebased, rebased
from sluiceway.dashboard.body.parsing import is_dashboard, parse, same
from sluiceway.dashboard.body.rows import (
    AIM,
    KNOWN_STATES,
    LIMIT,
    WORKING,
    DashboardRow,
    Deployment,
    FailedDeploy,
    cleared,
)
from sluiceway.dashboard.body.ticks import IssueEdit, Tick, Ticks, ticks

__all__ = [
    "AIM",
    "KNOWN_STATES",
    "LIMIT",
    "WORKING",
    "Board",
    "BodySettings",
    "DashboardRow",
    "Deployment",
    "FailedDeploy",
    "IssueEdit",
    "OpenReason",
    "Rebased",
    "Recent",
    "Root",
    "Scanned",
    "Tick",
    "Ticks",
    "TooLarge",
    "build",
    "cleared",
    "deploying",
    "draw",
    "failed_why",
    "is_dashboard",
    "missing",
    "parse",
    "queued",
    "rebased",
    "replaced",
    "same",
    "scanned",
    "ticks",
    "with_recent",
]
