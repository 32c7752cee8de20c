"""The adapter for Pulumi. Each stack of a Pulumi project is one Sluiceway stack.

``preview``, ``drift``, ``destroy``, ``deploy`` and ``tool_diff`` are the steps, and ``commands`` has
their command lines. A preview's output is parsed in ``output/`` and becomes a row in ``changes``.
``seal/`` works out what an approval covers, and ``project/`` reads the files in the repo.
"""

from sluiceway.adapters.pulumi.adapter import PulumiAdapter

adapter = PulumiAdapter()
