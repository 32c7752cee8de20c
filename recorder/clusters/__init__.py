"""The recorder's throwaway Kubernetes clusters.

``start`` opens a cluster: ``local`` runs a control plane as plain processes, and ``kind`` runs one
in Docker. Both use a ``process_group``, which cleans up even if the recorder is killed. ``admin``
empties a cluster between takes, and ``settle`` waits for its controllers. ``detached`` manages
clusters that outlive the command that created them.
"""
