"""Reads ``sluiceway.yaml``, and reports all its problems before anything runs."""

from sluiceway.config.model import Config

__all__ = ["Config"]
