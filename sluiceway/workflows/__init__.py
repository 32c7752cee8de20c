"""What ``sluiceway check`` says about the GitHub Actions workflows that run Sluiceway. It reads files only."""

from sluiceway.workflows.checks import WorkflowReport, check_workflows
from sluiceway.workflows.pitfalls import Stacks

__all__ = ["Stacks", "WorkflowReport", "check_workflows"]
