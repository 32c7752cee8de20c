"""The providers that OpenTofu, Terraform and Pulumi are recorded with.

The recorder's own is ``shelf``: ``source/`` for the first two, ``pulumi_source/`` for Pulumi.
"""
