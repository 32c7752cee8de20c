"""Preview kubectl, Helm, OpenTofu and Terraform stacks, find drift, and deploy exactly what was approved."""

__version__ = "0.1.0"
