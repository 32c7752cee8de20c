# The errors of OpenTofu and Terraform that Sluiceway explains. Only a command's first error is
# matched, except by entries with `noted`.
#
# ../known_errors.py explains the format.
# A pattern is matched against the error's summary, a line break, and its detail.
# {tool} is the program, and {object} is the error's address.
# {at} is " at <address>, <file>:<line>", without the parts that are unknown.

phrases:
  object: [an object]

errors:
  - id: state-not-saved
    pattern: Failed to (?:save|persist) state
    noted: true
    commands: [apply]
    what: "{tool} changed objects but could not save the state"
    next: >-
      Save errored.tfstate from the stack's directory before this machine is gone, and upload it with
      `{tool} state push errored.tfstate`. Don't deploy again before that.

  - id: lock-not-released
    pattern: Error releasing the state lock
    noted: true
    detail: state-locked
    what: "{tool} could not release the lock on the state"
    next: Release it with `{tool} force-unlock ID`. The next deploy prints the ID in the job log.

  # OpenTofu reports this as a locking error, so it has to come before state-locked.
  - id: wrong-key
    pattern: <anything>decryption failed
    detail: state-unreadable
    what: The state can't be decrypted
    next: Check the encryption key.

  - id: state-encrypted
    pattern: <anything>This state file is encrypted
    detail: state-unreadable
    what: The state is encrypted, but the code configures no key for it
    next: Add the encryption block, or set TF_ENCRYPTION.

  - id: state-newer
    pattern: <anything>The state file uses format version
    detail: state-unreadable
    what: The state is in a format that this {tool} does not know
    next: Use the tool and the version that wrote it.

  - id: state-not-json
    pattern: <anything>The state file could not be parsed as JSON
    detail: state-unreadable
    what: The state is not JSON
    next: Nothing was written to it. Restore it from a backup, or from the backend's history.

  - id: no-state
    pattern: <anything>Unsupported state file format
    detail: state-unreadable
    what: The backend's content is not a state that {tool} can read
    next: If OpenTofu encrypted it, use that tool and its key. Otherwise restore it from a backup, or from the backend's history.

  - id: state-locked
    pattern: Error acquiring the state lock\n<anything>(?:Lock Info:|resource temporarily unavailable)
    detail: state-locked
    what: The state is locked by another run
    next: Wait for that run. If it died, release the lock with `{tool} force-unlock ID`. The job log shows the ID and the lock's owner.

  - id: no-credentials
    pattern: No valid credential sources found
    detail: denied
    what: "{tool} found no credentials for AWS"
    next: Give the job credentials, for example AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY or a role that it assumes first.

  - id: credentials-refused
    pattern: '[^\n]*?validating provider credentials: [^\n]{0,200}?StatusCode: 40[13]\b'
    detail: denied
    what: AWS does not accept the job's credentials
    next: They are wrong or have expired. Renew them, and run it again.

  - id: lock-denied
    pattern: 'Error acquiring the state lock\n<anything>(?:StatusCode: 403\b|AccessDenied)'
    detail: denied
    what: The job's credentials are not allowed to lock the state, so nothing was applied
    next: A deploy needs to write the state and its lock. Use a role with those permissions. A preview only needs to read.

  - id: state-denied
    pattern: '(?:Error (?:refreshing|loading)(?: the)? state|Failed to (?:get existing workspaces|load state))<anything>StatusCode: 403\b'
    detail: denied
    what: The job's credentials are not allowed to read the state
    next: Allow them to list the backend's bucket and to read the state's object. The job log names the refused call.

  - id: denied
    pattern: '<anything>(?:StatusCode: 403\b|api error (?:AccessDenied|UnauthorizedOperation)|, AccessDeniedException:)'
    detail: denied
    what: The job's credentials lack a permission{at}
    next: The job log names the refused call. Allow it, or use another role.

  - id: stale
    pattern: Saved plan is stale|Saved plan does not match the given state
    moved: true
    what: The state changed after the plan was made, so nothing was applied
    next: Preview again, and approve what it shows.

  - id: variable-changed
    pattern: Mismatch between input and plan variable value|Can't change variable when applying a saved plan
    moved: true
    what: A variable changed after the plan was made, so nothing was applied
    next: Preview again, and approve what it shows.

  - id: variable-missing
    pattern: >-
      (?:No value for required variable\n[^"]*"|Failed to request input from user for variable var\.)(?P<variable>[\w-]{1,200})
    detail: variable-missing
    what: The variable {variable} has no value
    next: Put it into a file of varFiles, or set TF_VAR_{variable}.

  - id: variable-invalid
    pattern: Invalid value for (?:input )?variable
    what: A variable's value{at} does not fit its type or its validation
    next: Correct the value. See the job log for details.

  - id: checksum
    pattern: <anything>match any of the checksums (?:previously )?recorded
    kind: preparation-failed
    detail: not-initialised
    what: A provider does not match the checksums in the lock file
    next: >-
      If the lock file was made on another platform, run `{tool} providers lock -platform=linux_amd64` and commit it.
      Otherwise find out who changed the provider's package.

  - id: lock-file-behind
    pattern: <anything>locked provider (?P<provider>[\w.:/-]{1,200}) \S+ does not match configured version
    kind: preparation-failed
    detail: not-initialised
    what: The lock file has a version of {provider} that the code does not allow
    next: Run `{tool} init -upgrade`, and commit the lock file.

  - id: provider-missing
    pattern: Failed to (?:query available|resolve) provider packages\n<anything>provider (?P<provider>[\w.:/-]{1,200}):\s
    kind: preparation-failed
    detail: not-initialised
    what: The provider {provider} can't be found
    next: Check its source and version in required_providers, and that this machine can reach its registry or mirror.

  - id: module-missing
    pattern: Unreadable module directory
    kind: preparation-failed
    what: The directory of a module that the code calls does not exist
    next: Correct its source, or check out the submodule that contains it. The job log names the module.

  - id: backend-changed
    pattern: Backend configuration changed
    kind: preparation-failed
    detail: not-initialised
    what: The stack's .terraform directory was set up for another backend
    next: Remove that directory. If the state has to move to the new backend, run `{tool} init -migrate-state` instead.

  - id: state-to-move
    pattern: <anything>(?:asking for state migration action|Can't ask approval for state migration)
    kind: preparation-failed
    detail: not-initialised
    what: The stack's directory contains a local state, but the code configures a backend
    next: >-
      Nothing was moved. If that state is the real one, move it with `{tool} init -migrate-state`. If it is left over,
      remove terraform.tfstate and terraform.tfstate.d from the directory.

  - id: backend-not-initialised
    pattern: Backend initialization required
    kind: preparation-failed
    detail: not-initialised
    what: The backend is not the one that `{tool} init` set up
    next: It changed during the run, or TF_CLI_ARGS_init turns it off. Remove -backend=false, and run it again.

  - id: not-initialised
    pattern: Required plugins are not installed|Inconsistent dependency lock file
    kind: preparation-failed
    detail: not-initialised
    what: The providers that `{tool} init` installed do not fit the code
    next: >-
      The lock file changed during the run, or does not fit this platform. Try again; if that does not help,
      run `{tool} providers lock -platform=linux_amd64` and commit the lock file.

  - id: condition-failed
    pattern: (?:Resource (?:pre|post)condition|Module output value precondition) failed
    detail: condition-failed
    what: A condition in the code fails{at}
    next: Its message is in the job log.

  - id: import-missing
    pattern: Cannot import non-existent remote object
    detail: import-missing
    what: An object that the code imports does not exist
    next: Check the id in the import block.

  - id: remote-state-missing
    pattern: Unable to find remote state
    detail: needs-earlier-object
    what: The state that {object} reads does not exist
    next: Deploy the stack that writes it, and add that stack to dependsOn.

  - id: protected
    pattern: (?:Resource i|I)nstance cannot be destroyed\n(?:Resource (?:instance )?(?P<object>[^\n]{1,500}?) has (?:lifecycle\.)?prevent_destroy)?
    detail: protected
    what: The plan would destroy {object}, which is protected by prevent_destroy
    next: Remove prevent_destroy first, or keep the object.

  - id: changed-while-applying
    pattern: Provider produced inconsistent final plan|Error in function call
    commands: [apply]
    detail: changed-while-applying
    what: A file or a value that the code reads{at} changed since the plan
    next: Preview again. Some objects may already be deployed.

  - id: other-workspace
    pattern: The plan file describes changes to (?s:.){0,300}workspace
    kind: internal-error
    what: The plan was made for a different workspace, so nothing was applied
    next: Please report it, with the command and the version.
