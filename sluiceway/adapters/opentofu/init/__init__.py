"""What ``init`` installs and writes: providers, modules and the lock file."""
