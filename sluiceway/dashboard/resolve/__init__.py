"""``sluiceway resolve``: turns ticks into deployment records."""
