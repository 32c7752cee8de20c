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
  # For an item of a List, kubectl names no file.
  unmapped:
    - '(?:error: )?(?:unable to recognize (?:<quoted>: )?|'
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
    what: the cluster no longer serves the API version of {object} ({resource})
    next: >-
      Correct its apiVersion, or move its CustomResourceDefinition to a separate stack and list that
      stack in dependsOn.

  - id: inventory-modified
    pattern: '<modified> "(?P<inventory>sluiceway-[0-9a-f]{16})": the object has been modified'
    what: >-
      the stack's inventory {inventory} was changed in the meantime: another deploy of the stack ran
    next: Preview again.

  - id: object-modified
    pattern: '<modified> "(?P<object><name>)": the object has been modified'
    what: "{object} was changed by someone else in the meantime"
    next: Preview again.

  - include: refusals

  # --- kubectl kustomize

  - id: remote-base
    pattern: 'error: accumulating [^\n`]{0,2000}?(?:failed to run ''[^''\n]{0,200}git |: Get \"https?:)'
    what: a remote base of the kustomization can't be fetched
    next: Check its URL, and the job's network access and permissions.

  - id: file-missing
    pattern: '<named file>evalsymlink failure on '
    what: a kustomization names {file}, which does not exist
    next: Correct the name, or add the file.

  - id: file-outside
    pattern: '<named file>security; file '
    what: a kustomization names {file}, a file outside of its directory
    next: >-
      Move the file into that directory, or add a kustomization beside the file and list its
      directory in resources.

  - id: directory-without-kustomization
    pattern:
      - '<kustomize>accumulating resources from ''(?P<file>[A-Za-z0-9_./-]{1,300})'': '
      - '''[^''\n]{1,1000}'' must resolve to a file'': couldn''t make target for path ''[^''\n]{1,1000}'': '
      - 'unable to find one of '
    what: a kustomization names {file}, a directory without a kustomization
    next: Add a kustomization.yaml to that directory, or list its files individually.

  # The file name is not captured. If it contains `=`, it may be a misplaced secret literal.
  - id: generator-file-missing
    pattern: '<kustomize>loading KV pairs: [a-z ]{1,40}: \[[^\n]{1,1000}\]: evalsymlink failure on '
    what: a generator of the kustomization names a file that does not exist
    next: The job log names the file.

  - id: bad-literal
    pattern: '<kustomize>loading KV pairs: literal sources \['
    what: a literal of a generator in the kustomization is not written as key=value
    next: Correct the literal. It is not logged, because it may contain a secret.

  - id: malformed-yaml
    pattern: '<kustomize>MalformedYAMLError: [^\n]{1,400} in File: (?P<file>[\w./-]{1,300})'
    what: "{file}, which a kustomization reads, can't be read as YAML"
    next: The job log shows the error.

  - id: resource-twice
    pattern: '<kustomize>may not add resource with an already registered id: <resource id>'''
    what: "{kind} {object} is declared twice in the files that a kustomization reads"
    next: Remove one of the two, or turn it into a patch.

  - id: patch-without-target
    pattern:
      - '<kustomize>(?:no resource matches [^\n]{1,600}: )?no matches for Id <resource id>; '
      - 'failed to find unique target '
    what: a patch targets {kind} {object}, which is not among the kustomization's resources
    next: Make the patch's kind, name and namespace match those in the file that it patches.

  - id: unknown-kustomization-field
    pattern: '<kustomize>invalid Kustomization: json: unknown field "(?P<field>[A-Za-z.]{1,100})"'
    what: a kustomization has a field {field}, which this kustomize doesn't know
    next: Correct its name, or install a newer kubectl.

  - id: helm-chart
    pattern: '<kustomize>trouble configuring builtin HelmChartInflationGenerator '
    what: the kustomization uses a Helm chart, which kubectl does not render
    next: "Make the chart a stack of its own, with tool: helm."

  - id: bad-inline-patch
    pattern:
      - '<kustomize>trouble configuring builtin Patch[A-Za-z0-9]{1,60} with config: '
      - '`\n(?:options:\n(?: [^\n]*\n)*)?(?:patch|jsonOp): '
    what: an inline patch in the kustomization can't be used
    next: >-
      Check that the patch is valid YAML and has the apiVersion, kind and name of its target. It is
      not logged, because it may contain secrets.

  # --- kubectl diff, apply and get

  # This entry excludes Secrets, because their keys must not be shown.
  - id: wrong-type-of-field
    pattern:
      - '<refused>(?<!Kind=Secret\)): (?:errors:\n  )?\.(?P<field>(?:[A-Za-z0-9_./-]|<keys>){1,300}): '
      - 'expected (?P<expected>string|numeric|boolean|list|map)\b'
    what: "{field} of {kind} {object} is not of the type {expected}"
    next: &quote-text >-
      Quote a string that looks like a number, `true` or `yes`. Don't quote a number or a boolean.

  - id: not-base64
    pattern: '<refused> to proper version: [^\n]{0,300}: illegal base64 data '
    what: a value of {kind} {object} is not base64
    next: Encode the values under data, or put them under stringData as plain text.

  - id: wrong-type
    pattern: '<refused>(?:: [^\n]{1,400}(?:\n[^\n]{1,400})?: expected | to proper version: )'
    what: a value of {kind} {object} has the wrong type for its field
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
    what: the cluster rejected the kubeconfig's credentials
    next: Log in again, or renew the credentials of the job.

  - id: context-missing
    pattern: 'error: context "(?P<context>[\w.:/@-]{1,300})" does not exist'
    what: the kubeconfig has no context {context}
    next: >-
      Set options.context to a name from `kubectl config get-contexts`, or add the context to the
      kubeconfig.

  - id: other-namespace
    pattern:
      - 'error: the namespace from the provided object "(?P<found><name>)" does not match the namespace '
      - '"(?P<namespace><name>)"'
    what: an object names the namespace {found}, but options.namespace is {namespace}
    next: Make the two match, or remove options.namespace if the manifests set their own namespaces.

  - id: name-too-long
    pattern: 'error: open [^\n]{1,1000}/(?:LIVE|MERGED)-\d+/(?P<file>[A-Za-z0-9.:_-]{1,1000}): file name too long<end>'
    what: "kubectl diff writes each object to a file, and this file name is too long: {file}"
    next: >-
      Shorten the object's name: together with its group, version, kind and namespace it may have at
      most 255 characters.

  - id: api-unavailable
    pattern: '<server>the server is currently unable to handle the request'
    what: the server for a part of the cluster's API does not answer
    next: "`kubectl get apiservices` shows which one. Preview again when it is available."

  - id: field-lacks-in-old-version
    pattern: '<server>failed to prune fields: failed to convert merged object to last applied version: '
    what: an object moves to another apiVersion and has a field that its old version lacks
    next: Deploy it in the new version without that field first, then add the field.

  - id: live-object-misfits
    pattern:
      - '<server>failed to create typed live object \((?:<name>)?/(?P<object><name>); [^,\n]{1,200}, '
      - 'Kind=(?P<kind><name>)\)'
    what: "{kind} {object} in the cluster no longer fits the schema of its kind"
    next: Use `kubectl edit` to correct the field whose type changed. An apply can't do that.

  - id: same-node-port
    pattern: '<server>duplicate nodePort: '
    what: two ports of one Service would have the same nodePort
    next: >-
      Give each port its own nodePort. If you changed a port's number, the old port in the cluster
      counts too.

  - id: diff-crashed
    pattern: 'panic: runtime error: (?s:.){1,2000}?/cmd/diff\.'
    what: it crashed, which happens when the cluster reports a conflict for a new object
    next: >-
      Run `kubectl apply --server-side --dry-run=server` on the manifests to see the object and the
      cause.

  - include: access

  - id: unreachable
    pattern: '<unanswered>|The connection to the server '
    what: the cluster can't be reached
    next: Check the kubeconfig, the context and the network of the job.
