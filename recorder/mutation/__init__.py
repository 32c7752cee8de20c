"""Mutation testing of the replays: plants one-line bugs and reports those that no snapshot shows.

``survey`` is the entry point. ``sources`` finds the files, and ``usage`` the code that only
``init`` and ``check`` use. ``reach`` measures which recorded steps run each line. ``bugs`` lists
the possible changes, and ``trials`` replays each one in a confined child process.
"""
