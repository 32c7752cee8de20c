"""The providers that OpenTofu and Terraform are recorded with. ``source/`` is the recorder's own, ``shelf``."""
