# Errors that kubectl and helm both pass on: from the API server, and from client-go, the library that they share.
#
# ../../known_errors.py explains the format. Each entry needs an example: the tool's real output in
# tests/adapters/<tool>/stderr/, and the expected reason in tests/adapters/<tool>/errors.yaml.
# `{tool}` is kubectl or helm.

# `<name>` and `<keys>` are defined in table.py. Each adapter defines how its tool introduces an error:
#
#   <server>      before an answer of the API server
#   <denies>      before what a webhook says
#   <refuses>     before what an admission policy says
#   <invalid>     up to "is invalid", with the groups kind and object
#   <unmapped>    before a kind that is not served
#   <unusable>    where the tool sent no request
#   <unanswered>  where a request failed
#   <end>         behind the whole error
parts:
  # What stands between quotes in place of a name, and is none. Never captured: it can be a value gone astray.
  odd name: '(?:[^"\\\n]|\\.){0,2000}+'
  quoted: '"[^"\n]{0,400}"'
  program: '(?:[^\n:]{0,1000}/)?(?P<program>[\w.+ -]{1,200})'
  login: '<unanswered>getting credentials: '
  certificate: '<unanswered>(?:tls: failed to verify certificate: )?x509: '
  configuration: '(?:Error in configuration: (?:\n\* )?|<unusable>invalid configuration: \[?)'

# Words that depend on which names are known. The first text whose names are all known is used.
phrases:
  object: [with an unusual name]
  it: ["{kind} {object}", "{object} ({resource})", it]
  which: [" ({object})", ""]
  at: [": {field}", ""]
  managers: ["{manager}", unknown]
  fields: ["{field} ", "a field "]

# The API server refuses a request.
refusals:
  - id: service-account-missing
    pattern:
      - '<server>pods "<name>" is forbidden: error looking up service account <name>/<name>: '
      - 'serviceaccount "(?P<object><name>)" not found<end>'
    detail: needs-earlier-object
    what: it needs the ServiceAccount {object}, which is not there yet, and a dry run can't see what isn't there
    next: Put the ServiceAccount into a stack of its own that is deployed before, and name it in dependsOn.

  # The server looks the role up to see what the binding grants, and calls it a binding when it finds none.
  - id: role-missing
    pattern: '<server>(?:cluster)?rolebindings\.rbac\.authorization\.k8s\.io "(?P<object><name>)" not found<end>'
    detail: needs-earlier-object
    what: >-
      a binding needs the Role or ClusterRole {object}, which is not there yet, and the kubeconfig's user may bind only
      roles that are
    next: >-
      Put the role into a stack of its own that is deployed before, and name it in dependsOn; or grant the user the verb
      bind on it.

  - id: pod-class-missing
    pattern:
      - '<server>pods "<name>" is forbidden: (?:no|pod rejected:) (?P<kind>PriorityClass|RuntimeClass) '
      - '(?:with name |")(?P<object><name>)(?: was|" not) found<end>'
    detail: needs-earlier-object
    what: a Pod needs the {kind} {object}, which is not there yet
    next: Put it into a stack of its own that is deployed before, and name it in dependsOn.

  - id: namespace-missing
    pattern: '<server>namespaces "(?P<namespace><name>)" not found<end>'
    detail: namespace-missing
    what: the namespace {namespace} is not there
    next: Add the Namespace to the manifests, or put it into a stack of its own that is deployed before (dependsOn).

  - id: namespace-terminating
    pattern:
      - '<server><name> "<name>" is forbidden: unable to create new content in namespace (?P<namespace><name>) because '
      - 'it is being terminated<end>'
    what: the namespace {namespace} is being deleted
    next: Wait until it is gone and made anew.

  - id: managed-fields-stated
    pattern: '<server>metadata\.managedFields must be nil<end>'
    what: a manifest states metadata.managedFields
    next: &exported >-
      Take uid, resourceVersion and managedFields out of it: of an object that was read from a cluster they are its own.

  - id: uid-of-another
    pattern: '<invalid>: metadata\.uid: Invalid value: '
    what: the manifest of {kind} {object} states the metadata.uid of another object
    next: *exported

  - id: uid-unknown
    pattern: '<denies>Operation cannot be fulfilled on (?P<resource><name>) "(?P<object><name>)": uid mismatch: '
    what: the manifest of {it} states the metadata.uid of an object that is not in this cluster
    next: *exported

  # The repeated group steps over quoted values, so that words inside a value do not count.
  - id: immutable-field
    pattern:
      - '<invalid>:(?: spec: Forbidden: (?:updates to statefulset spec for|pod updates may not change) fields other|'
      - ' [A-Za-z.]{1,80}: Forbidden: (?:[A-Za-z.]{1,80} is immutable after creation|updates to [A-Za-z]{1,80} are |'
      - 'may not be changed in an update|pod updates may not add )|'
      - '(?:[^"\n]|"(?:[^"\\\n]|\\.)*+"?+|\n\* )*?: (?:field is immutable(?: when `immutable` is set)?|'
      - 'may not change once set|cannot change roleRef)<end>)'
    detail: immutable-field
    what: "{kind} {object} would change a field that can't be changed in place"
    next: "Keep the field as it is: {tool} never replaces an object."
    next_by_kind: # how to get past it without losing what the object holds
      PersistentVolumeClaim: >-
        Do not delete the claim: its data can go with it. It can grow once it is bound; for any other change add a claim
        of another name, and copy the data before the old one leaves the stack.
      PersistentVolume: >-
        Do not delete the volume: its data can go with it. Add one of another name, and copy the data before the old one
        leaves the stack.
      StatefulSet: >-
        Or delete it with `kubectl delete statefulset NAME --cascade=orphan`, which leaves its pods and volume claims as
        they are, and deploy anew.
      CustomResourceDefinition: "Do not delete it: every object of its kind goes with it."
      Service: "Or delete it by hand and deploy anew: it loses its addresses, that of a load balancer too."
      Job: "Or delete it by hand once it has ended, and deploy anew: it then runs again."
      Secret: Or save what it holds, which may be the only copy, then delete it by hand and deploy anew.
      ConfigMap: Or save what it holds, which may be the only copy, then delete it by hand and deploy anew.
      Deployment: "Or delete it by hand and deploy anew: what it runs or grants is gone until then."
      DaemonSet: "Or delete it by hand and deploy anew: what it runs or grants is gone until then."
      RoleBinding: "Or delete it by hand and deploy anew: what it runs or grants is gone until then."
      ClusterRoleBinding: "Or delete it by hand and deploy anew: what it runs or grants is gone until then."
      other: "To delete it by hand and deploy anew loses all that it holds or owns: find out first what that is."

  - id: no-right
    pattern:
      - '<server>(?P<resource><name>)(?: "(?P<object><name>)")? is forbidden: '
      - 'User "[^"\n]{1,300}" cannot (?P<verb>[a-z]{1,20}) resource'
    detail: denied
    what: the kubeconfig's user may not {verb} {resource}{which}
    next: "Grant it (docs: rights)."

  - id: webhook-denies
    pattern: '<denies>admission webhook "(?P<webhook><name>)" denied the request'
    detail: denied
    what: the admission webhook {webhook} denied {it}
    next: The webhook's own words are in the job log.

  - id: policy-denies
    pattern:
      - '<refuses>(?P<resource><name>) "(?:(?P<object><name>)|<odd name>)" is (?:invalid: |forbidden): '
      - 'ValidatingAdmissionPolicy ''(?P<policy><name>)'' with binding ''(?P<binding><name>)'' denied request'
    detail: denied
    what: the admission policy {policy} denied {it}
    next: The policy's own words are in the job log.

  - id: quota-exceeded
    pattern: '<server>(?P<resource><name>) "(?P<object><name>)" is forbidden: exceeded quota: (?P<quota><name>), '
    detail: denied
    what: the quota {quota} has no room for {it}
    next: Raise the ResourceQuota, or make room in it; what is used and allowed stands in the job log.

  - id: escalation
    pattern:
      - '<server>(?P<resource><name>) "(?P<object><name>)" is forbidden: user [^\n]{1,9000} is attempting to grant '
    detail: denied
    what: "{it} grants rights that the kubeconfig's user does not have"
    next: Grant them to the user (`kubectl auth can-i --list` shows what it has), or the verbs escalate and bind.

  - id: forbidden
    pattern: '<server>(?P<resource><name>) "(?P<object><name>)" is forbidden'
    detail: denied
    what: the cluster forbids {object} ({resource})
    next: "Why stands in the job log: a quota or an admission rule, for example."

  - id: webhook-down
    pattern: '<server>Internal error occurred: failed calling webhook "(?P<webhook><name>)": '
    what: the admission webhook {webhook} can't be asked
    next: &webhook-down See that what answers for it runs; why the call failed stands in the job log.

  - id: conversion-webhook-down
    pattern:
      - '<server>(?:[^"\n]{1,1000}?: )?conversion webhook for (?P<group><name>)/<name>, Kind=(?P<kind><name>) failed'
    what: the conversion webhook of {kind} ({group}) can't be asked
    next: *webhook-down

  - id: default-kept
    pattern:
      - '<invalid>: (?P<field>spec\.(?:strategy|updateStrategy)\.rollingUpdate): '
      - '(?:Forbidden: may not be specified when |Invalid value: [^\n]{1,400}: only allowed for )'
    what: "the cluster refuses {kind} {object} as invalid: {field} does not go with the type of its strategy"
    next: >-
      Where the manifest does not state that field, the server filled it in and keeps it. Take the change back, state
      the field with all its present values (`kubectl get -o yaml`) and deploy once; then make the change and take the
      field out.

  # The names of the fields are read from the rest of the error by `table.py`.
  - id: invalid
    pattern: '<invalid>'
    what: the cluster refuses {kind} {object} as invalid{at}
    next: Why stands in the job log.

  - id: kind-unknown
    pattern:
      - '<unmapped>no matches for kind "(?P<kind><name>)" in version '
      - '"(?P<version>[A-Za-z0-9.-]{1,200}/?[A-Za-z0-9.-]{0,60})"'
    detail: kind-unknown
    what: the cluster serves no kind {kind} in {version}
    next: >-
      Correct its apiVersion, or put its CustomResourceDefinition into a stack of its own that is deployed before, and
      name it in dependsOn.

  - id: odd-kind
    pattern: '<unmapped>no matches for kind "|<denies>unable to decode "[^"\n]*": Object ''Kind'' is missing in '
    detail: kind-unknown
    what: an object has a kind or apiVersion that no cluster serves
    next: Look for a space, a slash too many or a character that can't be seen in its kind and apiVersion.

  - id: odd-name
    pattern: '<denies>invalid resource name "'
    what: an object has a name that no cluster takes
    next: "Correct metadata.name: most kinds take lower-case letters, digits, `-` and `.`."

  - id: odd-namespace
    pattern: '<server>namespaces "<odd name>" not found<end>|<denies>invalid namespace "'
    what: an object names a namespace that no cluster can have
    next: "Correct metadata.namespace: it takes lower-case letters, digits and `-`."

  - id: sops-field
    pattern:
      - '<server>failed to create typed patch object \((?:(?:<name>)?/(?P<object><name>)|[^;\n]{1,300}); '
      - '[A-Za-z0-9./-]{1,200}, Kind=(?P<kind><name>)\): (?:errors:\n  )?\.sops: field not declared in schema<end>'
    what: "a {kind} is encrypted with SOPS, and its kind has no field sops, so nothing in the cluster decrypts it"
    next: "Decrypt its file before Sluiceway runs, and don't commit the result: `sops --decrypt --in-place FILE`."

  - id: unknown-field
    pattern:
      - '<server>failed to create typed patch object \((?:(?:<name>)?/(?P<object><name>)|[^;\n]{1,300}); '
      - '(?P<version>[A-Za-z0-9./-]{1,200}), Kind=(?P<kind><name>)\): '
      - '(?:errors:\n  )?\.(?P<field>(?:[A-Za-z0-9_.]|<keys>){1,200}): field not declared in schema<end>'
    what: "{kind} has no field {field} in the cluster's schema"
    next: Take the field out, or correct its name.

  - id: duplicate-key
    pattern:
      - '<server>failed to create typed patch object \((?:(?:<name>)?/(?P<object><name>)|[^;\n]{1,300}); '
      - '[^,\n]{1,200}, Kind=(?P<kind><name>)\): (?:errors:\n  )?\.(?P<field>(?:[A-Za-z0-9_.]|<keys>){1,200}): '
      - 'duplicate entries for key \['
    what: two items of {field} in one {kind} have the same key
    next: "Take one of them out: a server-side apply refuses what a client-side one let pass."

# The tool gets no answer: its kubeconfig, the login program, a certificate, a proxy.
access:
  - id: login-program-missing
    pattern: '<login>exec: (?:executable|fork/exec) <program>(?: not found|: [a-z])'
    what: the kubeconfig's login program {program} is not installed, or can't be started
    next: Install it and put it on PATH, or correct exec.command in the kubeconfig.

  - id: login-program-failed
    pattern: '<login>exec: executable <program> failed with exit code '
    what: the kubeconfig's login program {program} failed
    next: Log in again, or renew the credentials of the job. The program's own words are in the job log.

  - id: login-api-version
    pattern:
      - '<unusable>exec plugin: invalid apiVersion |'
      - '<login>(?:exec plugin is configured to use API version |'
      - 'decoding stdout: no kind "ExecCredential" is registered )'
    what: the apiVersion of the kubeconfig's login program is out of date, or not the one in which it answers
    next: >-
      Update the program and let it write the kubeconfig anew: exec.apiVersion is client.authentication.k8s.io/v1 or
      v1beta1.

  - id: login-wants-terminal
    pattern: '<login>exec plugin cannot support interactive mode'
    what: the kubeconfig's login program wants a terminal, and gets none
    next: Log in before, and set exec.interactiveMode in the kubeconfig to IfAvailable.

  - id: login-no-credentials
    pattern: '<login>'
    what: the kubeconfig's login program gave no credentials
    next: "Run it by hand: it has to print an ExecCredential, and nothing else."

  - id: auth-provider
    pattern: '<unusable>(?:The [a-z]{1,20} auth plugin has been removed|no Auth Provider found for name )'
    what: the kubeconfig logs in with an auth-provider that is not built in
    next: Install the provider's login program, and let it write the kubeconfig anew.

  - id: unknown-authority
    pattern: '<certificate>certificate signed by unknown authority'
    what: the cluster's certificate is signed by a certificate authority (CA) that is not known here
    next: Name the cluster's CA as certificate-authority in the kubeconfig; behind a proxy that opens TLS, the proxy's.

  - id: certificate-invalid
    pattern: '<certificate>'
    what: the cluster's certificate is not valid for this address, or at this time
    next: The job log says which. Correct server or tls-server-name in the kubeconfig, the clock, or the certificate.

  - id: proxy-login
    pattern: '<unanswered>Proxy Authentication Required'
    what: the proxy wants a login
    next: Give name and password in HTTPS_PROXY or the kubeconfig's proxy-url, or name the cluster in NO_PROXY.

  # Of a proxy that refuses, Go reports only the words of its status.
  - id: proxy-refuses
    pattern:
      - '<unanswered>(?:proxyconnect |socks connect |(?:Forbidden|Bad Gateway|Service Unavailable|Gateway Timeout)\b)'
    what: the proxy does not connect to the cluster
    next: Check HTTPS_PROXY or the kubeconfig's proxy-url, and what the proxy allows; or name the cluster in NO_PROXY.

  - id: current-context-missing
    pattern: '<configuration>context was not found for specified context: (?P<context>[\w.:/@-]{1,300})<end>'
    what: the kubeconfig has no context {context}, which it is to use
    next: "Choose one of `kubectl config get-contexts` as its current-context: `kubectl config use-context`."

  - id: certificate-file-missing
    pattern: '<configuration>unable to read (?:client-cert|client-key|certificate-authority) '
    what: the kubeconfig names a certificate or key file that can't be read
    next: "Which one stands in the job log. Give it to the job, or embed it: `kubectl config view --minify --flatten`."

  - id: kubeconfig-unusable
    pattern:
      - '<configuration>|<unusable>(?:error loading config file |unable to load root certificates|'
      - 'tls: (?:failed to find|failed to parse|private key) |invalid ''proxy-url'' |host must be a URL )'
    what: the kubeconfig can't be used
    next: What is wrong with it stands in the job log.
