"""The Kubernetes code that the kubectl and Helm adapters share.

``objects``, ``crd`` and ``secrets`` describe objects. ``goyaml`` and ``gojson`` read them as the Go
tools do. ``managed_fields`` and the ``field_*`` modules find out who owns a field.
``object_changes`` turns two versions of an object into the lines of a row. Nothing here starts a
command itself.
"""
