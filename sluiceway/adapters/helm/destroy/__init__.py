"""Destroying a release: what helm would delete (``plan.py``), the row, and the uninstall."""
