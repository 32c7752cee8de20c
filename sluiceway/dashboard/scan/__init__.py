"""``sluiceway scan``: previews stacks and writes their rows to the dashboard.

``command`` runs the scan, ``scope`` chooses its stacks, and ``publish`` writes the issue.
``sharding`` spreads a scan over several jobs, which pass their rows on in a ``shard_file``.
"""
