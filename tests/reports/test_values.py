"""How values, computed attributes, groups and the states of rules look in each format."""

import json
from dataclasses import replace

import jsonschema
import pytest

from sluiceway.dashboard.body.comparing import check_ticked_text
from sluiceway.dashboard.body.drawing import draw_all_forms, draw_row
from sluiceway.model.changes import Change, Edit, Holder
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import AwaitedOutput, Row
from sluiceway.model.show_values import to_shown_value
from sluiceway.model.sides import MISSING, UNKNOWN, FieldSides
from sluiceway.model.value_lines import without_values
from sluiceway.reports.json import rows_document
from sluiceway.reports.junit import rows_junit
from sluiceway.reports.markdown import rows_markdown, summary_markdown
from sluiceway.reports.schema import output_schema
from sluiceway.reports.text import FLAG_HINT, row_lines
from tests.dashboard.body.boards import HASH, SETTINGS
from tests.values.rows import create, object_lines, render_all, update, with_values

DATABASE = update(
    FieldSides(("arn",), "arn:a", UNKNOWN),
    FieldSides(("id",), "a", UNKNOWN),
    FieldSides(("policy",), "open", UNKNOWN),
    FieldSides(("storage_encrypted",), before=False, after=True),
    op="replace",
    replace_keys=("storage_encrypted",),
    computed_keys=("arn", "id"),
    deferred_keys=("policy",),
)
TAGGED = [update(FieldSides(("tags_all", "Team"), MISSING, "shop"), address=f"thing.t{n}") for n in range(3)]
WAITING = Row("web", "helm", "waiting", waits_for=(AwaitedOutput("infra", "db_host", "missing"),), target_name="prod")
HELD = Row("old", "helm", "pending", changes=(DATABASE,), destroys=True, blocked_by="hold", auto_deploy=False)


def plain_row(*changes: Change) -> Row:
    return Row("app", "tool", "pending", HASH, changes=changes)


def test_the_cause_of_a_replace_is_first_and_computed_attributes_are_counted() -> None:
    assert object_lines(plain_row(DATABASE)) == [
        "storage_encrypted  (forces the replace)",
        "policy  (known after the deploy)",
        "2 computed attributes, known after the deploy",
    ]
    assert object_lines(with_values(DATABASE)) == [
        "~ storage_encrypted: false → true  (forces the replace)",
        "~ policy: open → (known after the deploy)",
        "2 computed attributes, known after the deploy",
    ]


def test_empty_fields_that_are_removed_share_a_line() -> None:
    change = update(FieldSides((), {"a": "", "b": [], "c": False, "d": {}}, {}), changed_keys=tuple("abcd"))
    assert object_lines(with_values(change)) == ["- c: false", "- a, b, d  (all empty)"]


def test_long_difference_is_shown_as_two_lines_without_an_excerpt() -> None:
    old, new = "common " + "a" * 50, "common " + "b" * 50
    row = with_values(update(FieldSides(("text",), old, new)))
    assert [line.strip() for line in object_lines(row)] == ["~ text", f"- {old}", f"+ {new}"]


def test_a_field_without_sides_keeps_its_line() -> None:
    change = update(FieldSides((), {"a": 1, "b": 1}, {"a": 2, "b": 1}), changed_keys=("a", "b"))
    assert object_lines(with_values(change)) == ["~ a: 1 → 2", "b"]


def test_drift_has_both_sides_below_their_owner() -> None:
    owner = Holder("kubectl-edit", "Update", None, None, ("size",))
    drifted = update(
        FieldSides(("size",), 5, 2),
        FieldSides(("extra",), "x", MISSING),
        FieldSides(("ignored",), 1, 1),
        holders=(owner,),
    )
    assert object_lines(with_values(drift=(drifted,))) == [
        "by kubectl-edit (Update)",
        "  changed size: 5 → 2",
        "added extra: x → (none)",
        "changed ignored: 1  (a repair leaves it)",
    ]


def test_the_same_change_in_many_objects_is_said_once_with_all_their_names() -> None:
    other = update(FieldSides(("tags_all", "Team"), MISSING, "other"), address="thing.other")
    row = with_values(*TAGGED, other)
    assert object_lines(row) == ["+ tags_all.Team: other", "+ tags_all.Team: shop", "in thing.t0, thing.t1, thing.t2"]
    for name in ("text", "markdown", "html"):
        text = render_all(row)[name]
        assert text.count("shop") == 1
        assert all(change.address in text for change in TAGGED)


@pytest.mark.parametrize(
    ("address", "name"),
    [("module.vpc.aws_vpc.this[0]", "module.vpc.this[0]"), ("aws_vpc.aws_vpc", "aws_vpc"), ("aws_vpc.aws", "aws")],
)
def test_an_address_can_be_pasted(address: str, name: str) -> None:
    _, line, _ = row_lines(plain_row(Change(address, "aws_vpc", name, "create")))
    assert line.text == f"  +   create  {address}"


def long_value_row(mask_secrets=str) -> Row:
    value = to_shown_value("url", "a" * 50 + "-old-" + "z" * 50, "a" * 50 + "-new-" + "z" * 50)
    edit = Edit("change", "url", ("url",), (value,))
    change = Change("thing.a", "thing", "a", "update", ("url",), values=(value,), edits=(edit,))
    return mask_row(plain_row(change), lambda _text: False, mask_secrets)


def test_two_shown_values_are_not_cut_to_look_the_same() -> None:
    row = long_value_row()
    old, new = object_lines(row)[0].split(" → ")
    assert "-old-" in old
    assert "-new-" in new
    hashed = row.changes[0].values[0]
    assert hashed.old == hashed.new
    assert "old" not in object_lines(long_value_row(lambda text: text.replace("new", "***")))[0]


@pytest.mark.parametrize("row", [plain_row(DATABASE, *TAGGED), long_value_row()])
def test_a_tick_on_the_lines_of_an_earlier_version_still_counts(row: Row) -> None:
    drawn = draw_row(row, SETTINGS)
    earlier_text = draw_all_forms(row, SETTINGS, legacy=True).full
    assert earlier_text != draw_all_forms(row, SETTINGS).full
    for ticked in (drawn, replace(drawn, texts=(earlier_text,))):
        assert check_ticked_text(ticked, row, SETTINGS, 0) is None


def test_without_values_a_row_is_what_it_was() -> None:
    change = Change("thing.a", "thing", "a", "create")
    row = with_values(change)
    assert row.notes == ("This row has no values: the adapter for tool gives none.",)
    assert without_values(row) == Row("app", "tool", "pending", changes=(change,))
    assert without_values(with_values(DATABASE)) == Row("app", "tool", "pending", changes=(DATABASE,))


def test_only_a_row_that_hides_values_ends_with_the_hint() -> None:
    def has_hint(row: Row) -> bool:
        return list(row_lines(row, hint=FLAG_HINT))[-1].text.strip() == FLAG_HINT

    assert has_hint(plain_row(DATABASE))
    assert not has_hint(with_values(DATABASE))
    assert not has_hint(plain_row(Change("thing.a", "thing", "a", "delete")))


HOSTILE = ["\x1b[2J\u202e", "::error::x", "##[error]x", "```", "````` <script>@all</script>", "]]>\x08\r", "\u2028::x"]


def test_a_value_stays_text() -> None:
    text = "\n".join(HOSTILE)
    changes = (
        create({"text": text, **{value: value for value in HOSTILE}}),
        update(FieldSides(("text",), f"{text}\na", f"{text}\nb\n{text}"), FieldSides(("list",), HOSTILE[:1], HOSTILE)),
    )
    formats = render_all(with_values(*changes))
    for name in ("text", "markdown", "html", "junit", "json"):
        assert "##[" not in formats[name]
        for line in formats[name].split("\n"):
            assert line.isprintable(), name
            assert not line.lstrip().startswith("::"), name
    assert "<script>@" not in formats["html"]
    assert {line.strip() for line in formats["markdown"].split("\n") if line.strip().startswith("```")} == {
        "```yaml",
        "```diff",
        "```",
    }


def test_a_full_summary_loses_its_values_first() -> None:
    row = with_values(update(FieldSides(("banner",), "a", "b" * 3000)))
    assert "bbb" in summary_markdown([row], "preview", (), 10_000)
    summary = summary_markdown([row], "preview", (), 1000)
    assert "bbb" not in summary
    assert "`banner`" in summary
    assert "The values of this stack did not fit here" in summary


def test_rules_and_waiting_are_in_every_format() -> None:
    for name in ("text", "markdown", "html", "junit"):
        assert "the output db" in render_all(WAITING)[name]
        assert "destroys the stack" in render_all(HELD)[name]
        assert "held" in render_all(HELD)[name]
    assert "1 waiting" in summary_markdown([WAITING, HELD], "preview", (), 10_000)
    assert "To deploy" not in rows_markdown([WAITING, HELD])
    assert 'failures="0" errors="0"' in rows_junit([WAITING, HELD])


@pytest.mark.slow
def test_the_json_has_new_keys_only_where_they_apply() -> None:
    valued = with_values(DATABASE, create({"a": 1}), drift=(TAGGED[0],))
    document = rows_document([WAITING, HELD, replace(valued, drift_checked=True, refreshed=True)], "acme/shop")
    jsonschema.validate(document, output_schema())
    waiting, held, _ = document["stacks"]
    assert document["repository"] == "acme/shop"
    assert waiting["waitsFor"] == [{"stack": "infra", "output": "db_host", "cause": "missing"}]
    assert (held["blockedBy"], held["destroys"], held["autoDeploy"]) == ("hold", True, False)
    assert "valueLines" not in json.dumps(held)
    assert waiting.keys().isdisjoint({"blockedBy", "destroys", "autoDeploy", "refreshed"})


def test_each_of_a_few_differences_in_a_long_line_stands_out() -> None:
    middle = "limitranges,namespaces,nodes,persistentvolumes"
    row = with_values(update(FieldSides(("x",), f"--only=jobs,leases,{middle}", f"--only=jobs,{middle},roles")))
    assert object_lines(row)[0] == "~ x  (leases → (none); (none) → roles)"
    html = render_all(row)["html"]
    assert f"--only=jobs<mark>,leases</mark>,{middle}<" in html
    assert f"--only=jobs,{middle}<mark>,roles</mark><" in html


def test_the_labels_of_chart_and_version_come_last() -> None:
    label = FieldSides(("metadata", "labels", "chart"), "web-1", "web-2")
    assert object_lines(with_values(update(label, FieldSides(("spec", "replicas"), 1, 2)))) == [
        "~ spec.replicas: 1 → 2",
        "~ metadata.labels.chart: web-1 → web-2",
    ]
