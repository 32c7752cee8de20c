"""The deploy: checks, ``helm upgrade``, its result and the wait. Start at ``upgrade.py``."""
