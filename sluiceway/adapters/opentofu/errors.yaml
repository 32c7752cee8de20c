# Errors of OpenTofu and Terraform that Sluiceway explains. The first entry that fits the tool's first error counts.
#
# pattern   matched at the start of the error's summary, a line break, and its detail. Only its named groups are shown.
# commands  the commands that it holds for; all, if left out
# anywhere  it counts also where it is not the first error
# kind      of the reason: tool-error, if left out. Whatever fails `init` is preparation-failed.
# detail    of the reason
# moved     a deploy ends as moved: nothing was applied
# what      what happened, and next: what to do. {tool} is the program, {object} the error's address,
#           {at} " at <address>, <file>:<line>" as far as that is known.

- id: state-not-saved
  pattern: Failed to (?:save|persist) state
  anywhere: true
  commands: [apply]
  what: "{tool} changed objects and could not save the state"
  next: >-
    Keep errored.tfstate from the stack's directory before this machine is gone, and upload it with
    `{tool} state push errored.tfstate`. Don't deploy again before that.

- id: lock-not-released
  pattern: Error releasing the state lock
  anywhere: true
  detail: state-locked
  what: "{tool} could not give back the lock on the state"
  next: Free it with `{tool} force-unlock ID`. The next preview names the ID in the job log.

- id: wrong-key # OpenTofu calls this a problem with the lock
  pattern: .*?decryption failed
  detail: state-unreadable
  what: The state can't be decrypted
  next: Check the encryption key.

- id: state-locked
  pattern: Error acquiring the state lock\n.*?Lock Info:\s+ID:\s+\S
  detail: state-locked
  what: The state is locked by another run
  next: Wait for that run. If it died, free the lock with `{tool} force-unlock ID`; the job log has the ID and its holder.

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

- id: not-initialised
  pattern: Required plugins are not installed|Inconsistent dependency lock file|Backend initialization required
  kind: preparation-failed
  detail: not-initialised
  what: What `{tool} init` set up does not fit the code
  next: >-
    The lock file or the backend changed during the run, or the lock file does not fit this platform. Run it again; if
    that does not help, run `{tool} providers lock -platform=linux_amd64` and commit the lock file.

- id: condition-failed
  pattern: (?:Resource (?:pre|post)condition|Module output value precondition) failed
  detail: condition-failed
  what: A condition of the code fails{at}
  next: Its message is in the job log.

- id: import-missing
  pattern: Cannot import non-existent remote object
  detail: import-missing
  what: An object that the code imports does not exist
  next: Check the id in the import block.

- id: protected
  pattern: (?:Resource i|I)nstance cannot be destroyed\n(?:Resource (?:instance )?(?P<object>[^\n]{1,500}?) has (?:lifecycle\.)?prevent_destroy)?
  detail: protected
  what: The plan would destroy {object}, which prevent_destroy holds
  next: Take prevent_destroy out first, or keep the object.

- id: changed-while-applying
  pattern: Provider produced inconsistent final plan|Error in function call
  commands: [apply]
  detail: changed-while-applying
  what: A file or a value that the code reads changed since the plan{at}
  next: Preview again. Some objects may be out already.

- id: other-workspace
  pattern: The plan file describes changes to .{0,300}workspace
  kind: internal-error
  what: The plan was to be applied in another workspace than it was made in, so nothing was applied
  next: Please report it, with the command and the version.
