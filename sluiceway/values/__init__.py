"""Decides what ``--values`` shows, for all tools and formats. It does no I/O.

``rows.add_value_lines`` is the entry point, and works in two passes:

1. ``marking`` turns the sides of all changes into ``nodes``. It hides what is marked or looks like
   a secret (``names``, ``guesses``), parses embedded ``documents``, and collects those secrets.
2. ``comparing`` finds what differs (``pairing``, ``text_diff``), and ``writing`` formats it. Every
   string passes through ``redaction``, which hides the known and the collected secrets.

Text is always redacted before it is cut, because a part of a secret can't be recognised.
"""
