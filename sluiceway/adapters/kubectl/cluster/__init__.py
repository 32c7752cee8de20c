"""Runs kubectl against the cluster for one stack, and parses what it prints.

Every step runs kubectl through ``client``. A preview combines a diff (``diffing``, parsed by
``diff_output`` and ``diff_sides``) with the ``live_objects`` into ``readings``. ``shared_reads``
saves reads in a scan, and ``listings`` reads whole kinds. ``patching`` and ``deleting`` write.
"""
