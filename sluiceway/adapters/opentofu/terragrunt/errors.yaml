# Terragrunt's own errors. The format is described in sluiceway/adapters/known_errors.py.
errors:
  - id: hook-failed
    pattern: '<anything>^Hook "(?P<hook>[\w .:/-]{1,80})" (?:\(command: |failed to execute)'
    what: "Terragrunt's hook {hook} failed"
    next: See its output in the job log. Correct the hook, or what it checks.

  - id: include-missing
    kind: preparation-failed
    pattern: '<anything>(?:Could not find a |Include configuration not found: (?:\S*/)?)(?P<file>[\w./-]{1,200}) '
    what: Terragrunt can't find {file}
    next: Correct the path in the unit's files, or add the file.

  - id: dependency-cycle
    kind: preparation-failed
    pattern: '<anything>Found a dependency cycle'
    what: The unit's dependencies form a cycle
    next: Remove one of the dependencies that the job log names.

  - id: dependency-unknown
    kind: preparation-failed
    pattern: '<anything>Sluiceway has not read the outputs of this unit'
    what: Terragrunt asks for the outputs of a unit that is not among this unit's known dependencies
    next: >-
      Put its dependency block into the unit or into an included file,
      and give both units the same environment variables.

  - id: variable-unset
    kind: preparation-failed
    detail: variable-missing
    pattern: '<anything>Required environment variable (?P<variable>\w{1,100}) - not found'
    what: The unit reads the environment variable {variable}, which is not set
    next: Set it in this job, or in the stack's envFile.

  - id: version-constraint
    kind: preparation-failed
    pattern: '<anything>is not compatible with the version (?:Terragrunt requires|constraint requiring)'
    what: An installed tool does not meet the unit's version constraint
    next: Install the version that the job log names.

  - id: source-unavailable
    kind: preparation-failed
    pattern: '<anything>(?:downloading source url |Working dir \S+ from source |Did not find any Terraform files)'
    what: Terragrunt can't get the unit's module
    next: Check the source in its terraform block, and that this job may read it. The job log has the error.
