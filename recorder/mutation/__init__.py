"""Mutation testing of the replays: plants one-line bugs in memory, and tells which of them no snapshot shows.

``sources`` finds the files, and ``usage`` what only ``init`` and ``check`` use. ``reach`` measures which recorded steps
run each line. ``bugs`` lists the possible changes, and ``trials`` replays each in a child process (``children``).
"""
