"""The commands of ``sluiceway-recorder`` that work on scenarios and recordings."""
