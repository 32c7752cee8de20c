import shlex
from collections.abc import Callable
from dataclasses import replace

import pytest

from sluiceway.dashboard.body import draw_row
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


def test_deletes_come_first_in_counts_and_objects() -> None:
    moved = Change("x", "t", "n", "update", tracking="move")
    view = RowView(replace(pending("web", HASH, CREATE, UPDATE, DELETE, moved), drift=(DRIFT, DELETE)))
    assert view.counts == [
        ("1 delete", True),
        ("1 create", False),
        ("2 updates", False),
        ("1 tracking change", False),
        ("2 objects changed outside the code", False),
    ]
    assert [obj.change for obj in (*view.destructive, *view.others)] == [DELETE, CREATE, UPDATE, moved]
    assert [obj.verb for obj in (*view.others, *view.drift)] == [
        "create",
        "update",
        "update and move",
        "gone",
        "changed",
    ]


@for_all(rows)
def test_each_change_appears_in_the_view_once(row):
    view = RowView(row)
    objects = [*view.destructive, *view.others, *(view.relabelled.objects if view.relabelled else ())]
    assert sorted((obj.change.address, obj.change.op) for obj in objects) == sorted(
        (obj.address, obj.op) for obj in row.changes
    )


@pytest.mark.parametrize(("old", "new", "words"), [("1", "2", "1 → 2"), (None, "2", "2"), ("1", None, "1")])
def test_value(old: str | None, new: str | None, words: str) -> None:
    assert format_value(ShownValue("p", old, new)) == words


@pytest.mark.parametrize("name", ["web", "a b", "it's", "$(reboot)", "a;b", "-x"])
def test_deploy_command_is_quoted_for_a_shell(name: str) -> None:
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
    assert [obj.verb for obj in view.others] == ["take over and update", "take over"]
    assert [count.text for count in view.counts] == ["1 update", "2 takeovers"]


CHART, VERSION = 'metadata.labels["helm.sh/chart"]', 'metadata.labels["app.kubernetes.io/version"]'
LINE = "2 objects, only in their labels of chart and version"


def update(name: str, *keys: str) -> Change:
    return Change(f"Service/shop/{name}", "Service", f"shop/{name}", "update", keys)


RELABELLED = [update("aaa", CHART, VERSION), update("bbb", "metadata.labels.chart")]
ROW = pending("web", HASH, *RELABELLED, update("zzz", CHART, "spec.type"))
TEXT_FORMATS: list[Callable[[Row], str]] = [
    lambda row: as_text(row_lines(row)),
    lambda row: rows_markdown([row]),
    lambda row: body(board(draw_row(row, SETTINGS))),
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
def test_object_with_other_changes_is_not_grouped_as_relabelled(other: Change) -> None:
    view = RowView(pending("web", HASH, *RELABELLED, other))
    assert [obj.change for obj in (*view.destructive, *view.others)] == [other]
    assert [obj.change for obj in view.relabelled.objects] == RELABELLED


def test_single_relabelled_object_is_listed_normally() -> None:
    view = RowView(pending("web", HASH, RELABELLED[0]))
    assert ([obj.change for obj in view.others], view.relabelled) == (RELABELLED[:1], None)


@pytest.mark.parametrize("render", TEXT_FORMATS)
def test_relabelled_objects_share_the_last_line_and_are_counted(render: Callable[[Row], str]) -> None:
    text = render(ROW)
    assert text.index("3 updates") < text.index("shop/zzz") < text.index(LINE)
    assert "shop/aaa" not in text


@pytest.mark.parametrize("render", TEXT_FORMATS)
def test_label_value_of_relabelled_objects_appears_once(render: Callable[[Row], str]) -> None:
    changes = (replace(update(name, CHART), values=(ShownValue(CHART, "web-1", "web-2"),)) for name in "ab")
    assert render(pending("web", HASH, *changes)).count("web-1 → web-2") == 1


def test_html_collapses_relabelled_objects() -> None:
    before, _, inside = rows_html([ROW]).partition(f'<details class="list"><summary>Updates of {LINE}')
    assert "shop/zzz" in before
    assert "shop/aaa" in inside
