"""The adapter for Terragrunt. A stack is one unit.

Terragrunt copies the unit's module to a private directory and generates its files. From there on,
the OpenTofu adapter treats that copy as a root module.

- ``files``, ``checks`` and ``proposals``: what a unit's files plainly say, without a tool
- ``commands``, ``capture`` and ``rendered``: start Terragrunt, and read its answers
- ``dependencies`` and ``mocks``: read other units' outputs, and keep mock values out
- ``secret_inputs`` and ``stderr``: keep secrets out of rows and logs
- ``preparation`` and ``unit``: make the copy, and run commands in it
- ``states``: check where the state is
- ``hooks``, ``origins`` and ``approval``: the effects of a deploy, and the values to seal
- ``working_copy`` and ``file_use``: the files that an approval covers
- ``steps``: preview and deploy
"""

from sluiceway.adapters.opentofu.terragrunt.adapter import TerragruntAdapter

# The target of the entry point in the group `sluiceway.adapters`.
adapter = TerragruntAdapter()
