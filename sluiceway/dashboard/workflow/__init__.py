"""The workflow step in which a dashboard command runs."""
