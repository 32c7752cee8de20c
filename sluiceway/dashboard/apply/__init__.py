"""``sluiceway apply``: deploys one deployment record."""
