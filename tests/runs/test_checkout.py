"""Which tracked files a stack owns, and which it shares."""

from sluiceway.model.stacks import Stack
from sluiceway.processes import ProcessRunner
from sluiceway.runs.checkout import Checkout
from tests.runs.test_covered_files import ENVIRONMENT, commit, git, write

MIGRATION = """resource "terraform_data" "migration" {
  provisioner "local-exec" { command = "cd ../.. && python3 -m tools.migrate" }
}
"""


def test_a_command_that_changes_to_a_parent_directory_does_not_own_it(tmp_path):
    write(tmp_path, "stacks/app/main.tf", MIGRATION)
    for name in ("stacks/app/README.md", "stacks/other/main.tf", "tools/migrate.py", "docs/guide.md"):
        write(tmp_path, name, "")
    git(tmp_path, "init", "--template=")
    commit(tmp_path)
    app, other = (Stack(path, path, "opentofu") for path in ("stacks/app", "stacks/other"))
    checkout = Checkout(tmp_path, [app, other], ["**/*.md"])
    with ProcessRunner(environment=ENVIRONMENT, relay=print, shown=print, limit=1) as runner:
        checkout.read(runner)

    assert checkout.list_own(app) == {"stacks/app/main.tf", "stacks/app/README.md", "tools/migrate.py"}
    assert checkout.shared == {"tools/migrate.py"}
