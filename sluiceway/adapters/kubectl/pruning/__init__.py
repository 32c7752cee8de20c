"""Pruning: deletes the objects that were removed from a stack's manifests.

The ``inventory`` lists what the stack has deployed. ``planning`` reads the ``candidates``, which
are listed but no longer in the manifests, and lets the ``rules`` decide which of them to delete.
``other_stacks``, ``releases`` and ``generated`` find reasons to keep one. ``deletion`` deletes.
"""
