"""The body of the dashboard issue: Markdown with one row for each stack.

This package is pure. It uses no network, clock, environment or file.

- ``markers``, ``rows`` and ``board`` define the data that a body stores.
- ``drawing`` turns a preview into a row, with the help of ``rule_lines`` and ``redaction``.
- ``building`` turns a board into a body.
- ``parsing`` reads a body back, and ``merging`` combines concurrent edits of it.
- ``ticks`` finds out who ticked a box, and ``authorship`` whether our bot drew that row.
- ``comparing`` checks that the ticked row showed what a deploy would really do.
"""

from sluiceway.dashboard.body.board import (
    Board,
    BoardAfterScan,
    RecentDeploy,
    Root,
    add_recent_deploys,
    apply_scan,
    find_missing_stacks,
    replace_rows,
)
from sluiceway.dashboard.body.building import TooLarge, build_body
from sluiceway.dashboard.body.drawing import (
    draw_deploying_row,
    draw_queued_row,
    draw_row,
)
from sluiceway.dashboard.body.formatting import BodySettings
from sluiceway.dashboard.body.history import IssueEdit
from sluiceway.dashboard.body.merging import MergedBody, merge_bodies
from sluiceway.dashboard.body.parsing import is_dashboard, is_same_body, parse_body
from sluiceway.dashboard.body.redaction import PublicReason, describe_failure
from sluiceway.dashboard.body.rows import (
    KNOWN_STATES,
    MAX_BODY_SIZE,
    TARGET_BODY_SIZE,
    WORKING_STATES,
    DashboardRow,
    Deployment,
    FailedDeploy,
    clear_tick,
)
from sluiceway.dashboard.body.ticks import Tick, Ticks, find_ticks

__all__ = [
    "KNOWN_STATES",
    "MAX_BODY_SIZE",
    "TARGET_BODY_SIZE",
    "WORKING_STATES",
    "Board",
    "BoardAfterScan",
    "BodySettings",
    "DashboardRow",
    "Deployment",
    "FailedDeploy",
    "IssueEdit",
    "MergedBody",
    "PublicReason",
    "RecentDeploy",
    "Root",
    "Tick",
    "Ticks",
    "TooLarge",
    "add_recent_deploys",
    "apply_scan",
    "build_body",
    "clear_tick",
    "describe_failure",
    "draw_deploying_row",
    "draw_queued_row",
    "draw_row",
    "find_missing_stacks",
    "find_ticks",
    "is_dashboard",
    "is_same_body",
    "merge_bodies",
    "parse_body",
    "replace_rows",
]
