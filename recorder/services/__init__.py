"""Servers that a scenario needs besides a cluster: an OCI registry, a chart repository and S3.

``catalog`` lists them, ``starting`` runs them, ``proxy`` gives them fixed addresses, and ``charts``
publishes Helm charts to them.
"""
