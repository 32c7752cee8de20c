"""Reads the files of a stack, and joins them into the *set*: the YAML stream that kubectl gets.

Start with ``rendering``. It uses ``paths`` to find the files, ``documents`` to split them, and
``parsing`` to find their objects.
"""
