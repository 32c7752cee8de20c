"""The kubectl adapter. A stack is a manifest file, a directory of manifests, or a kustomization.

- ``manifests`` renders a stack into one YAML stream, the *set*, and ``saved_set`` writes it.
- ``preview`` builds the row and the ``plan``, and ``deploy`` applies that plan.
- ``pruning`` decides what is deleted, and ``ownership`` finds drift and conflicts.
- ``destroy`` retires a stack, and ``replaced_jobs`` serves the option ``replace``.
- ``client_side`` predicts what a dry run hides about objects that were applied client-side.
- ``stages`` orders a set that brings its own Namespace or CRD.
- ``cluster`` runs the ``commands`` and parses their output. ``errors`` and ``refusals`` explain
  why one failed.
- ``tool_diff`` serves ``sluiceway diff``, and ``proposals`` serves ``sluiceway init``.
"""

from sluiceway.adapters.kubectl.adapter import KubectlAdapter

adapter = KubectlAdapter()
"""The target of the entry point ``kubectl`` in the group ``sluiceway.adapters``."""
