"""Hooks: what they do in a deploy (``effects.py``), and who owns the objects that they replace."""
