"""hold, protect and autoDeploy on a row."""

from dataclasses import replace
from random import Random

import pytest
import yaml

from sluiceway.model.changes import Change, Edit, Holder
from sluiceway.model.facts import Collateral, Facts
from sluiceway.model.notes import BLOCKED, NEEDS_APPROVAL, STALE_UNPROTECT, get_note_id
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Footprint, Row
from sluiceway.model.rules import apply_rules
from sluiceway.model.stacks import AutoDeployRule, Rules, Stack
from tests.strategies import for_all, for_each

HASH = "0123456789abcdef"
FACTS = Facts(is_first_deploy=False)
IMAGE_KEY = "spec.template.spec.containers[0].image"
IMAGE = Change("Deployment.apps/shop/web", "Deployment", "shop/web", "update", (IMAGE_KEY,))
CLAIM = Change("PersistentVolumeClaim/shop/data", "PersistentVolumeClaim", "shop/data", "delete")
NAMESPACE = Change("Namespace/shop", "Namespace", "shop", "delete")
MOVE = Change("db.other", "db", "other", "none", tracking="move", previous_address="db.main")
CONTENTS = replace(FACTS, collateral={NAMESPACE.address: (Collateral(CLAIM.address, CLAIM.type),)})
UNREADABLE = replace(FACTS, collateral={NAMESPACE.address: None})
OPS = ("create", "update", "replace", "delete")
TYPES = ("Deployment", "ConfigMap", "aws_db_instance", "aws:s3/bucket:Bucket")
KEYS = (IMAGE_KEY, "spec.replicas", "data.level", "tags.team")


def make_row(*changes: Change, facts: Facts | None = FACTS) -> Row:
    state = "pending" if changes else "in-sync"
    return Row("app", "fake", state, hash=HASH, changes=changes, facts=facts, covers_values=True)


def judge(row: Row, **rules) -> Row:
    return apply_rules(row, Stack("app", "app", "fake", rules=Rules(**rules)))


def read_suggestion(row: Row):
    """Parse the YAML that the row's last note says to add."""
    return yaml.safe_load(row.notes[-1].partition("add `")[2].partition("`")[0])


def test_row_without_rules_is_unchanged() -> None:
    assert judge(make_row(CLAIM)) == make_row(CLAIM)


def test_hold_takes_the_hash_and_wins_over_auto_deploy() -> None:
    row = judge(make_row(IMAGE), hold="incident 412", auto_deploy=(AutoDeployRule(("update",)),))
    assert (row.state, row.hash, row.blocked_by, row.auto_deploy, row.failed) == ("pending", None, "hold", False, False)
    assert [(get_note_id(note), "incident 412" in note) for note in row.notes] == [(BLOCKED, True)]
    assert judge(row).blocked_by == "hold"


@pytest.mark.parametrize("rules", [{"hold": "why"}, {"protect": (CLAIM.type,)}])
def test_blocked_row_is_pending_and_fails_no_scan(rules) -> None:
    drifted = judge(replace(make_row(CLAIM), state="drift", drift=(IMAGE,)), **rules)
    assert (drifted.state, drifted.drift) == ("pending", (IMAGE,))

    conflict = Reason("tool-error", "another manager owns it", "Repair it.", detail="conflict")
    conflicting = judge(replace(make_row(CLAIM), hash=None, reason=conflict), **rules)
    assert (conflicting.state, conflicting.failed) == ("pending", False)
    assert conflict.text in conflicting.notes[-1]

    unreadable = replace(make_row(), state="preview-failed", reason=conflict)
    assert judge(unreadable, **rules).failed


def test_hold_blocks_upkeep_but_not_a_row_with_nothing_to_do() -> None:
    assert judge(make_row(), hold="why").blocked_by is None
    assert judge(replace(make_row(), upkeep=True), hold="why").blocked_by == "hold"


@for_each(
    [
        (make_row(CLAIM), "PersistentVolumeClaim", CLAIM.address),
        (make_row(CLAIM), "*/data", CLAIM.address),
        (make_row(replace(CLAIM, op="replace"), facts=None), "Persistent*", CLAIM.address),
        (replace(make_row(CLAIM), state="drift", drift=(IMAGE,)), "Persistent*", CLAIM.address),
        (make_row(NAMESPACE, facts=CONTENTS), "PersistentVolumeClaim", CLAIM.address),
        (make_row(IMAGE, facts=CONTENTS), "PersistentVolumeClaim", CLAIM.address),
        (make_row(NAMESPACE, facts=UNREADABLE), "aws_db_instance", NAMESPACE.address),
        (make_row(MOVE), "db.main", "db.main"),
        (make_row(replace(MOVE, op="replace")), "db.main", "db.other"),
        (make_row(MOVE, facts=replace(FACTS, previous_types={"db.other": "old_db"})), "old_db", "db.main"),
        (make_row(Change('m.db["a/b"]', "db", "", "delete")), "m.*", 'm.db["a/b"]'),
    ]
)
def test_protect_blocks_until_the_suggested_line_is_added(row: Row, glob: str, address: str) -> None:
    blocked = judge(row, protect=(glob,))
    assert (blocked.hash, blocked.blocked_by) == (None, "protect")
    assert read_suggestion(blocked) == {"unprotect": [address]}
    assert judge(row, protect=(glob,), unprotect=(address,)) == row


@for_each(
    [
        (make_row(IMAGE), "Deployment"),
        (make_row(CLAIM), "PersistentVolume"),
        (make_row(MOVE), "db"),
        (make_row(MOVE), "db.*"),
        (make_row(NAMESPACE, facts=CONTENTS), "Secret"),
        (make_row(facts=CONTENTS), "PersistentVolumeClaim"),
        (replace(make_row(), state="drift", drift=(CLAIM,)), "PersistentVolumeClaim"),
    ]
)
def test_protect_lets_other_rows_pass(row: Row, glob: str) -> None:
    assert judge(row, protect=(glob,)) == row


def test_suggested_line_names_the_target() -> None:
    row = apply_rules(make_row(CLAIM), Stack("app:prod", "app", "fake", target="prod", rules=Rules(protect=("*",))))
    assert read_suggestion(row) == {"unprotect": {"prod": [CLAIM.address]}}


def test_unprotecting_a_namespace_leaves_its_contents_protected() -> None:
    row = judge(make_row(NAMESPACE, facts=CONTENTS), protect=("*",), unprotect=(NAMESPACE.address,))
    assert read_suggestion(row) == {"unprotect": [CLAIM.address]}


def test_unprotect_is_exact_and_gets_a_note_if_it_matches_nothing() -> None:
    row = judge(make_row(CLAIM), protect=("*",), unprotect=("PersistentVolumeClaim/*",))
    assert [get_note_id(note) for note in row.notes] == [BLOCKED, STALE_UNPROTECT]
    unchanged = replace(make_row(), footprint=Footprint("here", (CLAIM.address,)))
    assert judge(unchanged, unprotect=(CLAIM.address,)).notes == ()


NAMED = replace(IMAGE, edits=(Edit("change", "spec.template.spec.containers[web].image", (IMAGE_KEY,)),))
COMPUTED = replace(IMAGE, changed_keys=(IMAGE_KEY, "arn"), computed_keys=("arn",))
OUTPUT = Change("output.host", "output", "host", "update")


@for_each(
    [
        (IMAGE, AutoDeployRule(("update",)), True),
        (IMAGE, AutoDeployRule(("update",), "Deploy*", ("spec..containers[*].image",)), True),
        (IMAGE, AutoDeployRule(("update",), "StatefulSet"), False),
        (IMAGE, AutoDeployRule(("update",), paths=()), False),
        (NAMED, AutoDeployRule(("update",), paths=("containers[web].image",)), True),
        (NAMED, AutoDeployRule(("update",), paths=("containers[proxy].image",)), False),
        (COMPUTED, AutoDeployRule(("update",), paths=(IMAGE_KEY,)), True),
        (
            replace(COMPUTED, computed_keys=(), deferred_keys=("arn",)),
            AutoDeployRule(("update",), paths=(IMAGE_KEY,)),
            False,
        ),
        (replace(COMPUTED, changed_keys=("arn",)), AutoDeployRule(("update",), paths=(IMAGE_KEY,)), False),
        (OUTPUT, AutoDeployRule(("update",)), False),
        (OUTPUT, AutoDeployRule(("update",), "output", ("*",)), False),
        (OUTPUT, AutoDeployRule(("update",), "output"), False),
        (replace(COMPUTED, changed_keys=("arn",)), AutoDeployRule(("update",), "*"), False),
        (replace(CLAIM, op="replace"), AutoDeployRule(("replace",), CLAIM.type), True),
        (replace(CLAIM, op="replace"), AutoDeployRule(("replace",), CLAIM.type, ("*",)), False),
        (CLAIM, AutoDeployRule(OPS), False),
    ]
)
def test_change_matches_an_item(change: Change, item: AutoDeployRule, qualifies: bool) -> None:
    assert judge(make_row(change), auto_deploy=(item,)).auto_deploy is qualifies


@pytest.mark.parametrize(("glob", "qualifies"), [("Job", True), ("J*", True), ("*", False), ("CronJob", False)])
def test_code_runs_only_if_an_item_names_its_type(glob: str, qualifies: bool) -> None:
    earlier_run = {"Job/shop/migrate": (Collateral("Job/shop/migrate", "Job"),)}
    row = make_row(IMAGE, facts=replace(FACTS, code_types=("Job",), collateral=earlier_run))
    items = (AutoDeployRule(("update",)), AutoDeployRule(("create",), glob))
    assert judge(row, auto_deploy=items).auto_deploy is qualifies


def test_cascaded_change_needs_a_rule_item_too() -> None:
    row = make_row(NAMESPACE, facts=CONTENTS)
    assert judge(row, auto_deploy=(AutoDeployRule(("delete",), "Namespace"),)).auto_deploy is False
    assert judge(row, auto_deploy=(AutoDeployRule(("delete",), "*"),)).auto_deploy is True


def test_row_can_be_judged_again_under_other_rules() -> None:
    unmatched = judge(make_row(IMAGE), auto_deploy=())
    assert [get_note_id(note) for note in unmatched.notes] == [NEEDS_APPROVAL]
    assert judge(unmatched, auto_deploy=(AutoDeployRule(("update",)),)) == replace(make_row(IMAGE), auto_deploy=True)
    assert judge(unmatched) == make_row(IMAGE)


def random_changes(rng: Random) -> tuple[Change, ...]:
    changes = []
    for number in range(rng.randint(1, 4)):
        op, object_type = rng.choice(OPS), rng.choice(TYPES)
        keys = tuple(rng.sample(KEYS, rng.randint(1, 3))) if op in ("update", "replace") else ()
        changes.append(Change(f"{object_type}/{number}", object_type, str(number), op, keys))
    return tuple(changes)


def random_items(rng: Random) -> tuple[AutoDeployRule, ...]:
    items = []
    for _ in range(rng.randint(0, 6)):
        ops = tuple(rng.sample(OPS, rng.randint(1, 4)))
        paths = rng.choice((None, tuple(rng.sample(KEYS, rng.randint(1, 4)))))
        items.append(AutoDeployRule(ops, rng.choice(("*", *TYPES)), paths))
    return tuple(items)


@for_all(random_changes, random_items, examples=150)
def test_row_qualifies_exactly_if_every_change_matches_an_item(changes, items) -> None:
    def is_allowed(change: Change, item: AutoDeployRule) -> bool:
        has_all_keys = item.paths is None or set(change.changed_keys) <= set(item.paths)
        return change.op in item.ops and item.type in ("*", change.type) and has_all_keys

    expected = all(any(is_allowed(change, item) for item in items) for change in changes)
    row = judge(make_row(*changes), auto_deploy=items)
    assert (row.auto_deploy, row.hash, len(row.notes)) == (expected, HASH, 0 if expected else 1)


@for_all(random_changes, examples=10)
def test_suggested_items_make_the_row_qualify(changes) -> None:
    items: tuple[AutoDeployRule, ...] = ()
    for _ in changes:
        row = judge(make_row(*changes), auto_deploy=items)
        if not row.auto_deploy:
            item = read_suggestion(row)
            items += (AutoDeployRule((item["op"],), item["type"], tuple(item.get("paths", ())) or None),)
    assert judge(make_row(*changes), auto_deploy=items).auto_deploy


@for_all(random_changes, random_items, lambda rng: rng.random(), examples=15)
def test_nothing_on_the_never_list_qualifies(changes, items, fraction) -> None:
    rules = Rules(auto_deploy=(*items, AutoDeployRule(OPS, "*")))
    stack, row = Stack("app", "app", "fake", rules=rules), make_row(*changes)
    assert apply_rules(row, stack).auto_deploy is True

    index = int(fraction * len(changes))
    address = changes[index].address

    def with_change(**fields) -> Row:
        return make_row(*changes[:index], replace(changes[index], **fields), *changes[index + 1 :])

    rows = [
        replace(row, facts=None),
        replace(row, facts=Facts(is_first_deploy=True)),
        replace(row, facts=replace(FACTS, overwritten=(address,))),
        replace(row, facts=replace(FACTS, code_types=("provisioner",))),
        replace(row, facts=replace(FACTS, collateral={address: None})),
        replace(row, facts=replace(FACTS, taken_over=("ConfigMap/unchanged",))),
        replace(row, destroys=True),
        with_change(op="update", changed_keys=()),
        replace(row, drift=(IMAGE,)),
        replace(row, refreshed=True),
        replace(row, covers_values=False),
        replace(row, hash=None),
        with_change(unchecked=True),
        with_change(tracking="move", previous_address="before"),
        with_change(tracking="import"),
        with_change(tracking="forget"),
        with_change(holders=(Holder("kubectl-edit", "Update", None, None, ("spec.replicas",)),)),
        make_row(),
    ]
    stacks = [
        replace(stack, origin="found"),
        replace(stack, origin="unasked"),
        replace(stack, rules=replace(rules, hold="why")),
        replace(stack, rules=replace(rules, protect=(address,))),
        replace(stack, rules=replace(rules, protect=(address,), unprotect=(address,))),
    ]
    assert {apply_rules(other, stack).auto_deploy for other in rows} == {False}
    assert {apply_rules(row, other).auto_deploy for other in stacks} == {False}
    assert apply_rules(row, stack, deploys_disabled_by="deploys: false").auto_deploy is False
