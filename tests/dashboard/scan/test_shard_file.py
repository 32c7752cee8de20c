import json
from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import fields, is_dataclass, replace
from datetime import datetime
from typing import Any

import pytest
from pydantic import TypeAdapter

from sluiceway.dashboard.body import Board, apply_scan, draw_row
from sluiceway.dashboard.scan.shard_file import ShardFile, dump, load_as
from sluiceway.dashboard.scan.stored_rows import Stored
from sluiceway.model.changes import Change, ShownValue
from sluiceway.model.effects import Effect
from sluiceway.model.notes import SHARED_OBJECTS, VALUES_NOT_COVERED, Note, get_note_id
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from tests.dashboard.body.boards import HASH, PREVIEW, ROOT, SETTINGS, body, is_text, pending, some_rows
from tests.fakes import CREATE, DELETE, DRIFT
from tests.strategies import booleans, builds, for_all, for_each, integers, names, one_of, random_generator, tuples_of

REPLACE = Change("Job/shop/a", "Job", "shop/a", "replace", ("spec.replicas",), ("spec.replicas",))

BEGAN, DONE = datetime.fromisoformat("2026-03-02T08:00:00Z"), datetime.fromisoformat("2026-03-02T08:07:30.5+02:00")
TIMES = '"began": "2026-03-02T08:00:00Z", "done": "2026-03-02T08:00:00Z", "sha": "abc"'


def part(rows: Sequence[Row]) -> ShardFile:
    return ShardFile(tuple(rows), BEGAN, DONE, "abc")


def load(text: str) -> ShardFile | None:
    return load_as(ShardFile, text)


def readable_rows(rng):
    rows = some_rows(rng)
    return rows if is_text(rows) else []


def loaded(text: str) -> tuple[Row, ...]:
    found = load(text)
    assert found is not None
    return found.rows


@for_all(readable_rows, examples=10)
def test_rows_survive_a_round_trip(rows: list[Row]) -> None:
    text = dump(part(rows))
    assert text.isascii()
    assert load(text) == part(rows)


@for_each(
    [
        "",
        "{}",
        "[]",
        "null",
        f'{{"version": 1, {TIMES}, "rows": []}}',
        f'{{"version": 2, {TIMES}}}',
        '{"version": 2, "rows": []}',
        '{"version": 2, "began": "2026-03-02T08:00:00", "done": "2026-03-02T08:00:00Z", "sha": "abc", "rows": []}',
        '{"version": 2, "began": 7, "done": "2026-03-02T08:00:00Z", "sha": "abc", "rows": []}',
        f'{{"version": 2, {TIMES}, "rows": [{{}}]}}',
        f'{{"version": 2, {TIMES}, "rows": [7]}}',
        f'{{"version": 2, {TIMES}, "rows": 7}}',
        "[" * 20_000,
    ]
)
def test_malformed_file_is_rejected(text: str) -> None:
    assert load(text) is None


WHOLE = Row(
    "a",
    "kubectl",
    "pending",
    HASH,
    1.5,
    changes=(replace(REPLACE, values=(ShownValue("spec.replicas", "1", "2"),)), CREATE),
    drift=(DRIFT,),
    drift_checked=True,
    drift_reason=None,
    notes=("one", "two"),
    reason=Reason("tool-error", "It failed", "Look", 1, "denied", {"object": "web"}),
    outcome="failed",
    done=("applied web",),
    effects=(Effect("overwrite", "Job/shop/a", "Job", paths=("spec.replicas",)),),
)


def changed(*path: str | int, to: object) -> str:
    """Return the document of a row that has everything, with something else at one place."""
    document = json.loads(dump(part([WHOLE])))
    place = document
    for key in path[:-1]:
        place = place[key]
    place[path[-1]] = to
    return json.dumps(document)


@for_each(
    [
        (("stack",), 5),
        (("state",), "deploying"),
        (("state",), "nonsense"),
        (("state",), ["pending"]),
        (("hash",), "zz"),
        (("hash",), HASH.upper()),
        (("hash",), 7),
        (("seconds",), "1"),
        (("seconds",), True),
        (("seconds",), float("nan")),
        (("seconds",), float("inf")),
        (("seconds",), 10**400),
        (("notes",), "abc"),
        (("notes",), [1]),
        (("notes",), None),
        (("note_ids",), ["only one"]),
        (("note_ids",), [1, 2]),
        (("notes",), {"a": "b"}),
        (("drift",), "abc"),
        (("drift_checked",), 1),
        (("outcome",), "nonsense"),
        (("reason",), "It failed"),
        (("reason", "kind"), "nonsense"),
        (("reason", "exit_code"), True),
        (("reason", "exit_code"), 1.5),
        (("reason", "detail"), "nonsense"),
        (("reason", "names"), [["a", "b"]]),
        (("reason", "names"), {"a": 1}),
        (("changes",), {}),
        (("changes", 0), []),
        (("changes", 0, "op"), "nonsense"),
        (("changes", 0, "op"), "none"),
        (("changes", 0, "tracking"), "nonsense"),
        (("changes", 0, "changed_keys"), "abc"),
        (("changes", 0, "values", 0, "old"), 1),
        (("changes", 0, "values", 0, "more"), "1"),
        (("drift", 0, "holders"), [{}]),
        (("effects", 0, "kind"), "nonsense"),
        (("effects", 0, "old_values"), []),
        (("more",), None),
    ]
)
def test_invalid_row_is_rejected(path: Sequence[str | int], to: object) -> None:
    assert loaded(changed("rows", 0, "stack", to="a")) == (WHOLE,)
    assert load(changed("rows", 0, *path, to=to)) is None


@for_each(
    [
        (("rows",), {}),
        (("rows",), "abc"),
        (("version",), "2"),
        (("more",), 1),
        (("done",), "0001-01-01T00:00:00+14:00"),
        (("done",), "9999-12-31T23:59:00Z"),
        (("began",), None),
        (("sha",), None),
    ]
)
def test_invalid_document_is_rejected(path: Sequence[str], to: object) -> None:
    assert load(changed(*path, to=to)) is None


def test_ids_of_notes_and_reasons_survive() -> None:
    row = replace(WHOLE, notes=("plain", Note("text", "some-id")), reason=Reason("tool-error", "failed", id="invalid"))
    (restored,) = loaded(dump(part([row])))
    assert restored == row
    assert [get_note_id(note) for note in restored.notes] == ["", "some-id"]


def test_file_without_ids_opens_and_its_notes_are_recognised() -> None:
    notes = ("plain", "an approval of this row does not cover values: no key", "shares objects with b")
    document = json.loads(dump(part([replace(WHOLE, notes=notes)])))
    del document["rows"][0]["note_ids"], document["rows"][0]["reason"]["id"]
    (restored,) = loaded(json.dumps(document))
    assert restored == replace(WHOLE, notes=notes)
    assert [get_note_id(note) for note in restored.notes] == ["", VALUES_NOT_COVERED, SHARED_OBJECTS]


def test_every_field_is_stored_except_those_with_values() -> None:
    models = [model for model in Stored.__subclasses__() if is_dataclass(getattr(model, "target", None))]
    omitted = {field.name for model in models for field in fields(model.target) if field.name not in model.model_fields}
    assert {"sides", "old_values"} <= omitted
    assert omitted <= {"sides", "value_lines", "has_values", "facts", "covers_values", "old_values"}


def test_seconds_may_be_whole() -> None:
    assert loaded(changed("rows", 0, "seconds", to=3)) == (replace(WHOLE, seconds=3.0),)


ORACLE = TypeAdapter(ShardFile)
words = one_of("pending", "in-sync", "delete", "none", "move", "conflict", HASH, "2026-03-02T08:00:00Z")
scalars = one_of(None, booleans, integers(-(10**20), 10**20), one_of(0.5, -1e300, float("nan")), names, words)
json_values = one_of(scalars, scalars, builds(list, tuples_of(scalars, 3)), lambda rng: {names(rng): scalars(rng)})


def places(value: Any) -> Iterator[tuple[Any, Any]]:
    """Yield each list or object of a document with each of its keys."""
    for key, item in list(value.items() if isinstance(value, dict) else enumerate(value)):
        yield value, key
        if isinstance(item, dict | list):
            yield from places(item)


@for_all(readable_rows, random_generator)
def test_damaged_shard_is_rejected_or_can_be_drawn(rows: list[Row], rng) -> None:
    document = json.loads(dump(part([WHOLE, *rows])))
    for _ in range(rng.randint(1, 2)):
        known = list(places(document))
        within, key = rng.choice(known)
        match rng.choice(["gone", "anything", "from elsewhere"]):
            case "gone":
                del within[key]
            case "anything":
                within[key] = json_values(rng)
            case _:
                from_there, its_key = rng.choice(known)
                within[key] = deepcopy(from_there[its_key])
    found = load(json.dumps(document))
    if found is None:
        return
    written = dump(found)
    if "\\ud" not in written:  # the oracle reads no half of a character
        assert ORACLE.validate_json(written, strict=True) == found
    assert body_of(found.rows).startswith("<!-- sluiceway:dashboard ")


def body_of(rows: tuple[Row, ...]) -> str:
    fresh = [draw_row(row, SETTINGS, preview_url=PREVIEW) for row in rows]
    return body(apply_scan(Board(), fresh, ROOT, known=[row.stack for row in rows], full=True).board)


@for_all(readable_rows, random_generator)
def test_shards_give_the_body_of_one_scan(rows: list[Row], rng) -> None:
    shards: list[list[Row]] = [[], [], []]
    for row in rows:
        shards[rng.randint(0, 2)].append(row)
    found = tuple(row for shard in shards for row in loaded(dump(part(shard))))
    assert body_of(found) == body_of(tuple(rows))


@pytest.mark.slow
def test_300_stacks_in_shards_give_the_body_of_one_scan() -> None:
    changes = [Change(f"ConfigMap/shop/{index}", "ConfigMap", f"shop/{index}", "create") for index in range(2)]
    rows = [pending(f"envs/{index}", f"{index:016x}", DELETE, *changes) for index in range(300)]
    found = tuple(row for shard in range(4) for row in loaded(dump(part(rows[shard::4]))))
    assert body_of(found) == body_of(tuple(rows))
