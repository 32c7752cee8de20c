"""``sluiceway scan``: previews stacks and writes the dashboard issue."""
