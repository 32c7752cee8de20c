"""Helm: a release made from a chart is a stack.

Start at ``adapter``. Its steps are ``preview``, ``drift``, ``deploy`` and ``tool_diff``; they run the ``commands``
through a ``client``, and share the other modules.
"""

from sluiceway.adapters.helm.adapter import HelmAdapter

adapter = HelmAdapter()
"""What the entry point ``helm`` of the group ``sluiceway.adapters`` names."""
