"""The adapter for OpenTofu and Terraform. A stack is a root module in one workspace.

``adapter`` is the entry point, and calls ``preview``, ``drift``, ``deploy`` and ``outputs``:

- ``init/``: checks a stack, decrypts its files, and runs ``tofu init`` in a private data directory
- ``planner``: runs the plans
- ``row``, ``effects``, ``destroy_flags`` and ``facts``: turn one of them into a row
- ``commands``: builds the command lines
- ``output/``, ``diagnostics`` and ``errors``: parse what a command prints, and explain failures
- ``plan/`` and ``drift_detection``: read the JSON of a saved plan
- ``seal/``: decides what an approval covers
- ``job_log/``: decides how much of the tool's output is logged
- ``code/``: reads the ``.tf`` files without running the tool
- ``terragrunt/`` and ``wrapping``: the adapter for Terragrunt, a layer on top of all that
"""

from sluiceway.adapters.opentofu.adapter import OpenTofuAdapter

# The targets of the two entry points in the group `sluiceway.adapters`.
opentofu = OpenTofuAdapter("opentofu")
terraform = OpenTofuAdapter("terraform")
