"""Reads the live objects (``lookup.py``), and predicts a deploy's effect (``forecast.py``)."""
