"""Hooks: what a deploy runs, and who owns the objects that they replace."""
