from dataclasses import replace

from sluiceway.dashboard.body import draw_row
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Destination
from sluiceway.reports.html import rows_html
from sluiceway.reports.json import row_document
from sluiceway.reports.markdown import rows_markdown
from sluiceway.reports.text import row_lines
from tests.dashboard.body.boards import HASH, SETTINGS
from tests.fakes import UPDATE

ROW = Row("web", "helm", "pending", HASH, changes=(UPDATE,), destination=Destination("context", "<b>*prod*\n"))


def test_every_format_names_the_context_as_text() -> None:
    assert next(row_lines(ROW)).text == "PENDING   web  1 update  in context <b>*prod*\\n  (0.0 s)"
    assert row_document(ROW)["context"] == "<b>*prod*\n"
    assert "1 update, context `<b>*prod*\\n`" in rows_markdown([ROW])
    assert "&lt;b&gt;*prod*" in rows_html([ROW], [])
    assert "1 update, context `" in draw_row(ROW, SETTINGS).text()


def test_redacted_dashboard_hides_the_context() -> None:
    assert "prod" not in draw_row(ROW, replace(SETTINGS, redact=True)).text()
