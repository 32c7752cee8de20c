# Errors of Pulumi that Sluiceway explains. The first entry that matches any message is used.
#
# ../known_errors.py explains the format.
# A pattern is matched against each of these, so that a program's output is not mistaken for the engine's:
#
# stderr: ...     what the command wrote to stderr
# error: ...      a diagnostic of that severity
# resource: ...   one that is about a resource, which is {object}
# program: ...    what the program and the plugins wrote to their stderr
#
# {doing} is the command, {stack} the stack's name in Pulumi, {path} its directory.

phrases:
  object: [a resource]

errors:
  - id: not-logged-in
    pattern: "stderr: <anything>(?:PULUMI_ACCESS_TOKEN must be set for login|this command requires logging in)"
    detail: denied
    names: {login: missing} # A stack without an entry is skipped for this.
    what: Pulumi is not logged in to a backend
    next: Run `pulumi login`, or set PULUMI_ACCESS_TOKEN for Pulumi Cloud or PULUMI_BACKEND_URL for a backend of your own.

  - id: token-refused
    pattern: 'stderr: <anything>(?:Unauthorized: No credentials|invalid access token|SAML SSO authentication is required|\[40[13]\]|error: forbidden)'
    detail: denied
    what: Pulumi's backend does not accept the login, or does not let it use the stack {stack}
    next: Run `pulumi login` again, or renew PULUMI_ACCESS_TOKEN, and check its permissions.

  - id: stack-missing
    pattern: "stderr: <anything>no stack named '(?P<stack>[\\w./-]{1,300})' found"
    detail: stack-missing
    what: Pulumi's backend has no stack {stack}
    next: Create it with `pulumi stack init {stack}` in {path}, or remove its stack file. If it should exist, check the backend.

  - id: passphrase-wrong
    pattern: "stderr: <anything>incorrect passphrase|(?:resource|error): <anything>failed to encrypt: incorrect passphrase"
    detail: passphrase
    what: The passphrase does not decrypt the secrets of the stack {stack}
    next: Set the right PULUMI_CONFIG_PASSPHRASE, for the job or in the stack's envFile.

  - id: passphrase-missing
    pattern: "stderr: <anything>(?:passphrase must be set|unable to read PULUMI_CONFIG_PASSPHRASE_FILE)"
    detail: passphrase
    what: The stack {stack} needs a passphrase for its secrets
    next: Set PULUMI_CONFIG_PASSPHRASE, for the job or in the stack's envFile.

  - id: config-in-cloud
    pattern: "stderr: <anything>not supported for remote stack config"
    kind: preparation-failed
    what: Pulumi Cloud keeps the config of the stack {stack}, so `set` can't add to it
    next: Keep the config in the stack file, or set these values in the stack's ESC environment.

  - id: lock-held
    pattern: >-
      stderr: <anything>the stack is currently locked by [^\n]*\n[^\n]{0,2000}?: created by
      [^\n]{0,200}@(?P<host>[\w.-]{1,253}) \(pid (?P<pid>[0-9]{1,10})\) at (?P<time>[0-9T:+Z-]{1,30})
    detail: lock-held
    what: The stack {stack} is locked by another run, on {host} with pid {pid}, since {time}
    next: Wait for it. If that run is gone, unlock the stack with `pulumi cancel {stack}` in {path}.

  - id: update-in-progress
    pattern: "stderr: <anything>(?:the stack is currently locked by|Another update is currently in progress)"
    detail: lock-held
    what: The stack {stack} is locked by another run
    next: Wait for it. If that run is gone, unlock the stack with `pulumi cancel {stack}` in {path}.

  - id: backend-unreachable
    pattern: "stderr: <anything>(?:unable to open (?:state directory|bucket)|performing HTTP request|dial tcp)"
    detail: state-unreadable
    what: Pulumi can't reach its backend
    next: Check PULUMI_BACKEND_URL or the project's backend.url, and the credentials for it. See its error in the job log.

  - id: state-damaged
    pattern: "stderr: <anything>(?:snapshot integrity|failed to load checkpoint|could not deserialize deployment)"
    detail: state-unreadable
    what: Pulumi can't use the state of the stack {stack}
    next: See its error in the job log. `pulumi state repair` or a backup of the state may help.

  - id: version-not-allowed
    pattern: "(?:stderr|error|resource): <anything>Pulumi CLI version (?P<found>[\\w.+-]{1,60}) does not satisfy the version range"
    kind: tool-too-old
    what: The project does not allow Pulumi {found}
    next: Install a version that its requiredPulumiVersion allows.

  - id: plan-violated
    pattern: >-
      (?:stderr|error|resource): <anything>(?:violates plan|is not allowed by the plan|expected resource operations for|no plan for resource)
    commands: [up]
    detail: set-changed
    moved: true
    what: Pulumi stopped at {object}, where the program now differs from the approved preview
    next: >-
      Preview again. If it happens again, the program creates random values, or resources inside an `apply`: remove those,
      or set exactPlan: false in the stack's options.

  - id: protected
    pattern: >-
      (?:error|resource): <anything>(?:cannot be deleted\s+because it is protected|as it is currently marked for protection)
    detail: protected
    what: "{object} is protected, and would be deleted or replaced"
    next: Keep it as it is, or remove `protect` and deploy that first.

  - id: plugin-missing
    pattern: "\\w+: <anything>no (?:language|resource|analyzer) plugin '(?P<plugin>[\\w.-]{1,100})' found"
    detail: plugin-missing
    what: Pulumi lacks the plugin {plugin}
    next: Run `pulumi install` in {path}. The language hosts come with Pulumi, and belong beside it on PATH.

  - id: plugin-not-loaded
    pattern: >-
      \w+: <anything>(?:failed to load (?:language )?plugin|[Cc]ould not automatically download and install resource plugin)
    detail: plugin-missing
    what: Pulumi can't get or start a plugin
    next: Run `pulumi install` in {path}. The job log names the plugin.

  - id: packages-missing
    pattern: >-
      \w+: <anything>(?:Pulumi SDK has not been installed|(?:No module named|Cannot find (?:module|package)) '@?pulumi|The 'virtualenv' option in Pulumi\.yaml is set to|could not find node_modules)
    kind: preparation-failed
    detail: packages-missing
    what: The packages that the program needs are not installed
    next: Run `pulumi install` in {path}; in a workflow, before Sluiceway's step.

  - id: config-missing
    pattern: >-
      \w+: <anything>(?:is missing configuration values?|[Mm]issing required configuration variable) '(?P<key>[\w:./-]{1,200})'
    detail: variable-missing
    what: The stack {stack} has no value for the config key {key}
    next: Set it with `pulumi config set --stack {stack}` in {path}.

  - id: policy
    pattern: "(?:error|resource): policy (?P<policy>[\\w.-]{1,100}) is violated"
    detail: condition-failed
    what: The policy {policy} does not allow {object}
    next: See its error in the job log.

  - id: import-missing
    pattern: "resource: (?:Preview failed: )?resource '[^\\n]*' does not exist"
    detail: import-missing
    what: The object that {object} imports or reads does not exist
    next: Correct its id, or check the account and the region that the provider uses.

  - id: project-file
    pattern: "stderr: <anything>(?:could not (?:unmarshal|validate|load project)|failed to load Pulumi project|validating stack config)"
    detail: program-error
    what: Pulumi can't use the project file or the stack file in {path}
    next: See its error in the job log.

  - id: refresh-failed
    pattern: "resource: "
    commands: [refresh]
    what: The provider of {object} could not read it
    next: >-
      See its error in the job log. A drift check uses the provider's settings of the last deploy: if those have expired, set
      PULUMI_RUN_PROGRAM=true for the job.

  - id: provider-refused
    pattern: "resource: "
    what: "{doing} failed at {object}"
    next: See the provider's error in the job log.

  - id: program-error
    pattern: "(?:error|program): "
    detail: program-error
    what: The program in {path} failed
    next: See its error in the job log.
