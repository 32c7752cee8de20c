"""Finds, reads and writes the dashboard issue."""
