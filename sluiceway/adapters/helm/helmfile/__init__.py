"""Turns the releases of a helmfile into proposals for ``sluiceway init``. helmfile is not run.

``proposals`` is the entry point. ``files`` finds and reads the helmfiles, ``releases`` converts a
release's options, and ``values`` its values.
"""
