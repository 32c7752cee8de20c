"""Records scenarios with the real tools.

``scheduler`` starts a ``job`` for each recording. ``takes`` repeats a scenario until two takes are
equal: ``playing`` runs one take, ``finishing`` turns it into a recording, and ``differences``
compares the results.
"""
