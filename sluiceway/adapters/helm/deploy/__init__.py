"""The steps around ``helm upgrade``: last looks, whether it may be undone, and what came of it."""
