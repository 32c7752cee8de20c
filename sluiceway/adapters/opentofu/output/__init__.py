"""Parses what the tools print while they run: JSON messages, errors and warnings."""
