"""Where the modules are kept that ``init`` fetched."""

from dataclasses import replace

import pytest

from sluiceway.adapters.opentofu.commands import Commands
from tests.adapters.opentofu.test_runs import NET, tofu  # noqa: F401 - a fixture

# ruff: noqa: F811


@pytest.mark.parametrize(
    ("call", "is_shared"),
    [
        ('source = "acme/net/aws"\nversion = "1.0.0"', True),
        ('source = "acme/net/aws"\nversion = local.versions[terraform.workspace]', False),
        ('source = "git::https://example.test/net?ref=${local.ref}"', False),
    ],
)
def test_workspaces_share_fetched_modules_unless_the_code_computes_a_source(tofu, call, is_shared):
    (tofu.world.root / "net/main.tf").write_text(f'module "net" {{\n{call}\n}}')
    stacks = [NET, replace(NET, id="net:dev", options={**NET.options, "workspace": "dev"})]
    job, directories = tofu.job(*stacks), set()
    job.ensure_prepared(stacks)

    for stack in stacks:
        with job.host.open_private_directory() as private, job.open_workplace(stack, 1, private) as place:
            directories.add(Commands(place).fetched_modules_path.as_posix())

    assert (directories == {".terraform/modules"}) if is_shared else len(directories) == 2
