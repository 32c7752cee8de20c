"""Preview, check for drift and deploy kubectl, Helm, OpenTofu, Terraform and Pulumi stacks."""

__version__ = "0.1.0"
