import shlex
from collections.abc import Callable
from dataclasses import replace

import pytest

from sluiceway.dashboard.body import draw
from sluiceway.model.changes import Change, ShownValue
from sluiceway.model.rows import Row
from sluiceway.reports.field_lines import format_value
from sluiceway.reports.html import rows_html
from sluiceway.reports.lines import as_text
from sluiceway.reports.markdown import rows_markdown
from sluiceway.reports.text import row_lines
from sluiceway.reports.view import RowView, deploy_command
from tests.dashboard.body.boards import HASH, SETTINGS, board, body, pending
from tests.fakes import CREATE, DELETE, DRIFT, UPDATE
from tests.strategies import for_all, rows


def test_counted_and_read_with_deletes_first() -> None:
    moved = Change("x", "t", "n", "update", tracking="move")
    view = RowView(replace(pending("web", HASH, CREATE, UPDATE, DELETE, moved), drift=(DRIFT, DELETE)))
    assert view.counts == [
        ("1 delete", True),
        ("1 create", False),
        ("2 updates", False),
        ("1 tracking change", False),
        ("2 objects changed outside the code", False),
    ]
    assert [it.change for it in (*view.destructive, *view.others)] == [DELETE, CREATE, UPDATE, moved]
    assert [it.verb for it in (*view.others, *view.drift)] == ["create", "update", "update and move", "gone", "changed"]


@for_all(rows)
def test_each_change_stands_in_the_view_once(row):
    view = RowView(row)
    objects = [*view.destructive, *view.others, *(view.relabelled.objects if view.relabelled else ())]
    assert sorted((it.change.address, it.change.op) for it in objects) == sorted(
        (it.address, it.op) for it in row.changes
    )


@pytest.mark.parametrize(("old", "new", "words"), [("1", "2", "1 → 2"), (None, "2", "2"), ("1", None, "1")])
def test_value(old: str | None, new: str | None, words: str) -> None:
    assert format_value(ShownValue("p", old, new)) == words


@pytest.mark.parametrize("name", ["web", "a b", "it's", "$(reboot)", "a;b", "-x"])
def test_the_deploy_command_is_one_that_a_shell_reads_back(name: str) -> None:
    row = Row(name, "kubectl", "pending", "0123456789abcdef")
    assert shlex.split(deploy_command(row)) == [
        "sluiceway",
        "deploy",
        {"-x": "./-x"}.get(name, name),
        "--hash",
        "0123456789abcdef",
    ]


def test_an_import_reads_as_a_takeover() -> None:
    changes = (Change("a", "A", "a", "none", tracking="import"), Change("b", "A", "b", "update", tracking="import"))
    view = RowView(pending("web", HASH, *changes))
    assert [it.verb for it in view.others] == ["take over and update", "take over"]
    assert [count.words for count in view.counts] == ["1 update", "2 takeovers"]


CHART, VERSION = 'metadata.labels["helm.sh/chart"]', 'metadata.labels["app.kubernetes.io/version"]'
LINE = "2 objects, only in their labels of chart and version"


def update(name: str, *keys: str) -> Change:
    return Change(f"Service/shop/{name}", "Service", f"shop/{name}", "update", keys)


FOLDED = [update("aaa", CHART, VERSION), update("bbb", "metadata.labels.chart")]
ROW = pending("web", HASH, *FOLDED, update("zzz", CHART, "spec.type"))
TEXTS: list[Callable[[Row], str]] = [
    lambda row: as_text(row_lines(row)),
    lambda row: rows_markdown([row]),
    lambda row: body(board(draw(row, SETTINGS))),
]


@pytest.mark.parametrize(
    "other",
    [
        update("c", CHART, f"spec.template.{CHART}"),
        update("c", 'spec.selector["app.kubernetes.io/version"]'),
        update("c", CHART, "metadata.labels.version"),
        update("c"),
        replace(update("c", CHART), tracking="import"),
        replace(update("c", CHART), op="replace"),
    ],
)
def test_what_does_more_than_relabel_is_listed(other: Change) -> None:
    view = RowView(pending("web", HASH, *FOLDED, other))
    assert [it.change for it in (*view.destructive, *view.others)] == [other]
    assert [it.change for it in view.relabelled.objects] == FOLDED


def test_one_alone_is_listed() -> None:
    view = RowView(pending("web", HASH, FOLDED[0]))
    assert ([it.change for it in view.others], view.relabelled) == (FOLDED[:1], None)


@pytest.mark.parametrize("write", TEXTS)
def test_they_share_a_line_behind_the_rest_and_are_counted(write: Callable[[Row], str]) -> None:
    text = write(ROW)
    assert text.index("3 updates") < text.index("shop/zzz") < text.index(LINE)
    assert "shop/aaa" not in text


@pytest.mark.parametrize("write", TEXTS)
def test_a_value_that_may_be_shown_stands_once(write: Callable[[Row], str]) -> None:
    changes = (replace(update(name, CHART), values=(ShownValue(CHART, "web-1", "web-2"),)) for name in "ab")
    assert write(pending("web", HASH, *changes)).count("web-1 → web-2") == 1


def test_the_page_has_them_in_a_closed_fold() -> None:
    before, _, inside = rows_html([ROW]).partition(f'<details class="list"><summary>Updates of {LINE}')
    assert "shop/zzz" in before
    assert "shop/aaa" in inside
