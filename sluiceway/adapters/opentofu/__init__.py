"""OpenTofu and Terraform: a root module in one workspace is a stack."""

from sluiceway.adapters.opentofu.adapter import OpenTofuAdapter

opentofu = OpenTofuAdapter("opentofu")
"""What the entry point ``opentofu`` of the group ``sluiceway.adapters`` names."""

terraform = OpenTofuAdapter("terraform")
"""What the entry point ``terraform`` names."""
