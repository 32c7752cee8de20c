"""Where Pulumi's saved plan is stricter than the approval, or knows more than the events."""

import pytest

from tests.live.pulumi.repo import PulumiRepo, item, shown, urn
from tests.live.repo import SECRET

pytestmark = pytest.mark.live


def test_an_exported_resource_and_a_needless_replacement_do_not_fail_a_deploy(repo: PulumiRepo) -> None:
    def program(text: str, secret: str) -> None:
        repo.python(
            f'db = item("db", text="{text}")',
            'item("app", shelf=db.revision.apply(lambda _: "north"))',
            f'pulumi.export("db", db); pulumi.export("token", pulumi.Output.secret("{secret}"))',
        )

    program("1", "first")
    repo.up()
    program("2", "first")

    done = repo.put_out()

    assert (shown(done)["app"], done.row["done"]) == (("replace", "shelf"), {"applied": [urn("db")], "deleted": []})
    assert (sorted(repo.items()), repo.state()["app-dev"]["outputs"]["db"]["text"]) == (["app-1", "db-1"], "2")

    program("2", "second")
    assert shown(repo.preview()) == {"app-dev": ("update", "outputs.token")}


def test_a_dependant_that_goes_with_a_replacement_is_a_delete_of_the_row(repo: PulumiRepo) -> None:
    repo.python('db = item("db", slot="a"); item("app", shelf=db.id); item("dropped", shelf=db.id)')
    repo.up()
    repo.python('db = item("db", slot="b"); item("app", shelf=db.id)')

    done = repo.put_out()

    assert shown(done) == {"db": ("replace", "slot"), "app": ("replace", "shelf"), "dropped": ("delete",)}
    assert done.row["done"] == {"applied": [urn("app"), urn("db")], "deleted": [urn("dropped")]}
    assert (sorted(repo.items()), sorted(repo.state())) == (["app-1", "db-1"], ["app", "app-dev", "db"])


def test_a_secret_trigger_is_deployed_although_it_crashes_the_json_document(repo: PulumiRepo) -> None:
    repo.project(db=item())
    repo.up()
    repo.project(db=item({"replacementTrigger": {"fn::secret": SECRET}}))

    done = repo.put_out()

    assert (shown(done), "panic" in done.err) == ({"app-dev": ("update", "replacementTrigger")}, False)
    after = repo.preview().row
    assert (after["state"], "replacementTrigger is secret" in str(after["notes"])) == ("in-sync", True)


def test_a_new_setting_of_a_default_provider_is_pending_until_the_state_has_it(repo: PulumiRepo) -> None:
    repo.project(db=item())
    repo.up()
    repo.pulumi("config", "set", "--stack=dev", "shelf:role", "admin")

    assert (shown(repo.put_out()), repo.preview().row["state"]) == ({"default": ("update", "role")}, "in-sync")
