"""Reads, checks and builds the charts and values files in the repo. No cluster is needed."""
