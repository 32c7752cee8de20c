"""The workflow step that a dashboard command runs in, with its event, result and time limit."""
