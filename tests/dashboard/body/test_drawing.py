import re
from dataclasses import replace
from itertools import groupby
from typing import get_args

import pytest

from sluiceway.dashboard.body import (
    BodySettings,
    DashboardRow,
    Deployment,
    FailedDeploy,
    clear_tick,
    describe_failure,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
)
from sluiceway.dashboard.body.rows import utf16_length
from sluiceway.model.changes import Change, Holder, ShownValue
from sluiceway.model.reasons import Kind, Reason
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.sealing import NOT_COVERED
from sluiceway.reports.view import DESTRUCTIVE
from tests.dashboard.body import boards
from tests.dashboard.body.boards import AT, HASH, PREVIEW, SETTINGS, UPDATE, in_sync, pending
from tests.dashboard.body.rendering import rendered
from tests.fakes import CREATE, DELETE, DRIFT
from tests.strategies import for_all, for_each, rows

REPLACE = Change(
    "Deployment.apps/shop/api",
    "Deployment",
    "shop/api",
    "replace",
    changed_keys=("spec.replicas", "spec.selector"),
    replace_keys=("spec.selector",),
    values=(ShownValue("spec.replicas", "1", "2"),),
)
FULL = Row(
    "envs/prod",
    "kubectl",
    "pending",
    HASH,
    changes=(CREATE, DELETE, UPDATE, REPLACE),
    drift=(DRIFT, Change("Secret/shop/key", "Secret", "shop/key", "delete")),
    notes=("Mind *this*",),
)
BROKEN = Reason("tool-error", "kubectl could not read web_1", "Look.", exit_code=1, detail="denied")
FAILED = FailedDeploy(AT, "12", "The tool ended with an error.")


def test_a_pending_row_with_everything() -> None:
    row = draw_row(FULL, SETTINGS, preview_url=PREVIEW, failed=FAILED)
    assert row.text() == (
        "- [ ] **`envs/prod`**: **1 delete**, **1 replace**, 1 create, 1 update, 2 objects changed outside the code, "
        "[full preview](https://github.example/o/r/actions/runs/4711) "
        '<!-- sluiceway:row stack="envs/prod" state="pending" hash="0123456789abcdef" destroys="2" deletes="1" '
        'drift="2" failed="2026-11-30T12:30Z" failed-run="12" '
        'failed-why="The%20tool%20ended%20with%20an%20error." v="2" -->\n'
        "  - **Will be deleted:** `ConfigMap/shop/old`\n"
        "  - **Will be replaced:** `Deployment.apps/shop/api`\n"
        "    - `spec.selector` (forces the replace)\n"
        "    - `spec.replicas`: `1 → 2`\n"
        "  - **The last deploy failed**, 2026-11-30 13:30 CET, [run 12](https://github.example/o/r/actions/runs/12): "
        "The tool ended with an error.\n"
        "  - Note: Mind \\*this\\*\n"
        "\n"
        "  <details><summary>2 other changes</summary>\n"
        "\n"
        "  - create `Service/shop/web`\n"
        "  - update `ConfigMap/shop/settings`\n"
        "    - `data.greeting`\n"
        "\n"
        "  </details>\n"
        "\n"
        "  <details><summary>2 objects changed outside the code</summary>\n"
        "\n"
        "  - **gone** `Secret/shop/key`\n"
        "  - changed `Deployment.apps/shop/web`\n"
        "    - by `kubectl scale (2026-11-30T12:30:56Z)`\n"
        "      - `spec.replicas`\n"
        "\n"
        "  </details>\n"
        '  <!-- sluiceway:end stack="envs/prod" -->'
    )
    assert (row.stack, row.state, row.hash, row.destroys, row.deletes, row.drift) == (
        "envs/prod",
        "pending",
        HASH,
        2,
        1,
        2,
    )
    assert row.failed == FAILED
    assert row.ticked is False
    assert row.deployable


def test_a_row_is_shortened_to_a_summary_and_then_to_its_line() -> None:
    row = draw_row(FULL, SETTINGS, preview_url=PREVIEW)
    _, summary, _ = row.texts
    assert [line.strip() for line in summary.split("\n")[1:-1] if line] == [
        "- **Will be deleted:** `ConfigMap/shop/old`",
        "- **Will be replaced:** `Deployment.apps/shop/api`",
        "- Note: Mind \\*this\\*",
        "2 other changes, not listed here.",
        "2 objects changed outside the code, not listed here.",
    ]
    assert "[full preview]" in summary
    assert row.texts[-1] == (
        "- [ ] **`envs/prod`**: **1 delete**, **1 replace**, 1 create, 1 update, 2 objects changed outside the code "
        '<!-- sluiceway:row stack="envs/prod" state="pending" hash="0123456789abcdef" destroys="2" deletes="1" '
        'drift="2" short="line" -->'
    )


def line(text: str) -> str:
    """Return what a person reads on the line of a row, but the link, and what stands below it else."""
    shown, _, _ = text.split("\n", maxsplit=1)[0].rpartition("<!-- sluiceway:row ")
    elsewhere = r"(?:: |, )(?:\[(?:full preview|log of the run)\]\(.*?\)|\*\*last deploy failed\*\*)"
    return re.sub(elsewhere, "", shown).rstrip()


@for_all(rows, boards.settings, boards.failures)
def test_shortening_keeps_the_essential_parts(row: Row, settings: BodySettings, failed: FailedDeploy | None) -> None:
    drawn = draw_row(row, settings, preview_url=PREVIEW, failed=failed)
    sizes = [utf16_length(text) for text in drawn.texts]
    assert sizes == sorted(set(sizes), reverse=True)
    for text in drawn.texts:
        assert line(text) == line(drawn.text())
        assert (f'hash="{row.hash}"' in text.split("\n")[0]) == drawn.deployable
        assert len(rendered(text).boxes) == (drawn.ticked is not None)


@for_all(rows)
def test_all_of_the_deletes_are_listed_or_none(row: Row) -> None:
    drawn = draw_row(row, SETTINGS)
    loud = sum(change.op in DESTRUCTIVE for change in row.changes) if drawn.state != "in-sync" else 0
    assert {text.count("- **Will be ") for text in drawn.texts} <= {0, loud}
    assert drawn.text().count("- **Will be ") == loud <= drawn.destroys
    losses = sum(effect.is_destructive for effect in row.effects) if drawn.state != "in-sync" else 0
    assert {text.count("- **Destructive effect:") for text in drawn.texts if "\n" in text} <= {losses}


def test_a_drifted_row_and_rows_of_other_states() -> None:
    drifted = draw_row(Row("web", "kubectl", "drift", HASH, drift=(DRIFT,)), SETTINGS)
    assert drifted.text().startswith("- [ ] **`web`**: 1 object changed outside the code <!-- ")
    assert "by `kubectl scale" in drifted.text()
    assert (drifted.deployable, drifted.drift) == (True, 1)
    failed = draw_row(Row("web", "kubectl", "preview-failed", reason=BROKEN), SETTINGS, preview_url=PREVIEW)
    assert failed.text().startswith(f"- **`web`**: [log of the run]({PREVIEW}) <!-- ")
    assert failed.text().split("\n")[1] == "  - Why: kubectl could not read web\\_1. Look."
    assert (failed.ticked, failed.hash, failed.state) == (None, None, "preview-failed")
    assert draw_row(in_sync("web"), SETTINGS).text() == (
        '- **`web`** <!-- sluiceway:row stack="web" state="in-sync" lines="1" -->'
    )
    unlisted = draw_row(in_sync("web"), replace(SETTINGS, in_sync_section=False))
    assert unlisted.text() == '<!-- sluiceway:row stack="web" state="in-sync" lines="1" -->'


def test_changes_are_other_ones_only_beside_warnings() -> None:
    assert "<summary>1 change</summary>" in draw_row(pending("web"), SETTINGS).text()
    assert "<summary>1 other change</summary>" in draw_row(pending("web", HASH, UPDATE, DELETE), SETTINGS).text()


@pytest.mark.parametrize("settings", [replace(SETTINGS, deploys=False), replace(SETTINGS, read_only=True)])
def test_a_row_without_a_box_has_nothing_to_approve(settings: BodySettings) -> None:
    row = draw_row(pending("web"), settings)
    assert row.text().startswith("- **`web`**")
    assert (row.ticked, row.hash, row.deployable) == (None, None, False)


@pytest.mark.parametrize(
    "row",
    [
        Row("web", "kubectl", "pending", None, changes=(UPDATE,), drift_checked=False, drift_reason=BROKEN),
        Row("web", "kubectl", "pending", HASH, changes=(UPDATE,), outcome="failed", reason=BROKEN),
    ],
)
def test_stale_or_incomplete_row_explains_its_missing_box(row: Row) -> None:
    drawn = draw_row(row, SETTINGS)
    assert (drawn.ticked, drawn.hash) == (None, None)
    assert "No box: there is no full preview to approve." in drawn.text()


@pytest.mark.parametrize(
    ("outcome", "state", "deployable"),
    [
        ("deployed", "in-sync", False),
        ("in-sync", "in-sync", False),
        ("failed", "pending", False),
        ("moved", "pending", True),
        ("refused", "pending", True),
    ],
)
def test_row_after_a_deploy(outcome: Outcome, state: str, deployable: bool) -> None:
    row = draw_row(replace(FULL, outcome=outcome), SETTINGS)
    assert (row.state, row.deployable) == (state, deployable)


@for_all(rows, boards.failures)
def test_redacted_rows_name_the_stack_and_types_and_nothing_else(row: Row, failed: FailedDeploy | None) -> None:
    settings = replace(SETTINGS, redact=True)
    words = "abcdefgh"
    marked = [
        replace(
            change,
            address=f"{words}{index}",
            name=words,
            changed_keys=(),
            replace_keys=(),
            values=(),
            previous_address=words if change.previous_address else None,
            type="ConfigMap",
        )
        for index, change in enumerate(row.changes)
    ]
    held = (Holder(words, words, words, words, (words,)),)
    drift = tuple(
        replace(
            change,
            address=words,
            name=words,
            changed_keys=(words,) if change.op == "update" else (),
            holders=held,
            type="ConfigMap",
        )
        for change in row.drift or ()
    )
    reason = Reason("tool-error", words, words, 1, "conflict", {"object": words})
    secret = replace(
        row,
        stack="web",
        changes=tuple(marked),
        drift=drift,
        notes=(words,) * len(row.notes),
        reason=reason if row.reason else None,
        drift_reason=reason if row.drift_reason else None,
    )
    why = FailedDeploy(AT, "1", describe_failure(reason, settings)) if failed else None
    assert all(words not in text for text in draw_row(secret, settings, preview_url=PREVIEW, failed=why).texts)


def test_redacted_lines_count_what_they_do_not_name() -> None:
    row = draw_row(FULL, replace(SETTINGS, redact=True))
    lines = [line.strip() for line in row.text().split("\n")]
    assert "- **Will be deleted:** 1 of type `ConfigMap`" in lines
    assert "- **Will be replaced:** 1 of type `Deployment`" in lines
    assert "- create 1 of type `Service`" in lines
    assert "- changed 1 of type `Deployment`" in lines
    assert "- 1 note, not listed here." in lines


def test_why_a_deploy_failed() -> None:
    assert describe_failure(BROKEN, SETTINGS) == "kubectl could not read web_1. Look."
    assert (
        describe_failure(BROKEN, replace(SETTINGS, redact=True))
        == "The tool ended with an error (denied, exit code 1)."
    )
    assert len(describe_failure(replace(BROKEN, what="a" * 999), SETTINGS)) == 300


def test_failure_reason_from_before_redaction_is_removed() -> None:
    redacted = replace(SETTINGS, redact=True)
    told, known = (
        FailedDeploy(AT, "12", describe_failure(BROKEN, SETTINGS)),
        FailedDeploy(AT, "12", describe_failure(BROKEN, redacted)),
    )
    deployment = Deployment(7, AT, "octocat", "12")
    for failed, why in ((told, "The log of the run says why."), (known, known.reason)):
        for row in (
            draw_row(pending("web"), redacted, failed=failed),
            draw_deploying_row("web", deployment, redacted, failed=failed),
            draw_queued_row("web", deployment, redacted, failed=failed),
        ):
            assert row.failed == replace(failed, reason=why)
            assert "web_1" not in row.text()


@for_each(
    [
        Reason(kind, "web_1", detail=detail, exit_code=code)
        for kind in get_args(Kind)
        for detail, code in ((None, None), ("denied", None), (None, -9), ("denied", 1))
    ]
)
def test_every_reason_without_names_is_one(reason: Reason) -> None:
    redacted = replace(SETTINGS, redact=True)
    failed = FailedDeploy(AT, "12", describe_failure(reason, redacted))
    assert draw_row(pending("web"), redacted, failed=failed).failed == failed


def test_rows_of_open_records() -> None:
    row = draw_deploying_row("web", Deployment(7, AT, "octocat", "12"), SETTINGS, failed=FAILED)
    assert row.text() == (
        "- **`web`**: deploying since 2026-11-30 13:30 CET, ticked by `octocat`, "
        "[run 12](https://github.example/o/r/actions/runs/12) "
        '<!-- sluiceway:row stack="web" state="deploying" deployment="7" at="2026-11-30T12:30Z" by="octocat" run="12" '
        'failed="2026-11-30T12:30Z" failed-run="12" failed-why="The%20tool%20ended%20with%20an%20error." lines="1" -->'
    )
    assert (row.deployment, row.ticked) == (7, None)
    waiting = draw_queued_row("web", Deployment(8, AT, "octocat", "", ("db", "a b")), SETTINGS)
    assert "queued since 2026-11-30 13:30 CET, ticked by `octocat`, waits for `db`, `a b` <!--" in waiting.text()
    assert (waiting.deployment, waiting.failed, waiting.hash) == (8, None, None)


def test_a_queued_row_names_three_stacks_at_most() -> None:
    three = draw_queued_row("web", Deployment(8, AT, "octocat", "", ("a", "b", "c")), SETTINGS)
    assert "waits for `a`, `b`, `c` <!--" in three.text()
    many = draw_queued_row(
        "web", Deployment(8, AT, "octocat", "", tuple(f"stack-{index}" for index in range(80))), SETTINGS
    )
    assert "waits for 80 stacks <!--" in many.text()
    assert "stack-1" not in many.text()


def test_rows_of_open_records_are_shortened_to_their_state() -> None:
    row = draw_deploying_row("web", Deployment(7, AT, "octocat", "12"), SETTINGS, failed=FAILED)
    assert row.brief_text == (
        '- **`web`**: deploying <!-- sluiceway:row stack="web" state="deploying" deployment="7" '
        'failed="2026-11-30T12:30Z" failed-run="12" short="line" -->'
    )
    assert row.minimal_text == (
        '- **`web`**: deploying <!-- sluiceway:row stack="web" state="deploying" deployment="7" short="line" -->'
    )
    waiting = draw_queued_row("web", Deployment(7, AT, "octocat", "", ("a",)), SETTINGS)
    assert waiting.brief_text == (
        '- **`web`**: queued <!-- sluiceway:row stack="web" state="queued" deployment="7" short="line" -->'
    )
    assert not waiting.minimal_text


def test_failed_deploy_is_shortened_step_by_step() -> None:
    row = draw_row(pending("web", HASH, DELETE), SETTINGS, preview_url=PREVIEW, failed=FAILED)
    told = [
        re.findall(r"last deploy failed.*?(?= <!--|$)", text, re.MULTILINE) for text in (*row.texts, row.minimal_text)
    ]
    run = "[run 12](https://github.example/o/r/actions/runs/12)"
    assert [found for found, _ in groupby(told)] == [
        [f"last deploy failed**, 2026-11-30 13:30 CET, {run}: The tool ended with an error."],
        [f"last deploy failed**, {run}."],
        ["last deploy failed**"],
        [],
    ]
    assert 'failed="2026-11-30T12:30Z" failed-run="12" short="line" -->' in row.texts[-1]
    assert ["failed-why" in text for text in row.texts] == [True, *[False] * (len(row.texts) - 1)]
    assert 'hash="0123456789abcdef" deletes="1" short="line" -->' in row.minimal_text


def test_failed_deploy_is_shown_without_a_reason() -> None:
    row = draw_row(pending("web"), SETTINGS, failed=replace(FAILED, reason=""))
    assert "**The last deploy failed**, 2026-11-30 13:30 CET, [run 12]" in row.text()
    assert "actions/runs/12).\n" in row.text()
    assert row.failed == replace(FAILED, reason="")
    nowhere = draw_row(pending("web"), SETTINGS, failed=FailedDeploy(AT, "", "It broke " * 9))
    assert "  - **The last deploy failed**, 2026-11-30 13:30 CET.\n" in nowhere.texts[-2]


@pytest.mark.slow
@for_each(["x" * 5_000, "😀 " * 2_500])
def test_no_sentence_pushes_the_deletes_of_a_row_out(long: str) -> None:
    broken = Row("web", "kubectl", "pending", HASH, changes=(DELETE,), drift_reason=replace(BROKEN, what=long))
    noted_ = clear_tick(draw_row(pending("web", HASH, DELETE), SETTINGS), f"{long} (run 7)")
    for row in (
        noted_,
        draw_row(replace(FULL, notes=(long,)), SETTINGS),
        draw_row(broken, SETTINGS),
        draw_row(FULL, SETTINGS, failed=replace(FAILED, reason=long)),
    ):
        first = next(text for text in row.texts if utf16_length(text) < 3_000)
        assert "- **Will be deleted:** `ConfigMap/shop/old`" in first
    assert "… (run 7) <!-- sluiceway:note -->" in re.sub(r"…[x😀 ]*\(", "… (", noted_.text())


def test_a_summary_gives_up_its_notes_before_its_deletes() -> None:
    row = draw_row(replace(FULL, notes=("x" * 3_000, f"{NOT_COVERED}: there is no key")), SETTINGS)
    assert ("Note: xxx" in row.texts[1], "Will be deleted:" in row.texts[2]) == (True, True)
    assert "  - 2 notes, not listed here. A tick does not cover values.\n" in row.texts[2]


def test_a_stack_in_sync_whose_last_deploy_failed_is_never_unlisted() -> None:
    settings = replace(SETTINGS, in_sync_section=False)
    row = draw_row(in_sync("web"), settings, failed=FAILED)
    assert row.text() == draw_row(in_sync("web"), SETTINGS, failed=FAILED).text()
    assert "**The last deploy failed**" in row.text()
    assert row.minimal_text == '<!-- sluiceway:row stack="web" state="in-sync" short="line" -->'


def noted(row: DashboardRow, note: str) -> list[str]:
    return [line for line in clear_tick(row.with_tick(True), note).text().split("\n") if "Note:" in line]


def test_clearing_a_box_leaves_the_rest_byte_for_byte() -> None:
    row = draw_row(replace(FULL, notes=()), SETTINGS)
    assert clear_tick(row.with_tick(True)) == row
    assert noted(row, "no @octocat") == ["  - Note: no @\u200boctocat <!-- sluiceway:note -->".replace("@", "\\@")]
    again = clear_tick(clear_tick(row, "one"), "two")
    assert again == clear_tick(row, "two")
    lines = [line for line in again.text().split("\n") if "sluiceway:note" not in line]
    assert "\n".join(lines).replace(' note="1"', "") == row.text()


def test_a_note_on_a_row_of_one_line_closes_it() -> None:
    row = draw_row(pending("web"), SETTINGS)
    short = replace(row, texts=row.texts[-1:], short=True)
    assert clear_tick(short, "why").text().split("\n")[1:] == [
        "  - Note: why <!-- sluiceway:note -->",
        '  <!-- sluiceway:end stack="web" -->',
    ]
    assert 'short="1"' in clear_tick(short, "why").text()


def test_note_without_room_is_recorded_in_the_marker() -> None:
    row = draw_row(pending("web"), SETTINGS)
    one, other = (clear_tick(row.with_tick(True), f"why (run {run})") for run in (1, 2))
    assert one.brief_text != other.brief_text
    assert re.sub(' note="[0-9a-f]{6}"', "", one.brief_text) == row.texts[-1]
    assert all("Note: why" in text for text in one.texts)


def test_a_note_on_a_row_with_a_failed_deploy_keeps_what_each_level_has() -> None:
    row = draw_row(FULL, SETTINGS, failed=FAILED)
    noted_ = clear_tick(row, "why")
    assert ["failed-why" in text for text in noted_.texts] == ["failed-why" in text for text in row.texts]
    assert ('failed="' in noted_.brief_text, "failed" in noted_.minimal_text) == (True, False)
    assert re.sub(' note="[0-9a-f]{6}"', "", noted_.minimal_text) == row.minimal_text


def test_a_box_on_a_row_that_has_none_goes() -> None:
    row = draw_deploying_row("web", Deployment(7, AT, "octocat", "12"), SETTINGS)
    forged = replace(row, ticked=True, texts=("- [ ] " + row.text().removeprefix("- "),))
    assert clear_tick(forged, "why") == row
