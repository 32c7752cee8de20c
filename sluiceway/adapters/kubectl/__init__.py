"""kubectl: a file or a directory of manifests, or a kustomization, is a stack."""

from sluiceway.adapters.kubectl.adapter import KubectlAdapter

adapter = KubectlAdapter()
"""What the entry point ``kubectl`` of the group ``sluiceway.adapters`` names."""
