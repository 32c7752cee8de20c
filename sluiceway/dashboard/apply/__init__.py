"""``sluiceway apply``: deploys one deployment record.

``command`` runs the deploy and records its result. ``tracing`` first proves that a user ticked the
row or that a push marked it, and ``gate`` makes the last checks after the fresh preview.
``display`` and ``dependents`` update the dashboard.
"""
