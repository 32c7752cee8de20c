"""Deployment records, and the rules for who may deploy."""
