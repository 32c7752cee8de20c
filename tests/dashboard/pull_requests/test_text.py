"""The comment's text: each form, names that do nothing, and GitHub's limit."""

import pytest

from sluiceway.dashboard.body import TARGET_BODY_SIZE
from sluiceway.dashboard.body.rows import utf16_length
from sluiceway.model.changes import Change
from tests.dashboard.body.boards import SETTINGS
from tests.dashboard.body.rendering import OURS, rendered
from tests.dashboard.body.test_inert import DRAWN, LINKING, MORE
from tests.dashboard.pull_requests.forecasts import EVERY_FORM, forecast, hostile, pending, text_of
from tests.fakes import DELETE, UPDATE
from tests.strategies import HOSTILE, for_each


def updates(count):
    return [Change(f"ConfigMap/shop/{n:060}", "ConfigMap", "", "update", (f"data.k{n}",)) for n in range(count)]


def test_every_form(snapshot):
    assert text_of(EVERY_FORM) == snapshot


def test_changes_of_the_default_branch_alone_are_not_reported():
    assert text_of(forecast(anyway=(pending("web", DELETE),), shared="Makefile")) == ""


def test_a_redacted_comment_names_no_object():
    text = text_of(EVERY_FORM, redact=True)

    assert "**Will be deleted:** 1 of type `ConfigMap`" in text
    assert "shop/" not in text.replace(SETTINGS.repository_url, "")


@pytest.mark.slow
@for_each([*HOSTILE, *MORE])
def test_names_stay_plain_text_and_nothing_looks_like_an_approval(name):
    text = text_of(hostile(name))
    page = rendered(text)

    assert (page.boxes, page.tags - OURS) == ([], {"h3"})
    assert not LINKING.search(page.prose)
    assert not DRAWN.search(page.prose)
    assert all(link.startswith(f"{SETTINGS.repository_url}/") for link in page.links)
    assert "<!--" not in text
    assert "0123456789abcdef" not in text or "0123456789abcdef" in name
    assert len(page.tree.css("body > details details")) == 1


def test_thirty_stacks_are_whole():
    text = text_of(forecast(*(pending(f"app-{n:02}", DELETE, *updates(5)) for n in range(30))))

    assert (text.count("**Will be deleted:**"), text.count("- update"), "shortened" in text) == (30, 150, False)
    assert "**30 objects would be deleted or replaced**, in 30 stacks." in text


def test_the_biggest_rows_give_way_those_of_the_default_branch_sooner_and_deletes_stay():
    theirs = (pending("db", *updates(200)),)

    text = text_of(forecast(pending("big", DELETE, *updates(600)), pending("small", UPDATE), anyway=theirs))

    assert utf16_length(text) <= TARGET_BODY_SIZE
    assert "1 row is shortened to fit here" in text
    assert "600 other changes, not listed here." in text
    assert "200 changes, not listed here." in text
    assert ("`ConfigMap/shop/old`" in text, "`ConfigMap/shop/settings`" in text) == (True, True)


def test_stacks_that_do_not_fit_are_counted_and_those_with_deletes_stay():
    rows = [pending(f"{n:0900}") for n in range(70)]

    text = text_of(forecast(pending("!" * TARGET_BODY_SIZE), *rows, pending("zoo", DELETE)))

    listed = text.count("\n- **")
    assert TARGET_BODY_SIZE - 6_000 < utf16_length(text) <= TARGET_BODY_SIZE
    assert f"- {72 - listed} more stacks, for which there is no room here" in text
    assert "**`zoo`**: **1 delete**" in text
    assert "**72 stacks**: 72 with changes." in text
