"""Preview kubectl, Helm, OpenTofu, Terraform and Pulumi stacks, find drift, and deploy what was approved."""

__version__ = "0.1.0"
