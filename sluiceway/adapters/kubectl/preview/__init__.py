"""The preview, which finds out what a deploy would change now.

``preview`` lists the steps. ``dry_run`` gets a diff for every object, using ``reading`` for the
usual case and ``clashes`` for objects that the cluster refuses. ``changes`` and ``notes`` fill the
row, and ``cross_check`` makes sure that kubectl and Sluiceway see the same objects in the set.
"""
