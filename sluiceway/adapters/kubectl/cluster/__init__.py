"""Runs kubectl against the cluster for one stack, and parses what it prints."""
