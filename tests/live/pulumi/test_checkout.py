"""A run leaves the checkout as it was."""

import pytest

from tests.live.pulumi.repo import PulumiRepo, item
from tests.live.repo import SECRET

pytestmark = pytest.mark.live


def test_an_empty_stack_file_stays_empty_and_a_wrong_passphrase_does_not_stick(repo: PulumiRepo) -> None:
    repo.project(db=item(token={"fn::secret": SECRET}))
    repo.write("app/Pulumi.dev.yaml", "")
    files = {path: path.read_bytes() for path in repo.root.rglob("*.yaml")}

    wrong = repo.preview(PULUMI_CONFIG_PASSPHRASE="wrong")  # noqa: S106 - it is
    assert wrong.row["reason"]["detail"] == "passphrase"
    repo.put_out()

    assert (repo.drift().row["state"], repo.items()["db-1"]["token"]) == ("in-sync", SECRET)
    assert {path: path.read_bytes() for path in repo.root.rglob("*") if path.is_file()} == files
