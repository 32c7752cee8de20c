"""Only what was approved goes out, although the deploy runs the program again."""

import pytest

from tests.live.pulumi.repo import PulumiRepo, item, shown, urn
from tests.live.repo import CANARY, SECRET

pytestmark = pytest.mark.live

ELSE_WHEN_DEPLOYED = f'"{CANARY}-previewed" if pulumi.runtime.is_dry_run() else "{CANARY}-deployed"'


def test_a_value_or_a_secret_that_changes_after_the_approval_is_not_deployed(repo: PulumiRepo) -> None:
    repo.set_secret(f"{SECRET}-1")
    repo.project(db=item(text="1", token="${password}"))  # noqa: S106 - a reference
    repo.up()
    repo.project(db=item(text="2", token="${password}"))  # noqa: S106
    repo.set_secret(f"{SECRET}-2")
    seen, files = repo.preview(), repo.items()

    repo.project(db=item(text="3", token="${password}"))  # noqa: S106
    other_value = repo.deploy(seen.row["hash"])
    repo.project(db=item(text="2", token="${password}"))  # noqa: S106
    repo.set_secret(f"{SECRET}-3")
    other_secret = repo.deploy(seen.row["hash"])

    for answer in (other_value, other_secret):
        assert (answer.row["outcome"], shown(answer), answer.argv("up")) == ("moved", shown(seen), [])
    assert repo.items() == files

    # Encrypted anew, the approved secret is the approved secret.
    repo.set_secret(f"{SECRET}-2")
    assert repo.deploy(seen.row["hash"]).row["outcome"] == "deployed"
    assert repo.items()["db-1"]["token"] == f"{SECRET}-2"


def test_a_plan_that_is_violated_half_way_says_what_was_done(repo: PulumiRepo) -> None:
    repo.python(
        'first = item("first")',
        f'pulumi.CustomResource("shelf:index:Item", "second", {{"text": {ELSE_WHEN_DEPLOYED}}},',
        "    pulumi.ResourceOptions(depends_on=[first]))",
    )

    done = repo.deploy(repo.preview().row["hash"])

    assert (done.code, done.row["outcome"], done.row["reason"]["detail"]) == (1, "failed", "set-changed")
    assert (list(repo.items()), repo.locks()) == (["first-1"], [])
    assert [urn(name) in str(done.row["done"]) for name in ("first", "second")] == [True, False]
    assert CANARY not in done.err


def test_a_resource_that_the_program_drops_when_deployed_is_not_deleted(repo: PulumiRepo) -> None:
    repo.python('item("db"); item("app", text="1")')
    repo.up()
    repo.python('item("app", text="2")', 'if pulumi.runtime.is_dry_run(): item("db")')

    done = repo.deploy(repo.preview().row["hash"])

    assert (done.code, done.row["reason"]["detail"], "db-1" in repo.items()) == (1, "set-changed", True)


def test_a_program_with_random_values_is_never_deployed(repo: PulumiRepo) -> None:
    repo.python('item("db", text=str(uuid.uuid4()))')
    repo.up()
    files = repo.items()

    done = repo.deploy(repo.preview().row["hash"])

    assert (done.code, done.row["outcome"], repo.items()) == (1, "moved", files)


def test_resource_created_inside_an_apply_deploys_only_without_the_plan(repo: PulumiRepo) -> None:
    repo.python('item("db").revision.apply(lambda _: item("unseen"))')

    held = repo.deploy(repo.preview().row["hash"])

    assert (held.row["outcome"], list(repo.items())) == ("failed", ["db-1"])
    assert "exactPlan" in held.row["reason"]["text"]

    repo.python('item("db", text="2").revision.apply(lambda _: item("unseen"))')
    repo.configure({"path": "app", "name": "dev", "tool": "pulumi", "options": {"exactPlan": False}})
    done = repo.put_out()

    assert (sorted(repo.items()), urn("unseen") in str(done.row["done"])) == (["db-1", "unseen-1"], True)
