"""Reads ``sluiceway.yaml`` and reports all its problems before anything runs.

``discovery.discover`` is the entry point. It takes these steps:

1. ``reading`` turns the file into a ``Config``: ``file`` decodes it, ``document`` parses the YAML,
   ``expansion`` resolves targets and path globs, ``keys`` validates each key, and ``conflicts``
   checks the entries against each other.
2. ``file_checks`` checks the files that the entries name.
3. ``search`` and ``found_stacks`` add the stacks that need no entry, such as Pulumi's.
"""

from sluiceway.config.model import Config

__all__ = ["Config"]
