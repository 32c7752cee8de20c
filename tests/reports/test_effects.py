"""Every format shows a row's effects, and only the JSON has the notes that repeat them."""

from dataclasses import replace

import pytest

from sluiceway.model.effects import Effect
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.rows import Row
from sluiceway.reports.html import rows_html
from sluiceway.reports.json import row_document
from sluiceway.reports.junit import rows_junit
from sluiceway.reports.lines import as_text
from sluiceway.reports.markdown import rows_markdown, summary_markdown
from sluiceway.reports.text import closing_lines, row_lines
from tests.fakes import UPDATE

HOOK = Effect("run", type="hook", name="<b>@all</b>\x1b", event="apply")
CLAIMS = Effect("delete-claims", "StatefulSet/shop/db", objects=("PersistentVolumeClaim/shop/data-db-2",))
ROW = Row(
    "web",
    "fake",
    "pending",
    "0" * 16,
    changes=(UPDATE,),
    effects=(HOOK, CLAIMS),
    notes=(Note("said twice", REPEATS_EFFECT),),
)


def render_text(rows):
    return as_text(row_lines(rows[0]))


@pytest.mark.parametrize("render", [render_text, rows_markdown, rows_html, rows_junit])
def test_effects_are_shown_and_escaped(render) -> None:
    output = render([ROW])
    for words in ("runs hook", "PersistentVolumeClaim/shop/data-db-2", "1 destructive effect"):
        assert words in output
    assert "said twice" not in output
    assert "\x1b" not in output
    assert render is render_text or "<b>" not in output


def test_text_starts_with_the_destructive_effects_and_repeats_them_at_the_end() -> None:
    assert "  Effects:\n  -   DELETES volume claims of StatefulSet/shop/db: " in render_text([ROW])
    assert "1 destructive effect in web" in as_text(closing_lines([ROW, Row("api", "fake", "in-sync")]))


def test_json_has_the_fields_that_are_set_and_all_notes() -> None:
    document = row_document(replace(ROW, effects=(CLAIMS,)))
    assert document["effects"] == [
        {"kind": "delete-claims", "address": CLAIMS.address, "objects": [*CLAIMS.objects], "text": CLAIMS.describe()}
    ]
    assert document["notes"] == ["said twice"]


def test_a_short_summary_keeps_destructive_effects_and_counts_the_others() -> None:
    jobs = tuple(Effect("run", f"Job/shop/job-{number}", "Job") for number in range(100))
    summary = summary_markdown([replace(ROW, effects=(*jobs, CLAIMS))], "preview", (), 1000)
    assert "- **1 destructive effect** in `web`" in summary
    assert "- **Destructive effect:** deletes volume claims of `StatefulSet/shop/db`: " in summary
    assert "- 100 effects, not listed here." in summary


def test_a_row_can_be_pending_with_an_effect_alone() -> None:
    row = replace(ROW, changes=(), effects=(Effect("keep-on-destroy", "shelf_item.db"),))
    assert render_text([row]).startswith("PENDING   web  1 lifecycle change")
    assert 'message="1 lifecycle change"' in rows_junit([row], strict=True)
    assert "To deploy exactly this" in rows_markdown([row])
