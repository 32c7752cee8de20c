# The errors of kubectl that Sluiceway explains. ../known_errors.py explains the format.
# This file extends ../kubernetes/errors/cluster.yaml.

parts:
  # The start of an error about a value that does not fit the object's schema.
  refused:
    - '<server>failed to (?:create typed patch|convert new) object \((?:<name>)?/(?P<object><name>); [^,\n]{1,200}, '
    - 'Kind=(?P<kind><name>)\)'
  modified: '<denies>Operation cannot be fulfilled on <name>'
  invalid:
    - '<refuses>(?P<kind>[A-Za-z][A-Za-z0-9-]{0,62})(?:\.[a-z0-9.-]{1,253})? '
    - '"(?:(?P<object><name>)|<odd name>)" is invalid'
  refuses: '(?:The |<server>)'
  denies: '(?:<server>|error: |The request is invalid: |<sentence>)?'
  # A webhook can put any text into the reason of its status, which appears in the parentheses.
  sentence: 'Error from server \((?s:.){1,9000}?\): (?:error when [a-z]+ <quoted>: )?(?=admission webhook ")'
  unmapped:
    - '(?:error: )?(?:unable to recognize <quoted>: |'
    - 'resource mapping not found for name: <quoted> namespace: <quoted> from <quoted>: )'
  unusable: 'error: '
  unanswered:
    - '(?:Unable to connect to the server: |(?:error: )?(?:unable to recognize <quoted>: |<validating>)?Get <quoted>: )'
  server: 'Error from server(?: \([A-Za-z]{1,40}\))?: (?:error when [a-z ]{1,40} "[^"\n]{1,400}": )?'
  validating: 'error validating <quoted>: error validating data: failed to download openapi: '
  end: '(?=$|\]$|, )'
  # Before an error in a base, kustomize lists the chain of bases that led to it.
  kustomize: 'error: (?:accumulating [^\n`]{0,2000}?)?'
  named file:
    - '<kustomize>(?:accumulating resources from ''|loading KV pairs: [a-z ]{1,40}: \[|'
    - 'trouble configuring builtin [A-Za-z]{1,60} with config: `[^`]{0,4000}`: [a-z ]{1,80}path\()'
    - '(?P<file>[A-Za-z0-9_./-]{1,300})[''\])]: '
  resource id: '(?P<kind>[A-Za-z0-9]{1,100})\.[^/\n]{1,200}/(?P<object><name>)\.(?:\[noNs\]|[a-z0-9-]{1,63})'

errors:
  # The managers and fields are read from the rest of the error by `conflicts.py`.
  - id: conflict
    pattern: '<denies>Apply failed with \d+ conflicts?: (?=conflicts? with ")'
    detail: conflict
    what: another field manager ({managers}) owns {fields}that the manifests set
    next: "Preview again: the row names the current owners."

  # kubectl caches the cluster's API versions for hours, so it may request one that is gone.
  - id: version-not-served
    pattern:
      - '<server>the server could not find the requested resource '
      - '\((?:get|patch) (?P<resource><name>) (?P<object><name>)\)'
    detail: kind-unknown
    what: the cluster no longer serves the version in which {object} ({resource}) is written
    next: >-
      Correct its apiVersion, or put its CustomResourceDefinition into a stack of its own that is deployed before, and
      name it in dependsOn.

  - id: inventory-modified
    pattern: '<modified> "(?P<inventory>sluiceway-[0-9a-f]{16})": the object has been modified'
    what: "the stack's inventory {inventory} was written in between: another deploy of the stack ran"
    next: Preview again.

  - id: object-modified
    pattern: '<modified> "(?P<object><name>)": the object has been modified'
    what: "{object} was written by someone else in between"
    next: Preview again.

  - include: refusals

  # --- kubectl kustomize

  - id: remote-base
    pattern: 'error: accumulating [^\n`]{0,2000}?(?:failed to run ''[^''\n]{0,200}git |: Get \"https?:)'
    what: a remote base of the kustomization can't be fetched
    next: Check its address, and the network and the permissions of the job.

  - id: file-missing
    pattern: '<named file>evalsymlink failure on '
    what: a kustomization names {file}, which is not there
    next: Correct the name, or add the file.

  - id: file-outside
    pattern: '<named file>security; file '
    what: a kustomization names {file}, a file outside of its directory
    next: Move the file there, or give its own directory a kustomization and name that in resources.

  - id: directory-without-kustomization
    pattern:
      - '<kustomize>accumulating resources from ''(?P<file>[A-Za-z0-9_./-]{1,300})'': '
      - '''[^''\n]{1,1000}'' must resolve to a file'': couldn''t make target for path ''[^''\n]{1,1000}'': '
      - 'unable to find one of '
    what: a kustomization names {file}, a directory that has none
    next: Give it a kustomization.yaml, or name its files one by one.

  # The file name is not captured. If it contains `=`, it may be a misplaced secret literal.
  - id: generator-file-missing
    pattern: '<kustomize>loading KV pairs: [a-z ]{1,40}: \[[^\n]{1,1000}\]: evalsymlink failure on '
    what: a generator of the kustomization names a file that is not there
    next: The job log names the file.

  - id: bad-literal
    pattern: '<kustomize>loading KV pairs: literal sources \['
    what: a literal of a generator in the kustomization is not written as key=value
    next: Correct it. The log leaves it out, as it may hold a value.

  - id: malformed-yaml
    pattern: '<kustomize>MalformedYAMLError: [^\n]{1,400} in File: (?P<file>[\w./-]{1,300})'
    what: "{file}, which a kustomization reads, can't be read as YAML"
    next: The job log shows the error.

  - id: resource-twice
    pattern: '<kustomize>may not add resource with an already registered id: <resource id>'''
    what: "{kind} {object} is declared twice in the files that a kustomization reads"
    next: Take one of the two out, or make it a patch.

  - id: patch-without-target
    pattern:
      - '<kustomize>(?:no resource matches [^\n]{1,600}: )?no matches for Id <resource id>; '
      - 'failed to find unique target '
    what: a patch is for {kind} {object}, which the kustomization doesn't read
    next: "Correct its kind, name or namespace: they are compared with what the patched file says."

  - id: unknown-kustomization-field
    pattern: '<kustomize>invalid Kustomization: json: unknown field "(?P<field>[A-Za-z.]{1,100})"'
    what: a kustomization has a field {field}, which this kustomize doesn't know
    next: Correct its name, or install a newer kubectl.

  - id: helm-chart
    pattern: '<kustomize>trouble configuring builtin HelmChartInflationGenerator '
    what: the kustomization asks for a Helm chart, which is not inflated
    next: "Make the chart a stack of its own, with tool: helm."

  - id: bad-inline-patch
    pattern:
      - '<kustomize>trouble configuring builtin Patch[A-Za-z0-9]{1,60} with config: '
      - '`\n(?:options:\n(?: [^\n]*\n)*)?(?:patch|jsonOp): '
    what: an inline patch in the kustomization can't be used
    next: >-
      Is it YAML, and does it say the apiVersion, kind and name of what it patches? The log leaves it out, as it may
      hold values.

  # --- kubectl diff, apply and get

  # This entry excludes Secrets, because their keys must not be shown.
  - id: wrong-type-of-field
    pattern:
      - '<refused>(?<!Kind=Secret\)): (?:errors:\n  )?\.(?P<field>(?:[A-Za-z0-9_./-]|<keys>){1,300}): '
      - 'expected (?P<expected>string|numeric|boolean|list|map)\b'
    what: "{field} of {kind} {object} is not of the type {expected}"
    next: &quote-text >-
      Put text in quotes where it looks like a number, `true` or `yes`, and leave them out for a number or boolean.

  - id: not-base64
    pattern: '<refused> to proper version: [^\n]{0,300}: illegal base64 data '
    what: a value of {kind} {object} is not base64
    next: Encode the values under data, or put it as text under stringData.

  - id: wrong-type
    pattern: '<refused>(?:: [^\n]{1,400}(?:\n[^\n]{1,400})?: expected | to proper version: )'
    what: a value of {kind} {object} is not of the type that its field has
    next: The job log names the field and the cause.

  - id: wrong-type-in-metadata
    pattern:
      - '<denies>unable to decode <quoted>: json: cannot unmarshal [a-z]{1,20} into Go struct field '
      - '(?:[A-Za-z]{1,80}\.)?(?P<field>metadata\.[A-Za-z.]{1,80}) of type (?P<expected>[a-z]{1,20})\b'
    what: a value in {field} is not of the type {expected}
    next: *quote-text

  - id: unauthorized
    pattern:
      - 'error: You must be logged in to the server|Error from server \(Unauthorized\)|'
      - 'error: <validating>the server has asked for the client to provide credentials'
    detail: denied
    what: the cluster does not know the kubeconfig's user
    next: Log in again, or renew the credentials of the job.

  - id: context-missing
    pattern: 'error: context "(?P<context>[\w.:/@-]{1,300})" does not exist'
    what: the kubeconfig has no context {context}
    next: Name one of `kubectl config get-contexts` in options.context, or make the kubeconfig that has it.

  - id: other-namespace
    pattern:
      - 'error: the namespace from the provided object "(?P<found><name>)" does not match the namespace '
      - '"(?P<namespace><name>)"'
    what: an object names the namespace {found}, and the stack's option is {namespace}
    next: Leave options.namespace out where manifests write their own, or make them agree.

  - id: name-too-long
    pattern: 'error: open [^\n]{1,1000}/(?:LIVE|MERGED)-\d+/(?P<file>[A-Za-z0-9.:_-]{1,1000}): file name too long<end>'
    what: "kubectl diff writes each object to a file, and a name of the set is too long for one: {file}"
    next: "Shorten the object's name: together with its group, version, kind and namespace it may have 255 characters."

  - id: api-unavailable
    pattern: '<server>the server is currently unable to handle the request'
    what: the server of a part of the cluster's API does not answer
    next: "`kubectl get apiservices` tells which. Preview again when it is available."

  - id: field-lacks-in-old-version
    pattern: '<server>failed to prune fields: failed to convert merged object to last applied version: '
    what: an object moves to another apiVersion and has a field that its old version lacks
    next: Deploy it in the new version without that field first, then add the field.

  - id: live-object-misfits
    pattern:
      - '<server>failed to create typed live object \((?:<name>)?/(?P<object><name>); [^,\n]{1,200}, '
      - 'Kind=(?P<kind><name>)\)'
    what: "{kind} {object}, as the cluster has it, does not fit the schema of its kind any more"
    next: "Correct the field whose type changed with `kubectl edit`: no apply can."

  - id: same-node-port
    pattern: '<server>duplicate nodePort: '
    what: two ports of one Service would have the same nodePort
    next: Give each its own. A port that the cluster has under another number counts too.

  - id: diff-crashed
    pattern: 'panic: runtime error: (?s:.){1,2000}?/cmd/diff\.'
    what: it crashed, as it does where the cluster answers a new object with a conflict
    next: "`kubectl apply --server-side --dry-run=server` of the manifests says which one, and why."

  - include: access

  - id: unreachable
    pattern: '<unanswered>|The connection to the server '
    what: the cluster can't be reached
    next: Check the kubeconfig, the context and the network of the job.
