"""The commands that work on the dashboard issue: scan, resolve, apply, settle and auto. They start in ``entry``."""
