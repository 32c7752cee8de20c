"""Parses both output formats of helm's diff plugin, and finds the drift in them."""
