"""Handles objects that were applied client-side before the stack first applies them server-side.

``removals`` finds the fields that such an object loses although no dry run shows it. It uses
``migration`` to predict the result, and ``probes`` to learn defaults. ``replacements`` covers the
objects that a server-side dry run refuses altogether.
"""
