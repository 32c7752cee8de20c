"""``sluiceway apply``: deploys one deployment record.

``command`` runs the deploy and records its result. ``tracing`` first proves that a user ticked the
row, ``gate`` makes the last checks after the fresh preview, and ``display`` updates the dashboard.
"""
