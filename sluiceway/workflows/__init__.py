"""What ``sluiceway check`` says about the GitHub Actions workflows that run Sluiceway. It reads files only."""

from sluiceway.workflows.checks import WorkflowReport, check_workflows

__all__ = ["WorkflowReport", "check_workflows"]
