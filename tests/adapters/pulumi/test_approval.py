"""What moves the hash of a row that reads the same, and what does not."""

import json
from dataclasses import replace

import pytest

from sluiceway.adapters.pulumi.output.properties import SIGNATURE, UNKNOWN
from sluiceway.runs.deploy import Approved, deploy_stack
from tests.adapters.pulumi.stand_in import (
    KEY,
    MASKED_SECRET,
    ROOT,
    Pulumi,
    create,
    decrypted,
    export,
    failing,
    lines,
    outputs,
    plaintexts,
    plan_of,
    printed,
    replacement,
    state,
    step,
    update,
)


def config(**values):
    return json.dumps({key.replace("_", ":"): {"value": it, "secret": "CANARY" in it} for key, it in values.items()})


def asset(path, digest):
    return {SIGNATURE: "c44067f5952c0a294b673a41bacd8c17", "path": path, "hash": digest}


def named(name, *, by_provider=True):
    defaults = {"__defaults": ["name"]} if by_provider else {}
    return [create("web", name=name, **defaults), create("policy", text=f"arn:{name}/*")]


def two_names(used):
    names = {"a": "a-1a2b3c4", "b": "b-0099ff7"}
    return [*(create(key, name=name, __defaults=["name"]) for key, name in names.items()), create(text=used)]


def reset(stored, live, new=None):
    old = state(inputs={"size": stored}, outputs={"size": live})
    return step("update", old, state(inputs={"size": new or stored}), {"size": "update"})


MOVES = {
    "a value": ([create(text="1")], [create(text="2")], True),
    "an asset": ([create(code=asset("a", "1"))], [create(code=asset("a", "2"))], True),
    "where an asset lies": ([create(code=asset("a", "1"))], [create(code=asset("b", "1"))], False),
    "the object that is deleted": ([step("delete", state())], [step("delete", state(id="db-2"))], True),
    "the object that is imported": ([step("import", None, state())], [step("import", None, state(id="db-2"))], True),
    "deleting first": (replacement(), replacement(delete_first=True), True),
    "protection": ([create()], [step("create", None, state(protect=True))], True),
    "the outputs of a new stack": (*([outputs({}, {"a": n}, "create"), create()] for n in (1, 2)), True),
    "an object that stays": (*([create(), step("same", *[state("b", {"a": n})] * 2)] for n in (1, 2)), False),
    "a name that the provider makes up": (named("web-1a2b3c4"), named("web-0099ff7"), False),
    "one without a dash": (named("web1a2b3c4d"), named("web0099ff77"), False),
    "a commit id in a name": (*(named(f"web-{commit}", by_provider=False) for commit in ("1a2b3c4", "deadbee")), True),
    "a date in a name": (*(named(f"web-{date}", by_provider=False) for date in ("20261226", "20261227")), True),
    "an option of a new object": ([create()], [step("create", None, state(id="", deletedWith=ROOT))], True),
    "whose random name is used": (*(two_names(used) for used in ("1a2b3c4", "0099ff7")), True),
    "an old value": (*([update({"days": days}, {"days": 30})] for days in (7, 3650)), True),
    "an old output": (*([outputs({"a": old}, {"a": 30})] for old in (7, 3650)), True),
    "a string that a refresh has found": (*([reset("ours", live)] for live in ("a", "b")), True),
    "a number that an autoscaler has set": (*([reset(1, live)] for live in (2, 3)), False),
    "a number that the code changes too": (*([reset(1, live, new=5)] for live in (2, 3)), True),
    "the content of a deleted object": (*([step("delete", state(inputs={"a": n}))] for n in (1, 2)), False),
    "a name in the program": (named("shop-1a2b3c4"), named("shop-0099ff7"), True),
    "a tag that reads like one": (*([create("web", image=f"web-{n}")] for n in ("1a2b3c4", "0099ff7")), True),
}


def test_hash_changes_only_with_relevant_previewed_values(pulumi):
    for name, (first, second, moves) in MOVES.items():
        one, other = pulumi.row(*first), pulumi.row(*second)
        assert (lines(one.changes) == lines(other.changes), one.hash != other.hash) == (True, moves), name


def test_generated_name_is_not_shown_as_a_value(pulumi):
    steps = replacement(
        "web", old=state("web", {"name": "web-1111111"}), inputs=named("web-2222222")[0]["new"]["inputs"]
    )
    steps[1]["detailedDiff"] = {"name": {"diffKind": "update"}}

    (change,) = pulumi.row(*steps, shows=lambda _path: True).changes

    assert (change.changed_keys, change.values) == (("name", "shelf"), ())


def hash_of_two_previews(pulumi, first, second):
    pulumi.answers["preview"] = [printed(*first), (second and printed(*second)) or failing()]
    return pulumi.row().hash


def test_a_name_is_random_if_a_second_preview_gives_another(pulumi):
    first, second, third = ([create("web", metadata={"name": f"web-{digit * 8}"})] for digit in "abc")

    assert hash_of_two_previews(pulumi, first, second) == hash_of_two_previews(pulumi, third, first)
    assert hash_of_two_previews(pulumi, first, None) != hash_of_two_previews(pulumi, third, None)


def test_hash_omits_only_the_random_part_of_an_autonaming_pattern(pulumi):
    pulumi.answers["config"] = config(pulumi_autonaming='{"pattern":"${stack}-${name}-${alphanum(4)}"}')

    def hashed(suffix, word):
        previews = ([*named(f"dev-eu-web-{end}"), create(text=word)] for end in (suffix, "zzzz"))
        return hash_of_two_previews(pulumi, *previews)

    assert hashed("x7Qz", "dev") == hashed("k2Lm", "dev") != hashed("k2Lm", "eu")


def test_hash_covers_config_except_credentials_from_an_environment(pulumi):
    def hashed(**values):
        pulumi.answers["config"] = config(**{"app_password": "CANARY", "shelf_region": "eu"} | values)
        return pulumi.row(create()).hash

    assert len({hashed(), hashed(app_password="CANARY-2"), hashed(shelf_region="us"), hashed(db_key="CANARY")}) == 4  # noqa: S106
    assert hashed(shelf_session="CANARY-1") == hashed(shelf_session="CANARY-2")


def with_options(op, **options):
    return step(op, state(), state(inputs={"text": "2"}, **options), {"text": "update"})


SECRET_STAYS = update({}, {"text": "2", "token": MASKED_SECRET}, "text")
HASHLESS = {SIGNATURE: "c44067f5952c0a294b673a41bacd8c17", "text": "<contents elided>"}
PROJECT_COUNTS = {
    "an unknown input": ([create(text=UNKNOWN)], {}, True),
    "one of a resource that is not on the row": (
        [create(), step("same", state("b"), state("b", {"a": UNKNOWN}))],
        {},
        True,
    ),
    "an unknown output": ([create(), outputs({"a": 1}, {"a": UNKNOWN})], {}, True),
    "an unknown trigger": ([with_options("update", replacementTrigger=UNKNOWN)], {}, True),
    "a secret that no plan tells of": ([SECRET_STAYS], {}, True),
    "one that a plan leaves out": (
        [update({}, {"text": "2", "_key": MASKED_SECRET}, "text")],
        {"db": {"text": "2"}},
        True,
    ),
    "an asset without a hash": ([create(code=HASHLESS)], {}, True),
    "a special value of an unknown kind": ([create(code={SIGNATURE: "new"})], {}, True),
    "a hook": ([with_options("update", resourceHooks={"AfterUpdate": ["migrate"]})], {}, True),
    "a hook of an unknown kind": ([with_options("update", resourceHooks={"OnError": ["retry"]})], {}, True),
    "a dynamic provider": ([step("delete", state(inputs={"__provider": "code"}))], {}, True),
    "a change without keys": ([step("update", state(), state())], {}, True),
    "plain values": ([create(text="1"), outputs({}, {"a": 1})], {}, False),
    "a secret that the plan has": ([SECRET_STAYS], {"db": {"token": MASKED_SECRET}}, False),
    "a random name": (named("web-1a2b3c4"), {}, False),
    "a secret that stays": (
        [SECRET_STAYS, outputs({"a": MASKED_SECRET}, {"a": MASKED_SECRET})],
        {"db": {}, "root": {}},
        False,
    ),
    "an asset with a hash": ([create(code=asset("a", "1"))], {}, False),
    "a hook that this change does not run": (
        [with_options("update", resourceHooks={"BeforeDelete": ["a"]})],
        {},
        False,
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", PROJECT_COUNTS)
def test_hash_covers_project_files_if_the_preview_is_incomplete(pulumi, tmp_path, case):
    steps, changed, counts = PROJECT_COUNTS[case]
    pulumi.plan = plan_of(**changed)
    pulumi.answers["config <secrets>"] = plaintexts("CANARY")

    def hashed(name, text):
        (tmp_path / "app" / name).write_text(text)
        return pulumi.row(*steps).hash

    first = hashed("roles.py", "1\n")

    assert hashed("report.html", "") == hashed("Pulumi.yaml", "runtime: python # a comment\nname: 'app'") == first
    assert (hashed("roles.py", "2\n") != first) == counts


def test_a_secret_is_sealed_by_its_value_and_not_by_its_ciphertext(pulumi):
    def row(ciphertext, answer):
        pulumi.plan = plan_of(db={"token": {**MASKED_SECRET, "ciphertext": ciphertext}})
        pulumi.answers["config <secrets>"] = answer
        return pulumi.row(create(token=MASKED_SECRET))

    first, same, other = (
        row("a", plaintexts("CANARY")),
        row("b", plaintexts("CANARY")),
        row("a", plaintexts("CANARY-2")),
    )
    assert (first.hash == same.hash != other.hash, first.notes, "CANARY" in repr(first)) == (True, (), False)

    unread, unread_again = row("a", failing()), row("b", "[")
    assert (unread.hash == unread_again.hash, "environment variables" in unread.notes[0]) == (True, True)


def test_an_old_secret_is_sealed_by_its_value(pulumi):
    def row(answer):
        pulumi.answers["stack --show-secrets"] = answer
        return pulumi.row(update({"token": MASKED_SECRET}, {}, "token"))

    first, same, other = (row(export(state(inputs={"token": decrypted(f"CANARY-{n}")}))) for n in (1, 1, 2))

    assert (first.hash == same.hash != other.hash, "CANARY" in repr(first)) == (True, False)
    assert "could not be read" in row(failing()).reason.text


def test_hash_covers_stack_reference_outputs_if_a_value_is_unknown(pulumi):
    def row(plain, answer):
        values = {"inputs": {"name": "acme/net/dev"}, "outputs": {"outputs": {"cidr": plain, "key": MASKED_SECRET}}}
        reference = {"urn": "urn:pulumi:dev::app::pulumi:pulumi:StackReference::net", "custom": True, **values}
        root = {"urn": ROOT, "outputs": {"cidr": plain, "key": decrypted(answer)}}
        pulumi.answers["stack --show-secrets"] = export(root) if answer else failing()
        return pulumi.row(step("read", None, reference), create(text=UNKNOWN))

    rows = [row("10/8", "CANARY-1"), row("0/0", "CANARY-1"), row("10/8", "CANARY-2"), row("10/8", ""), row("0/0", "")]

    assert len({row.hash for row in rows}) == len(rows)
    assert ["the secrets of net" in str(row.notes) for row in rows] == [False, False, False, True, True]
    assert pulumi.calls["stack --show-secrets"].argv[-1] == "--stack=acme/net/dev"


@pytest.mark.parametrize(
    ("program", "value", "limit"),
    [
        ("", UNKNOWN, ""),
        ("variables: {ami: {'fn::aws:ec2:getAmi': {}}}", UNKNOWN, "from function calls"),
        ("variables: {ami: {'fn::invoke': {}}}", "known", ""),
        ("", {SIGNATURE: HASHLESS[SIGNATURE], "uri": "https://example.test/a"}, "from remote assets"),
    ],
)
def test_the_row_of_a_yaml_program_names_only_the_limits_that_it_has(pulumi, tmp_path, program, value, limit):
    (tmp_path / "app/Pulumi.yaml").write_text(f"name: app\nruntime: yaml\n{program}")

    limits = [note for note in pulumi.row(create(text=value)).notes if "does not cover" in note]

    assert [note.endswith(limit) for note in limits] == [True] * bool(limit)


@pytest.mark.parametrize("value", [{SIGNATURE: HASHLESS[SIGNATURE], "path": "site"}, "./site", "site/run.sh"])
def test_hash_covers_a_file_named_by_an_input(pulumi, tmp_path, value):
    (tmp_path / "app/site").mkdir()

    def hashed(content):
        (tmp_path / "app/site/run.sh").write_text(content)
        return pulumi.row(create(code=value)).hash

    assert hashed("1") != hashed("2")


@pytest.mark.parametrize("name", ["__main__.py", "Pulumi.dev.yaml"])
def test_file_edited_during_the_prompt_stops_the_deploy(pulumi, tmp_path, name):
    pulumi.answers["preview"] = printed(create(text=UNKNOWN))
    (tmp_path / "app/__main__.py").write_text("approved")

    def approve(row):
        (tmp_path / "app" / name).write_text("not approved")
        return Approved(row.hash)

    row = deploy_stack(pulumi.job(), pulumi.stack, approve=approve)

    assert (row.outcome, "up" in pulumi.calls) == ("moved", False)


def test_hash_ignores_the_checkout_path(tmp_path):
    roots = tmp_path / "a", tmp_path / "b"

    assert len({Pulumi.at(root).row(create(dir=f"{root}/app")).hash for root in roots}) == 1


def test_seal_key_is_a_provider_id_and_is_masked(pulumi):
    first = pulumi.row(create())
    pulumi.answers["stack"] = export().replace(KEY, "another")
    other = pulumi.row()
    pulumi.answers["stack"] = '{"deployment": {}}'
    without, given = pulumi.row(), pulumi.row(seal_key="k" * 32)

    assert (len({it.hash for it in (first, other, without, given)}), KEY in pulumi.world.masked) == (4, True)
    assert [row.covers_values for row in (first, without, given)] == [True, False, True]


@pytest.mark.parametrize(("third", "detail"), [("2", None), ("3", "random-render")])
def test_nondeterministic_program_is_reported(pulumi, third, detail):
    pulumi.stack = replace(pulumi.stack, options={"exactPlan": False})
    pulumi.answers["preview"] = [printed(create(text=text)) for text in ("1", "2", third)]

    row = pulumi.deploy(pulumi.row().hash)

    assert (row.outcome, row.reason and row.reason.detail, "up" in pulumi.calls) == ("moved", detail, False)
