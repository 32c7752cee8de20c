"""Readings of one object meet by the names of list items: each counts them in another list."""

from dataclasses import replace

from sluiceway.adapters.helm.changes import merge_changes, subtract_edits, with_live_values, with_owners
from sluiceway.model.changes import Change, Edit, Holder, ShownValue

OF_THE_CODE = Edit("change", "env[A].value", ("env[0].value",), (ShownValue("env[A].value", "1", "2"),))
LIVE = Edit("change", "env[A].value", ("env[1].value",), (ShownValue("env[A].value", "5", "2"),))
OTHER = Edit("change", "env[B].value", ("env[0].value",))


def change(*edits: Edit, by: str = "") -> Change:
    keys = tuple(key for it in edits for key in it.keys)
    return Change(
        "a",
        "a",
        "a",
        "update",
        keys,
        edits=edits,
        holders=(Holder(by, "Update", None, None, keys, edits),) if by else (),
    )


def test_edit_gets_owners_by_list_item_and_not_by_index() -> None:
    (found,) = with_owners([change(OF_THE_CODE)], [change(LIVE, by="ada"), change(OTHER, by="bob")])
    assert found == change(OF_THE_CODE, by="ada")


def test_edit_shows_the_live_value_as_old_value() -> None:
    assert list(with_live_values([change(OF_THE_CODE)], [change(LIVE)])) == [
        change(replace(LIVE, keys=OF_THE_CODE.keys))
    ]


def test_code_edit_explains_same_item_at_another_index_but_reorder_does_not() -> None:
    code = change(OF_THE_CODE, Edit("reorder", "env"))
    assert list(subtract_edits([change(LIVE, OTHER)], [code])) == [change(OTHER)]


def test_a_missing_item_is_drift_although_the_code_changes_a_part_of_it() -> None:
    missing = Edit("add", "env[A]", ("env[1]",))
    assert list(subtract_edits([change(missing)], [change(OF_THE_CODE)])) == [change(missing)]
    assert not list(subtract_edits([change(missing)], [change(missing)]))


def test_edits_at_the_same_path_are_merged() -> None:
    (found,) = merge_changes([change(OF_THE_CODE)], [change(LIVE)])
    assert found.edits == (replace(LIVE, keys=("env[0].value", "env[1].value")),)
