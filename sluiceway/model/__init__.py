"""The data that all tools and commands share: stacks, changes, rows and reasons.

Nothing in this package reads a file, looks at the clock or starts a process.
"""
