import re
from collections.abc import Callable
from dataclasses import replace

import pytest

from sluiceway.adapters.kubernetes.wording import describe_fields
from sluiceway.dashboard.body import draw_row
from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.model.changes import Change, Diff, Edit, Holder, ShownValue
from sluiceway.model.hashing import diff_hash
from sluiceway.model.reasons import Reason
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Row
from sluiceway.reports.field_lines import change_lines
from sluiceway.reports.html import rows_html
from sluiceway.reports.junit import rows_junit
from sluiceway.reports.markdown import list_fields
from tests.dashboard.body.boards import HASH, SETTINGS, pending
from tests.reports.test_view import TEXT_FORMATS

ADDED = Edit("add", "env[LOG_LEVEL]", ("env[0].name",))
OWNER = Holder("kubectl-edit", "Update", None, None, ADDED.keys, (ADDED,))
CHANGE = Change("Pod/shop/postgres", "Pod", "shop/postgres", "update", ADDED.keys, edits=(ADDED,), holders=(OWNER,))
each_format = pytest.mark.parametrize(
    "render", [*TEXT_FORMATS, lambda row: rows_html([row]), lambda row: rows_junit([row])]
)


def strip_markup(text: str) -> str:
    return " ".join(re.sub("<[^>]*>|`", "", text).split())


@pytest.mark.slow
@each_format
@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (CHANGE, "+ env[LOG_LEVEL] (owned by kubectl-edit)"),
        (replace(CHANGE, tracking="import"), "shop/postgres (from kubectl-edit)"),
        (replace(CHANGE, unchecked=True), "shop/postgres (not checked yet)"),
        (replace(CHANGE, changed_keys=(*ADDED.keys, "of.no.edit")), "of.no.edit"),
    ],
)
def test_every_format_shows_the_same_fields(render: Callable[[Row], str], change: Change, expected: str) -> None:
    text = strip_markup(render(pending("web", HASH, change)))
    assert expected in text
    assert "env[0]" not in text


@each_format
def test_owner_of_drift_is_named_once(render: Callable[[Row], str]) -> None:
    text = strip_markup(render(replace(pending("web", HASH, CHANGE), drift=(CHANGE,), drift_checked=True)))
    assert (text.count("kubectl-edit"), text.count("added env[LOG_LEVEL]")) == (1, 1)


def test_redacted_dashboard_names_no_item_and_no_owner() -> None:
    row = replace(pending("web", HASH, replace(CHANGE, unchecked=True)), drift=(CHANGE,), drift_checked=True)
    text = draw_row(row, replace(SETTINGS, redact=True)).text()
    assert "1 of them not checked yet" in text
    assert not re.search("LOG_LEVEL|kubectl-edit", text)


def test_unchecked_is_hashed_but_edits_and_owners_are_not() -> None:
    changes = (CHANGE, replace(CHANGE, edits=(), holders=()), replace(CHANGE, unchecked=True))
    whole, bare, unchecked = (diff_hash(Diff("web", (change,))) for change in changes)
    assert whole == bare != unchecked


def test_a_sentence_names_fields_as_the_lines_do() -> None:
    assert describe_fields([CHANGE]) == "env[LOG_LEVEL] of Pod/shop/postgres (kubectl-edit)"


def test_long_prefix_is_shown_once() -> None:
    start = "spec.versions[v1.1].schema.openAPIV3Schema.properties"
    change = Change("a", "A", "a", "update", edits=tuple(Edit("add", f'{start}.a["b.{end}"]') for end in "cd"))
    assert list(list_fields(change_lines(change), str, 0)) == [f"- in {start}", '  - + a["b.c"]', '  - + a["b.d"]']


def test_item_name_with_a_secret_is_masked() -> None:
    masker = Masker()
    masker.add(["CANARY", "postgres", MaybeSecret("LOG_LEVEL")])
    path = 'a[postgres].b[LOG_LEVEL].c[is-CANARY].d[name="] CANARY"]'
    edits = (Edit("add", path, values=(ShownValue(path, None, "1"),)),)
    change = replace(CHANGE, edits=edits, holders=(replace(OWNER, edits=edits),))
    row = mask_row(
        replace(pending("web", HASH, change), drift=(change,), notes=(path,), reason=Reason("tool-error", path)),
        masker.contains_secret,
    )
    assert row.changes[0].edits[0].path == "a[postgres].b[LOG_LEVEL].c[***].d[***]"
    assert "CANARY" not in repr(row)


@each_format
def test_descriptions_in_a_crd_are_collapsed(render):
    paths = [*(f"f{number}.items.description" for number in range(7)), "description", "a.default.description"]
    edits = tuple(Edit("change", f"spec.versions[v1].schema.openAPIV3Schema.properties.{path}", ()) for path in paths)
    change = Change("c", "CustomResourceDefinition", "c", "update", edits=edits)

    text = strip_markup(render(Row("app", "kubectl", "pending", HASH, changes=(change,))))

    assert "~ description" in text
    assert "~ a.default.description" in text
    assert "(7 descriptions of fields)" in text
    assert "f0.items" not in text
