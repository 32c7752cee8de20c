from collections.abc import Callable
from dataclasses import replace

import pytest

from sluiceway.dashboard.body import draw
from sluiceway.model.changes import Change, ShownValue
from sluiceway.model.rows import Row
from sluiceway.reports.html import rows_html
from sluiceway.reports.lines import as_text
from sluiceway.reports.markdown import row_markdown
from sluiceway.reports.relabelled import apart
from sluiceway.reports.text import row_lines
from tests.dashboard.body.boards import HASH, SETTINGS, board, body, pending

CHART, VERSION = 'metadata.labels["helm.sh/chart"]', 'metadata.labels["app.kubernetes.io/version"]'
LINE = "2 objects, only in their labels of chart and version"


def update(name: str, *keys: str) -> Change:
    return Change(f"Service/shop/{name}", "Service", f"shop/{name}", "update", keys)


FOLDED = [update("aaa", CHART, VERSION), update("bbb", "metadata.labels.chart")]
ROW = pending("web", HASH, *FOLDED, update("zzz", CHART, "spec.type"))
TEXTS: list[Callable[[Row], str]] = [
    lambda row: as_text(row_lines(row)),
    row_markdown,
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
    assert apart([*FOLDED, other]) == ([other], FOLDED)


def test_one_alone_is_listed() -> None:
    assert apart(FOLDED[:1]) == (FOLDED[:1], [])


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
