"""``destroy: true``: deletes the objects of a stack's inventory, and then the inventory.

``preview`` judges the objects by the rules of ``pruning``, and ``deploy`` deletes them. The stack's
manifests are not read, so they may be gone already.
"""
