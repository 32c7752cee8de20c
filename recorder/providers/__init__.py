"""The test providers that OpenTofu, Terraform and Pulumi are recorded with.

The recorder's own provider is ``shelf``, whose resources are JSON files in a directory. It is in
``source/`` for OpenTofu and Terraform, and in ``pulumi_source/`` for Pulumi. ``mirror`` and
``pulumi_home`` make the tools use it, and ``shelf`` edits its files to cause drift.
"""
