"""A ticked text against the fresh row: all that we draw passes, and no other change does."""

import random
from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.dashboard.body import TARGET_BODY_SIZE, FailedDeploy, clear_tick, draw_row, parse_body
from sluiceway.dashboard.body.comparing import DIFFERS, check_ticked_text, may_be_hidden
from sluiceway.model.changes import Change, Edit, Holder, ShownValue
from sluiceway.model.effects import Effect
from sluiceway.model.rows import Row
from tests import released
from tests.dashboard.body.boards import (
    AT,
    HASH,
    PREVIEW,
    SETTINGS,
    board,
    boards_with_settings,
    body,
    failures,
    pending,
)
from tests.dashboard.body.rendering import rendered
from tests.dashboard.body.test_inert import MORE
from tests.strategies import HOSTILE, booleans, for_all, for_each, names, rows

NOTES = 1_000
IMAGE = "spec.containers[web].image"


def check_every_form(row: Row, failed: FailedDeploy | None, note: str, *, redact: bool = False) -> None:
    settings = replace(SETTINGS, redact=redact)
    drawn = draw_row(row, settings, preview_url=PREVIEW, failed=failed)
    for form in (drawn, clear_tick(drawn, note or "A note.")):
        for text in filter(None, (*form.texts, form.brief_text, form.minimal_text)):
            assert check_ticked_text(replace(form, texts=(text,)), row, settings, TARGET_BODY_SIZE) is None, text


@for_all(rows, failures, names, booleans, examples=100)
def test_every_drawn_form_passes_the_comparison(row: Row, failed: FailedDeploy | None, note: str, redact: bool) -> None:
    fresh = replace(row, state="pending", hash=HASH, reason=None, outcome=None)
    check_every_form(fresh, failed, note, redact=redact)


@pytest.mark.slow
@for_each([*HOSTILE, *MORE])
def test_no_name_makes_a_genuine_row_look_forged(name: str) -> None:
    changes = (Change(name, name, name, "delete"), Change(f"{name}2", name, name, "update", (name,)))
    row = replace(pending(name, HASH, *changes), notes=(name, f"Run `{name}` on urn::{name}."))
    effects = (Effect("delete-claims", name, objects=(name,)), Effect("overwrite", name, paths=(name,)))
    row = replace(row, effects=(*effects, Effect("run", name, name, name, name)))
    check_every_form(row, FailedDeploy(AT, "1", name), name)
    text = body(board(draw_row(row, SETTINGS), draw_row(pending("\U0010ffff"), SETTINGS)))
    assert not may_be_hidden(text, parse_body(text).rows["\U0010ffff"])


@for_all(boards_with_settings)
def test_nothing_that_we_write_hides_a_row(drawn) -> None:
    text = body(*drawn)
    assert not any(may_be_hidden(text, row) for row in parse_body(text).rows.values() if row.deployable)


def update(path: str = IMAGE, new: str = "web:2", manager: str = "kubectl-edit", time: str = "08:00") -> Row:
    edit = Edit("change", path, keys=(path,), values=(ShownValue(path, "web:1", new),))
    holder = Holder(manager, "Update", None, time, (path,))
    change = Change("Deployment/web", "Deployment", "web", "update", (path,), edits=(edit,), holders=(holder,))
    return replace(pending("web", HASH, change), drift=(replace(change, address="Deployment/db"),))


@for_each(
    [
        (update(manager="hpa", time="09:00"), None),
        (update(path="spec.containers[***].image"), None),
        (update(path="spec.containers[log].image"), DIFFERS),
        (update(path="spec.containers[***].name"), DIFFERS),
        (update(new="web:3"), DIFFERS),
        (update(new="web:***"), None),
        (update(new="other:***"), DIFFERS),
        (replace(update(), drift=None), DIFFERS),
        (replace(update(), stack="db"), DIFFERS),
    ]
)
def test_fields_and_values_are_compared_and_their_managers_are_not(ticked: Row, why: str | None) -> None:
    assert check_ticked_text(draw_row(ticked, SETTINGS), update(), SETTINGS, 0) == why


def test_a_drifted_row_of_the_first_release_is_true() -> None:
    ticked = parse_body((Path(released.__file__).parent / "dashboard.md").read_text(encoding="utf-8")).rows["stock"]
    keys = ("spec.replicas", "spec.template.spec.containers[0].image")
    change = Change("Deployment.apps/shop/web", "Deployment.apps", "shop/web", "update", keys)
    for key, why in zip(keys, (None, DIFFERS), strict=True):
        drift = replace(change, changed_keys=(key,), holders=(Holder("kubectl", "Update", "scale", None, (key,)),))
        assert check_ticked_text(ticked, replace(pending("stock", HASH, change), drift=(drift,)), SETTINGS, 0) == why


def test_a_mask_hides_no_address_and_lets_in_no_markup() -> None:
    def losing(address: str) -> Row:
        return pending("web", HASH, Change(address, "db", "db", "delete"))

    assert (
        check_ticked_text(draw_row(losing("db.main[***]"), SETTINGS), losing('db.main["prod"]'), SETTINGS, 0) == DIFFERS
    )

    masked = update(path="spec.containers[***].image")
    drawn = draw_row(masked, SETTINGS)
    for name, why in (("web", None), ("`<details>`", DIFFERS)):
        assert (
            check_ticked_text(replace(drawn, texts=(drawn.texts[0].replace("***", name),)), masked, SETTINGS, 0) == why
        )


PIECES = (
    *("```", "````", "~~~", "- ```", " ```", "<!--", "-->", "<!-- a -->", "<details>", "</details>", "<summary>"),
    *("<summary>a</summary>", "<del>", "</del>", "<del>a</del>", '<img alt="', '<img alt="a">', "<br>", "<pre>", "a"),
    *("`", "\\", "    ", "  ", "> ", "- ", "\n", "\n", "\n", "\n", "\n", "\n\n", "\n\n", "\n\n"),
)


def test_a_row_that_counts_as_shown_is_shown_by_githubs_markdown() -> None:
    plain, rng, accepted = body(board(draw_row(pending("web"), SETTINGS))), random.Random(1), 0  # noqa: S311 - seeded
    row = parse_body(plain).rows["web"]
    for _ in range(NOTES):
        note = "".join(rng.choices(PIECES, k=rng.randint(1, 9)))
        text = plain.replace("## Pending", f"{note}\n\n## Pending")
        if not may_be_hidden(text, row):
            accepted += 1
            assert len(rendered(text).tree.css("body > ul > li > input")) == 2, note
    assert accepted > NOTES / 20


def test_a_row_may_say_more_than_redact_lets_it_and_not_less() -> None:
    redacted = replace(SETTINGS, redact=True)
    assert check_ticked_text(draw_row(update(), SETTINGS), update(), redacted, 0) is None
    assert check_ticked_text(draw_row(update(), redacted), update(), SETTINGS, 0) == DIFFERS


def test_row_of_an_earlier_version_that_says_held_by_still_matches() -> None:
    ticked = draw_row(update(), SETTINGS)
    assert "(owned by " in ticked.texts[0]
    earlier = replace(ticked, texts=(ticked.texts[0].replace("(owned by ", "(held by "),))
    assert check_ticked_text(earlier, update(), SETTINGS, 0) is None


@for_each([("443", "ingress[1].port", None), ("22", "ingress[1].port", DIFFERS), ("443", "ingress[2].port", DIFFERS)])
def test_row_of_an_earlier_version_with_a_line_for_each_key_still_matches(port: str, key: str, why: str | None) -> None:
    def build_row(*edits: Edit) -> Row:
        keys = tuple(sorted(key for edit in edits for key in edit.keys))
        values = (ShownValue("ingress[1].port", None, "443"),)
        change = Change(
            "aws_security_group.web", "aws_security_group", "web", "update", keys, values=values, edits=edits
        )
        return replace(pending("web", HASH, change), drift=(change,))

    earlier = build_row(
        Edit("change", "ingress[0].port", ("ingress[0].port",)),
        Edit("add", key, (key,), (ShownValue(key, None, port),)),
    )
    fresh = build_row(Edit("add", "ingress[]", ("ingress[0].port", "ingress[1].port")))
    assert check_ticked_text(draw_row(earlier, SETTINGS), fresh, SETTINGS, 0) == why
