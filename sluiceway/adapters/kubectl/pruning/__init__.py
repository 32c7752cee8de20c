"""Pruning: the inventory of a stack's objects, and deleting those that left the manifests."""
