"""Pulumi: a stack of a project is a stack."""

from sluiceway.adapters.pulumi.adapter import PulumiAdapter

adapter = PulumiAdapter()
"""What the entry point ``pulumi`` of the group ``sluiceway.adapters`` names."""
