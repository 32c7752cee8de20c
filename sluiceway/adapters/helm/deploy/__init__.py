"""The deploy: the checks before ``helm upgrade``, the upgrade itself, and what came of it."""
