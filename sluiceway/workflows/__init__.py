"""Reads the GitHub Actions workflows that run Sluiceway, and checks them for ``sluiceway check``.

``checks`` is the entry point. ``files``, ``steps`` and ``conditions`` read a workflow. The rules
are in ``permissions``, ``triggers``, ``pitfalls``, ``variables`` and ``pipelines``.
``time_limits`` serves a running job.
"""

from sluiceway.workflows.checks import WorkflowReport, check_workflows
from sluiceway.workflows.pitfalls import Stacks

__all__ = ["Stacks", "WorkflowReport", "check_workflows"]
