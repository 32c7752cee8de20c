from copy import deepcopy

from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.notes import CLUSTER_NOT_TIED, VALUES_NOT_COVERED, Note, get_note_id
from sluiceway.model.reasons import Reason
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Footprint, Row
from sluiceway.model.sealing import NOT_COVERED, NOT_TIED
from sluiceway.model.stacks import Destination


def test_note_is_a_string_with_an_id() -> None:
    note = Note("text", "some-id")
    assert note == "text"
    assert get_note_id(note) == get_note_id(deepcopy(note)) == "some-id"
    assert get_note_id("text") == ""


def test_public_constants_are_recognised_as_plain_strings() -> None:
    assert get_note_id(f"{NOT_COVERED}: there is no key") == VALUES_NOT_COVERED
    assert get_note_id(NOT_TIED) == CLUSTER_NOT_TIED


def test_id_survives_masking_and_added_context() -> None:
    note = Note("env[hunter2] stays: `kubectl edit pod a`", "some-id")
    row = Row("web", "kubectl", "pending", notes=(note,), destination=Destination("context", "prod", is_explicit=True))

    (edited,) = add_context_to_commands(mask_row(row, "hunter2".__eq__)).notes

    assert edited == "env[***] stays: `kubectl edit pod a --context=prod`"
    assert get_note_id(edited) == "some-id"


def test_item_name_is_not_masked_if_the_note_shows_it_in_an_address() -> None:
    notes = ("Pod/shop/postgres: containers[postgres]", "containers[postgres] of Pod/shop/postgres", "a[postgres]")
    row = Row("web", "kubectl", "pending", notes=notes, footprint=Footprint("", ("Pod/shop/postgres",)))
    assert mask_row(row, "postgres".__eq__).notes == (*notes[:2], "a[***]")


def test_secret_item_name_is_masked_in_both_reasons() -> None:
    reason = Reason("tool-error", "env[hunter2] is invalid")
    row = mask_row(Row("web", "kubectl", "pending", reason=reason, drift_reason=reason), "hunter2".__eq__)
    assert row.reason.what == row.drift_reason.what == "env[***] is invalid"
