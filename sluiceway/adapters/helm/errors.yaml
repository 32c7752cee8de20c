# Why helm failed, by what it wrote to stderr. ../known_errors.py explains the format.
# This file extends ../kubernetes/errors/cluster.yaml. In `next`, `{release}` and `{namespace}` are those of the stack.

# `<file>` is defined in errors.py.
parts:
  invalid: '(?P<kind>[A-Za-z][A-Za-z0-9]{0,62})(?:\.[a-z0-9.-]{1,200})? "(?:(?P<object><name>)|<odd name>)" is invalid'
  refuses: '<server>'
  unmapped:
    - '\[?(?:unable to recognize "": |'
    - 'resource mapping not found for name: <quoted> namespace: <quoted> from <quoted>: )'
  unanswered: '(?:<unusable>|<server>)(?:Get|Put|Post|Patch|Delete) <quoted>: '
  unusable: '[Kk]ubernetes cluster unreachable: '
  denies: ''
  server: '(?:<storing>)?'
  # Before what goes wrong with the Secret in which helm stores a release.
  storing: '(?:create: failed to create|update: failed to update|query: failed to query with labels): '
  unread:
    - '(?:cannot unmarshal yaml document: )?error converting YAML to JSON: |cannot unmarshal yaml document: |'
    - 'error unmarshaling JSON: '
  # A place in a template.
  at: '(?:(?P<file><file>)|[^\n()]{1,400}?):(?P<line>\d+)(?::\d+)?'
  # Before what goes wrong with an OCI registry. `errors.py` appends the group `below` to `chart`.
  pulls: '(?:failed to resolve [^\s"]{1,400}: |failed to perform "[A-Za-z]{1,40}" on source: )'
  url:
    - '"https?://(?P<chart>[A-Za-z0-9._-]{1,253}(?::\d+)?)/v2(?P<below>/[a-z0-9._/-]{1,300})/manifests/'
    - '(?P<version>[A-Za-z0-9][A-Za-z0-9.+_-]{0,127})"'
  chart: '(?P<chart>[A-Za-z0-9][A-Za-z0-9._-]{0,252}(?::\d{1,5})?(?:/[A-Za-z0-9._/-]{0,300})?)'
  version: '(?P<version>[A-Za-z0-9][A-Za-z0-9.+_-]{0,127})'
  end: '(?=$|: |\]|, | && )'
  # Before what is wrong with the release that helm stored, and not with the chart.
  stored: 'unable to build kubernetes objects from (?:current|original) release manifest: '
  # The templates that included the one in which an error is.
  includes: '(?:(?:template: )?<file>:[0-9]+:\d+<executing>error calling include:(?: |\n))*'
  executing: '(?:: |\n  )executing "[^"\n]{1,300}" at <[^\n>]{0,300}>:(?: |\n    )'

phrases:
  template:
    - "the chart's template {file} (line {line})"
    - "the chart's template {file}"
    - "a template of the chart (line {line})"
    - a template of the chart
  owned:
    - it belongs to the release {owner_namespace}/{owner}
    - it belongs to the release {owner_namespace}/
    - it belongs to the release {owner}
    - it lacks helm's label or annotations
  in_object: ["in {object}, ", ""]
  named: [" {object}", ""]
  the_release: ["the release {release}", the release]

# What helm puts in front of a cause. These are taken off one by one, and `errors` is matched on what is left.
# `state` is what became of the release.
wrappers:
  - id: in-command
    pattern: '(?:UPGRADE|INSTALLATION) FAILED: '
  - id: rolled-back
    pattern: 'release <name> failed, and has been rolled back due to [a-z-]+ being set: '
    state: rolled-back
  - id: uninstalled
    pattern: 'release <name> failed, and has been uninstalled due to [a-z-]+ being set: '
    state: uninstalled
  - id: rollback-failed
    pattern: 'an error occurred while rolling back the release\. original upgrade error: '
    state: rollback-failed
  - id: no-successful-release
    pattern: 'an error occurred while finding last successful release\. original upgrade error: '
    state: rollback-failed
  - id: uninstall-failed
    pattern: 'an error occurred while uninstalling the release\. original install error: '
    state: uninstall-failed
  - id: no-revision
    pattern: 'unable to find a previously successful release when attempting to rollback\. original upgrade error: '
    state: nothing-to-go-back-to
  - id: in-upgrade-hook
    pattern: '(?P<hook>(?:pre|post)-(?:upgrade|rollback)) hooks failed: '
  - id: in-install-hook
    pattern: 'failed (?P<hook>(?:pre|post)-install): '
  - id: in-hook-file
    pattern: 'warning: Hook [a-z-]+ (?P<file><file>) failed: '
  - id: in-hook-build
    pattern: 'unable to build kubernetes object for (?:deleting|[a-z-]+) hook (?P<file><file>): '
  - id: several-errors
    pattern: '\d+ errors? occurred:\n\t\* '
  - id: in-create
    pattern: 'failed to create resource: '
  - id: in-list
    pattern: 'failed to list [A-Za-z0-9./-]{1,300}, Kind=<name>: '
  - id: in-patch
    pattern: 'cannot patch "(?P<object><name>)" with kind (?P<kind><name>): '
  - id: in-apply
    pattern:
      - 'server-side apply failed for object (?:<name>)?/(?P<object><name>) [A-Za-z0-9./-]+, Kind=(?P<kind><name>): '
  - id: in-apply-odd-name
    pattern: 'server-side apply failed for object [^\n]{1,2000}? [A-Za-z0-9./-]+, Kind=(?P<kind><name>): '
  - id: in-delete
    pattern: 'failed to delete resource namespace=(?:<name>)?, name=(?P<object><name>), kind=(?P<kind><name>): '
  - id: in-get
    pattern:
      - 'could not get information about the resource'
      - '(?: (?P<kind><name>) "(?P<object><name>)" in namespace "(?:<name>)?")?: '
  - id: unable-to-continue
    pattern: '[Uu]nable to continue with (?:install|update): '
  - id: in-generate
    pattern: 'unable to generate manifests: '
  - id: in-crd
    pattern: 'failed to install CRD (?P<file><file>): '
  - id: in-reachability
    pattern: 'cluster reachability check failed: '
  - id: in-dependencies
    pattern: 'chart dependencies processing failed: '
  - id: in-build
    pattern: 'unable to build kubernetes objects from (?:new )?release manifest: '
  - id: in-build-stored
    pattern: '<stored>(?!\[?resource mapping not found )'
  - id: in-lookup
    pattern: '<includes>(?:template: )?(?P<file><file>):(?P<line>[0-9]+):\d+<executing>error calling lookup:(?: |\n)'

errors:
  # --- The release

  - id: operation-in-progress
    pattern: 'another operation \(install/upgrade/rollback\) is in progress'
    detail: release-pending
    what: another deploy of {the_release} is running or was killed, so helm refuses the next one
    next: &preview-again "Preview again. If the release is still stuck, the preview explains how to recover."

  - id: no-deployed-revision
    pattern: '"<name>" has no deployed releases'
    detail: release-pending
    what: "{the_release} has no deployed revision"
    next: *preview-again

  - id: revision-exists
    pattern: 'release: already exists'
    detail: release-pending
    what: "the next revision of {the_release} already exists: another deploy created it, or helm can't read it"
    next: >-
      Preview again. If `helm history {release} --namespace={namespace}` lacks the revision of the last Secret
      sh.helm.release.v1.{release}.v…, delete that Secret: every object stays as it is.

  - id: revisions-unreadable
    pattern: 'no revision for release "<name>"'
    what: helm can't read any revision that it stored of {the_release}
    next: >-
      `kubectl delete secret --selector=owner=helm,name={release} --namespace={namespace}` makes helm forget them, and
      leaves every object as it is: the next deploy takes them over.

  - id: name-in-use
    pattern: '(?:release name check failed: )?cannot re-?use a name that is still in use'
    what: "helm tried to install {the_release}, which exists: another deploy was faster, or an old revision misled helm"
    next: >-
      Preview again. If this persists, `kubectl delete secret --selector=owner=helm,name={release},status=uninstalled
      --namespace={namespace}` makes helm forget that revision, and leaves every object as it is.

  # The managers and fields are read from the rest of the error by `conflicts.py`.
  - id: conflict
    pattern:
      - '(?=conflict occurred while applying object [^\s"]{1,600} [A-Za-z0-9./-]+, Kind=<name>: Apply failed with )'
    detail: conflict
    what: another field manager ({managers}) owns {fields}{in_object}which the chart sets
    next: >-
      `sluiceway drift` offers a repair, which takes it back (`--repair-drift`). Or add the field to
      options.ignoreDifferences.

  # If no other release owns the object, `errors.py` gives the commands that hand it over instead.
  - id: not-owned
    pattern:
      - '(?P<kind><name>) "(?P<object><name>)" in namespace "(?P<namespace><name>)?" exists and cannot be imported '
      - 'into the current release: invalid ownership metadata; '
      - '(?:label validation error: [^;"\n]{0,80}"[^";\n]{1,80}"[^;"\n]{0,40}"[^";\n]{0,80}"'
      - '(?:: current value is "[^";\n]{0,80}")?; )?'
      - '(?:annotation validation error: key "meta\.helm\.sh/release-name" must equal "<name>": '
      - 'current value is "(?P<owner><name>)"(?:$|; ))?'
      - '(?:annotation validation error: key "meta\.helm\.sh/release-namespace" must equal "<name>": '
      - 'current value is "(?P<owner_namespace><name>)"(?=$|; ))?'
    what: "{kind} {object} already exists and is not part of this release: {owned}"
    next: Rename the chart's object, or remove it from one of the two charts.

  - id: already-exists
    pattern: '(?P<resource><name>) "(?P<object><name>)" already exists'
    what: "{resource} {object} already exists"
    next: >-
      Check its owner and its content. Only a Job or Pod that an earlier run of a hook left is safe to delete: with
      before-hook-creation in its annotation helm.sh/hook-delete-policy, helm does so in each deploy.

  - id: stored-kind-unknown
    pattern: '<stored><unmapped>no matches for kind "(?P<kind><name>)" in version "(?P<version>[A-Za-z0-9./-]{1,260})"'
    detail: kind-unknown
    what: the release that helm stored has a {kind} in {version}, which the cluster no longer serves
    next: "Rewrite the stored release with helm's plugin mapkubeapis. A preview shows the command."

  - id: release-too-large
    pattern:
      - '<server>(?:Secret|ConfigMap) "sh\.helm\.release\.v1\.<name>" is invalid: (?:data|\[\]): Too long: |'
      - '<storing>Request entity too large: '
    what: "the release is larger than the 1 MiB that helm can store: all files of the chart's directory are in it"
    next: List what the templates don't need in .helmignore, or split the chart.

  - id: release-not-found
    pattern: 'release: not found'
    what: "{the_release} does not exist"
    next: Deploy it.

  # --- The cluster

  - id: no-right-to-storage
    pattern:
      - '<storing>(?P<resource><name>)(?: "<name>")? is forbidden: '
      - 'User "[^"\n]{1,300}" cannot (?P<verb>[a-z]{1,20}) resource'
    detail: denied
    what: the kubeconfig's user may not {verb} {resource}, in which helm keeps the release
    next: "Grant that permission in the namespace of the release. See Permissions in the docs."

  - id: release-namespace-missing
    pattern: 'create: failed to create: namespaces "(?P<namespace><name>)" not found<end>'
    detail: namespace-missing
    what: the namespace {namespace} is not there
    next: >-
      Set createNamespace: true in the stack's options, or create it in a separate stack that is deployed first
      (dependsOn).

  - id: other-namespace-missing
    pattern: '<server>namespaces "(?P<namespace><name>)" not found<end>'
    detail: namespace-missing
    what: the namespace {namespace}, which an object of the chart names, does not exist
    next: "Create it in a stack that is listed in dependsOn. createNamespace creates only the release's namespace."

  - id: unauthorized
    pattern: '<unusable>the server has asked for the client to provide credentials'
    detail: denied
    what: the cluster does not know the kubeconfig's user
    next: Log in again, or renew the credentials of the job.

  - id: context-missing
    pattern: '<unusable>context "(?P<context>[\w.:/@-]{1,300})" does not exist'
    what: the kubeconfig has no context {context}
    next: Name one of `kubectl config get-contexts` in options.context, or use a kubeconfig that has it.

  - include: access

  - id: unreachable
    pattern: '[Kk]ubernetes cluster unreachable'
    what: the cluster can't be reached
    next: Check the kubeconfig, its context and the network of the job.

  - id: schema-violated
    pattern: 'error validating "": error validating data: '
    what: the chart renders an object that does not match the cluster's schema
    next: Fix the chart or the values. See helm's error in the job log.

  - id: object-unreadable
    pattern: 'unable to decode "": |error parsing : '
    what: the chart contains an object that helm can't read
    next: Fix the chart or the values. See helm's error in the job log.

  - id: wrong-type
    pattern:
      - 'failed to (?:create typed patch|convert new) object \([^;\n]{1,300}; [^,\n]{1,200}, '
      - 'Kind=(?P<kind><name>)\)(?:: (?:errors:\n)?[^\n]{1,400}: expected | to proper version: )'
    what: "the cluster can't read the {kind}{named}: a value has the wrong type for its field"
    next: The job log shows the field and the problem.

  - id: wrong-type-client-side
    pattern: '(?P<kind><name>) in version "[^"\n]{1,200}" cannot be handled as a '
    what: "the cluster can't read the {kind}{named}: a value has the wrong type for its field"
    next: The job log shows the field and the problem.

  - include: refusals

  # --- Waiting for objects and hooks

  - id: object-failed
    pattern: 'resource (?P<kind><name>)/(?:<name>)?/(?P<object><name>) not ready\. status: Failed,'
    what: "{kind} {object} failed"
    next: "Look at it in the cluster: its events and logs say why."

  - id: job-gone
    pattern: 'resource (?P<kind>Job)/(?:<name>)?/(?P<object><name>) not ready\. status: NotFound,'
    what: "the Job {object} was removed while helm waited, and helm waited for it to come back"
    next: If it has a ttlSecondsAfterFinished, make that longer than the deploy takes, or remove it.

  - id: object-not-ready
    pattern: 'resource (?P<kind><name>)/(?:<name>)?/(?P<object><name>) not ready\. status: '
    what: "{kind} {object} was not ready in time"
    detail: not-ready
    next: &not-in-time >-
      Look at it in the cluster. If it only needs longer, raise timeout in the stack's options (5 minutes by default), and
      deployTimeout if that is set.

  - id: job-failed
    pattern: '(?P<kind>job|pod) (?P<object><name>) failed'
    what: the {kind} {object} failed
    next: "Look at it in the cluster: its events and logs say why."

  - id: deadline
    pattern:
      - '(?:client rate limiter Wait returned an error: )?context deadline exceeded|timed out waiting for the condition'
    what: something was not ready in time
    detail: not-ready
    next: *not-in-time

  - id: cancelled
    pattern: 'context canceled'
    what: helm was asked to end
    next: Try again.

  # --- The chart and its values

  - id: template-fails
    pattern: 'execution error at \(<at>\): '
    what: "{template} stops the render (`fail` or `required`)"
    next: A value that it needs is missing or wrong. See its message in the job log.

  - id: template-syntax
    pattern: 'parse error at \(<at>\): '
    what: "{template} is not a valid Go template"
    next: Fix it. See helm's error in the job log.

  - id: template-execution
    pattern: '<includes>(?:template: )?<at>(?:: |\n  )executing '
    what: "{template} can't be rendered"
    next: Often a value that it reads is missing. See helm's error in the job log.

  - id: template-no-yaml
    pattern: 'YAML parse error on (?:(?P<file><file>)|[^\n]{1,400}?): '
    what: "{template} renders something that is not the YAML of an object"
    next: Fix the template or its values. See helm's error in the job log.

  - id: chart-file-unreadable
    pattern: 'cannot load (?P<file>Chart\.yaml|Chart\.lock|values\.yaml|requirements\.(?:yaml|lock)): '
    what: the chart's {file} can't be read
    next: Fix it. See helm's error in the job log.

  - id: values-file-unreadable
    pattern: 'failed to parse (?P<file><file>): (?:<unread>)'
    what: the values file {file} can't be read
    next: Fix it. See helm's error in the job log.

  - id: file-missing
    pattern: 'open (?P<file><file>): no such file or directory'
    what: the file {file} does not exist
    next: Check the chart and options.valuesFiles.

  - id: values-schema
    pattern:
      - 'values don''t meet the specifications of the schema\(s\) in the following chart\(s\):\n(?P<chart><name>):\n'
    what: the values do not match the schema of the chart {chart}
    next: The job log shows which values are wrong, and why.

  - id: dependencies-missing
    pattern:
      - '[Aa]n error occurred while checking for chart dependencies\. You may need to run .helm dependency build. to '
      - 'fetch missing dependencies: found in Chart\.yaml, but missing in charts/ directory: '
      - '(?P<charts><name>(?:, <name>){0,20})\s*$'
    what: the chart lists charts that are not in its charts directory ({charts})
    next: Check that each is listed by the name in its own Chart.yaml, and that .helmignore does not leave it out.

  - id: subchart-values
    pattern: 'type mismatch on (?P<chart><name>): '
    what: the values of the subchart {chart} are not a map
    next: "Fix the values: the key with a subchart's name must contain that subchart's values."

  - id: chart-metadata
    pattern: 'validation: chart\.metadata\.(?P<field>[A-Za-z.]{1,60})\b'
    what: the {field} in Chart.yaml is missing or invalid
    next: Fix it. See helm's error in the job log.

  - id: chart-missing
    pattern: 'Chart\.yaml file is missing|unable to detect chart at |path <quoted> not found'
    what: "the chart was not found: there is no Chart.yaml"
    next: Check options.chart.

  - id: chart-api-version
    pattern: 'unsupported chart version'
    what: the chart's apiVersion is not one that helm knows
    next: "Write apiVersion: v2."

  - id: library-chart
    pattern: 'library charts are not installable'
    what: the chart is a library, which can't be installed
    next: Name a chart that uses it.

  - id: kube-version
    pattern:
      - 'chart requires kubeVersion: [^\n]{1,200} which is incompatible with Kubernetes '
      - '(?P<found>v\d[0-9A-Za-z.+-]{0,60})'
    what: the chart does not support Kubernetes {found} (kubeVersion in Chart.yaml)
    next: Use another version of the chart, or of the cluster.

  # --- Repositories and registries

  - id: repository-unknown
    pattern: 'repo (?P<repository><name>) not found'
    what: helm knows no chart repository {repository}
    next: "Add it with `helm repo add` in the job, before sluiceway."

  - id: index-missing
    pattern: 'no cached repo found\.'
    what: helm has no index of the chart repository
    next: Run `helm repo update` in the job, before sluiceway.

  - id: not-in-index
    pattern: 'chart "<chart>" matching <version> not found in (?P<repository><name>) index\.'
    what: the chart repository {repository} has no {chart} {version}, according to helm's copy of its index
    next: Check options.chart and options.version, and run `helm repo update` in the job, before sluiceway.

  - id: not-in-registry
    pattern:
      - '(?:failed to resolve [^\s:]{1,300}(?::\d+)?(?:/[^\s:]{1,300})?:[^\s:]{1,128}: |'
      - 'failed to perform "[A-Za-z]{1,40}" on source: )<chart>:<version>: not found'
    what: there is no {chart} {version}
    next: Check options.chart and options.version.

  - id: digest-not-in-registry
    pattern:
      - '(?:failed to resolve [^\s@]{1,400}@sha256:[0-9a-f]{64}: |'
      - 'failed to perform \"[A-Za-z]{1,40}\" on source: )<chart>@sha256:[0-9a-f]{64}: not found'
    what: there is no {chart} with that digest
    next: Check options.chart.

  - id: digest-mismatch
    pattern: 'chart reference digest mismatch: '
    what: the version has another digest in the registry than options.chart names
    next: "Check options.chart and options.version: one of them is older, or the version was published again."

  - id: registry-login
    pattern:
      - '<pulls>(?:GET|HEAD) <url>: (?:basic credential not found|response status code 40[13]: |[^\n]{0,200}unauthor)'
    what: the registry requires a login with access to {chart} {version}
    next: "Run `helm registry login` in the job, before sluiceway."

  - id: registry-status
    pattern: '<pulls>(?:GET|HEAD) <url>: response status code (?P<status>\d{3}): '
    what: the registry answers {status} for {chart} {version}
    next: Try again. See helm's error in the job log.

  - id: registry-unreachable
    pattern: '<pulls>(?:Get|Head) <url>: '
    what: the registry of {chart} {version} can't be reached
    next: Check options.chart and the network of the job.

  - id: repository-login
    pattern: 'failed to fetch https?://[^\s]{1,600} : 40[13] '
    what: the chart repository requires a login with access to the chart
    next: "Add it with `helm repo add` and its credentials in the job, before sluiceway."

  - id: repository-status
    pattern: 'failed to fetch https?://[^\s]{1,600} : (?P<status>\d{3}) '
    what: the chart repository answers {status} for the chart
    next: Check options.chart and options.version. See helm's error in the job log.

  - id: repository-unreachable
    pattern:
      - '(?:<pulls>|looks like "[^"\n]{1,400}" is not a valid chart repository or cannot be reached: )?(?:Get|Head) '
    what: the chart's repository or registry can't be reached
    next: Check options.chart and the network of the job.

  # --- The diff plugin

  - id: object-too-long
    pattern: 'Error reading input: bufio\.Scanner: token too long'
    what: an object of more than 10 MiB is too large for helm's diff plugin
    next: Make it smaller, or remove it from the chart.

# Why `helm dependency build` failed.
dependency-build:
  - id: dependency-version
    pattern:
      - 'can''t get a valid version for (?:dependency |[0-9]+ subchart\(s\): ")(?P<dependency><name>)(?:$|" \()'
    what: there is no {dependency} of the version that is listed, or locked
    next: Correct the version in the chart's list of dependencies, or in its lock file.

  - id: dependency-repository
    pattern: 'no repository definition for |no cached repository for '
    what: helm does not know the repository of a dependency
    next: Let the job add it with `helm repo add` first.

  - id: dependency-directory
    pattern: 'directory [^\n]{1,1000} not found$'
    what: a dependency names a directory that does not exist
    next: Correct its file:// repository.

# Why `helm pull` failed, for a stack with the option `repository`.
pull:
  - id: pull-version
    pattern: 'chart "[^"\n]{1,300}" (?:version "[^"\n]{1,200}" )?not found in '
    what: the chart repository has no {chart} {version}
    next: Check options.chart and options.version.

  - id: pull-login
    pattern: '[^\n]{0,700}failed to fetch https?://[^\s]{1,600} : 40[13] '
    what: the chart repository requires a login with access to {chart}
    next: "Remove options.repository, run `helm repo add` with a login in the job, and set options.chart to `repo/name`."

  - id: pull-repository
    pattern: 'looks like "[^"\n]{1,600}" is not a valid chart repository or cannot be reached: '
    what: the chart repository of {chart} can't be reached, or has no index.yaml
    next: Check options.repository and the network of the job. See helm's error in the job log.
