"""Reads the JSON messages that ``plan`` and ``apply`` print while they run."""
