"""Runs ``tofu init``, and manages what it installs: providers, modules and the lock file."""
