"""Reads the JSON of a saved plan."""
