"""Waiting until what was applied runs, for every tool that deploys to a cluster."""
