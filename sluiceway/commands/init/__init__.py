"""``sluiceway init``: proposes stacks, and writes a first ``sluiceway.yaml`` and a workflow."""
