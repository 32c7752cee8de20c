"""kubectl: a file or a directory of manifests, or a kustomization, is a stack.

A preview renders ``manifests`` into one file (``saved_set``), asks the ``cluster`` about it, and builds the row in
``preview``. ``pruning`` adds the deletes, ``ownership`` drift and conflicts, ``client_side`` what a dry run hides of
objects that were applied client-side, and ``stages`` an order for sets that bring their own Namespace or CRD.
``deploy`` applies the ``plan``. Every command line is in ``commands``, every known error in ``errors.yaml``.
"""

from sluiceway.adapters.kubectl.adapter import KubectlAdapter

adapter = KubectlAdapter()
"""What the entry point ``kubectl`` of the group ``sluiceway.adapters`` names."""
