"""Who holds the fields of a stack's objects: takeovers, drift and conflicts."""
