"""Waits until the objects of a deploy are running, for both kubectl and Helm.

``wait`` has the polling loop. ``watch`` remembers what earlier polls saw, and ``readiness`` judges
one object by its status alone.
"""
