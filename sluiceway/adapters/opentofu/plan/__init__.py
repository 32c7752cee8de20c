"""Reads a saved plan: its changes and secrets, and what it leaves unstated.

In this package, ``plan`` is the JSON that ``show -json`` prints, and an ``entry`` is an item of its
lists ``resource_changes`` and ``resource_drift``. The ``change`` of an entry has the object's
values ``before`` and ``after``. Parallel trees of booleans, called marks here, flag the values that
are unknown (``after_unknown``) or sensitive (``before_sensitive``, ``after_sensitive``).
"""
