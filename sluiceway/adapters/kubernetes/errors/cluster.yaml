# Errors that kubectl and helm both pass on: from the API server, and from client-go, the library that they share.
#
# ../../known_errors.py explains the format. Each entry needs an example: the tool's real output in
# tests/adapters/<tool>/stderr/, and the expected reason in tests/adapters/<tool>/errors.yaml.
# `{tool}` is kubectl or helm.

# `<name>` and `<keys>` are defined in table.py. Each adapter defines how its tool introduces an error:
#
#   <server>      before an answer of the API server
#   <denies>      before the message of a webhook
#   <refuses>     before the message of an admission policy
#   <invalid>     up to "is invalid", with the groups kind and object
#   <unmapped>    before a kind that is not served
#   <unusable>    before an error that kept the tool from sending a request
#   <unanswered>  before the cause of a failed request
#   <end>         after the whole error
parts:
  # Quoted text in place of a name that is not a valid name. It is never captured: it may be a misplaced value.
  odd name: '(?>[^"\\\n]|\\.){0,2000}+'
  quoted: '"[^"\n]{0,400}"'
  program: '(?:[^\n:]{0,1000}/)?(?P<program>[\w.+ -]{1,200})'
  login: '<unanswered>getting credentials: '
  certificate: '<unanswered>(?:tls: failed to verify certificate: )?x509: '
  configuration: '(?:Error in configuration: (?:\n\* )?|<unusable>invalid configuration: \[?)'

# Phrases that depend on which names were captured. The first alternative whose names are all known is used.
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
    what: a Pod needs the ServiceAccount {object}, which does not exist yet, so its dry run fails
    next: Move the ServiceAccount to a separate stack, and list that stack in dependsOn.

  # The server looks up the role to see what a binding grants. If the role is missing, the error says "rolebindings".
  - id: role-missing
    pattern: '<server>(?:cluster)?rolebindings\.rbac\.authorization\.k8s\.io "(?P<object><name>)" not found<end>'
    detail: needs-earlier-object
    what: >-
      a binding needs the Role or ClusterRole {object}, which does not exist yet, and the kubeconfig's user may bind
      only existing roles
    next: >-
      Move the role to a separate stack, and list that stack in dependsOn. Or grant the user the verb bind on the role.

  - id: pod-class-missing
    pattern:
      - '<server>pods "<name>" is forbidden: (?:no|pod rejected:) (?P<kind>PriorityClass|RuntimeClass) '
      - '(?:with name |")(?P<object><name>)(?: was|" not) found<end>'
    detail: needs-earlier-object
    what: a Pod needs the {kind} {object}, which does not exist yet
    next: Move it to a separate stack, and list that stack in dependsOn.

  - id: namespace-missing
    pattern: '<server>namespaces "(?P<namespace><name>)" not found<end>'
    detail: namespace-missing
    what: the namespace {namespace} is not there
    next: Add the Namespace to the manifests, or to a separate stack that is listed in dependsOn.

  - id: namespace-terminating
    pattern:
      - '<server><name> "<name>" is forbidden: unable to create new content in namespace (?P<namespace><name>) because '
      - 'it is being terminated<end>'
    what: the namespace {namespace} is being deleted
    next: Wait until it is deleted and has been created again.

  - id: managed-fields-stated
    pattern: '<server>metadata\.managedFields must be nil<end>'
    what: a manifest sets metadata.managedFields
    next: &exported >-
      Remove uid, resourceVersion and managedFields from the manifest: they belong to the cluster it was exported from.

  - id: uid-of-another
    pattern: '<invalid>: metadata\.uid: Invalid value: '
    what: the manifest of {kind} {object} sets the metadata.uid of another object
    next: *exported

  - id: uid-unknown
    pattern: '<denies>Operation cannot be fulfilled on (?P<resource><name>) "(?P<object><name>)": uid mismatch: '
    what: the manifest of {it} sets the metadata.uid of an object that is not in this cluster
    next: *exported

  # The repeated group steps over quoted values, so that words inside a value do not count.
  - id: immutable-field
    pattern:
      - '<invalid>:(?: spec: Forbidden: (?:updates to statefulset spec for|pod updates may not change) fields other|'
      - ' [A-Za-z.]{1,80}: Forbidden: (?:[A-Za-z.]{1,80} is immutable after creation|updates to [A-Za-z]{1,80} are |'
      - 'may not be changed in an update|pod updates may not add )|'
      - '(?:[^"\n]|"(?>[^"\\\n]|\\.)*+"?+|\n\* )*?: (?:field is immutable(?: when `immutable` is set)?|'
      - 'may not change once set|cannot change roleRef)<end>)'
    detail: immutable-field
    what: "{kind} {object} would change a field that can't be changed in place"
    next: "Keep the field as it is: {tool} never replaces an object."
    next_by_kind: # How to proceed without losing the object's data.
      PersistentVolumeClaim: >-
        Do not delete the claim: its data may be deleted with it. It can grow once it is bound; for any other change,
        add a claim with another name, and copy the data before the old one leaves the stack.
      PersistentVolume: >-
        Do not delete the volume: its data may be deleted with it. Add one with another name, and copy the data before
        the old one leaves the stack.
      StatefulSet: >-
        Or delete it with `kubectl delete statefulset NAME --cascade=orphan`, which leaves its pods and volume claims as
        they are, and deploy again.
      CustomResourceDefinition: "Do not delete it: that would delete every object of its kind."
      Service: "Or delete it by hand and deploy again. It then loses its addresses, including that of a load balancer."
      Job: "Or delete it by hand once it has ended, and deploy again. The Job then runs again."
      Secret: Or back up its data, which may be the only copy, then delete it by hand and deploy again.
      ConfigMap: Or back up its data, which may be the only copy, then delete it by hand and deploy again.
      Deployment: "Or delete it by hand and deploy again. What it runs or grants is unavailable in between."
      DaemonSet: "Or delete it by hand and deploy again. What it runs or grants is unavailable in between."
      RoleBinding: "Or delete it by hand and deploy again. What it runs or grants is unavailable in between."
      ClusterRoleBinding: "Or delete it by hand and deploy again. What it runs or grants is unavailable in between."
      other: "Deleting it by hand and deploying again loses everything that it contains or owns, so check that first."

  - id: no-right
    pattern:
      - '<server>(?P<resource><name>)(?: "(?P<object><name>)")? is forbidden: '
      - 'User "[^"\n]{1,300}" cannot (?P<verb>[a-z]{1,20}) resource'
    detail: denied
    what: the kubeconfig's user may not {verb} {resource}{which}
    next: "Grant that permission. See Permissions in the docs."

  - id: webhook-denies
    pattern: '<denies>admission webhook "(?P<webhook><name>)" denied the request'
    detail: denied
    what: the admission webhook {webhook} denied {it}
    next: See the job log for the webhook's message.

  - id: policy-denies
    pattern:
      - '<refuses>(?P<resource><name>) "(?:(?P<object><name>)|<odd name>)" is (?:invalid: |forbidden): '
      - 'ValidatingAdmissionPolicy ''(?P<policy><name>)'' with binding ''(?P<binding><name>)'' denied request'
    detail: denied
    what: the admission policy {policy} denied {it}
    next: See the job log for the policy's message.

  - id: quota-exceeded
    pattern: '<server>(?P<resource><name>) "(?P<object><name>)" is forbidden: exceeded quota: (?P<quota><name>), '
    detail: denied
    what: the quota {quota} has no room for {it}
    next: Raise the ResourceQuota, or free up some of it. The job log shows the usage and the limit.

  - id: escalation
    pattern:
      - '<server>(?P<resource><name>) "(?P<object><name>)" is forbidden: user [^\n]{1,9000} is attempting to grant '
    detail: denied
    what: "{it} grants permissions that the kubeconfig's user does not have"
    next: >-
      Grant the user those permissions, or the verbs escalate and bind. `kubectl auth can-i --list` shows what it has.

  - id: forbidden
    pattern: '<server>(?P<resource><name>) "(?P<object><name>)" is forbidden'
    detail: denied
    what: the cluster forbids {object} ({resource})
    next: "The job log shows why. The cause may be a quota or an admission rule."

  - id: webhook-down
    pattern: '<server>Internal error occurred: failed calling webhook "(?P<webhook><name>)": '
    what: the admission webhook {webhook} can't be called
    next: &webhook-down Check that the webhook's server is running. The job log shows why the call failed.

  - id: conversion-webhook-down
    pattern:
      - '<server>(?:[^"\n]{1,1000}?: )?conversion webhook for (?P<group><name>)/<name>, Kind=(?P<kind><name>) failed'
    what: the conversion webhook of {kind} ({group}) can't be called
    next: *webhook-down

  - id: default-kept
    pattern:
      - '<invalid>: (?P<field>spec\.(?:strategy|updateStrategy)\.rollingUpdate): '
      - '(?:Forbidden: may not be specified when |Invalid value: [^\n]{1,400}: only allowed for )'
    what: "the cluster refuses {kind} {object} as invalid: {field} is not allowed with this type of strategy"
    next: >-
      If the manifest does not set that field, the server filled it in and keeps it. Revert the change, add the field
      with all its current values (`kubectl get -o yaml`), and deploy once. Then make the change again and remove the
      field.

  # The names of the fields are read from the rest of the error by `table.py`.
  - id: invalid
    pattern: '<invalid>'
    what: the cluster refuses {kind} {object} as invalid{at}
    next: The job log shows why.

  - id: kind-unknown
    pattern:
      - '<unmapped>no matches for kind "(?P<kind><name>)" in version '
      - '"(?P<version>[A-Za-z0-9.-]{1,200}/?[A-Za-z0-9.-]{0,60})"'
    detail: kind-unknown
    what: the cluster serves no kind {kind} in {version}
    next: >-
      Correct its apiVersion, or move its CustomResourceDefinition to a separate stack and list that stack in dependsOn.

  - id: odd-kind
    pattern: '<unmapped>no matches for kind "|<denies>unable to decode "[^"\n]*": Object ''Kind'' is missing in '
    detail: kind-unknown
    what: an object has a kind or apiVersion that no cluster serves
    next: Check its kind and apiVersion for a space, an extra slash or an invisible character.

  - id: odd-name
    pattern: '<denies>invalid resource name "'
    what: an object has an invalid name
    next: "Correct metadata.name: most kinds allow lower-case letters, digits, `-` and `.`."

  - id: odd-namespace
    pattern: '<server>namespaces "<odd name>" not found<end>|<denies>invalid namespace "'
    what: an object has an invalid namespace
    next: "Correct metadata.namespace: it may contain lower-case letters, digits and `-`."

  - id: sops-field
    pattern:
      - '<server>failed to create typed patch object \((?:(?:<name>)?/(?P<object><name>)|[^;\n]{1,300}); '
      - '[A-Za-z0-9./-]{1,200}, Kind=(?P<kind><name>)\): (?:errors:\n  )?\.sops: field not declared in schema<end>'
    what: "a {kind} is encrypted with SOPS, and its kind has no field sops, so nothing in the cluster decrypts it"
    next: "Check that `sops decrypt` can read its file. In a chart, move the secret values to an encrypted values file."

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
    next: "Remove one of them. A client-side apply accepts such duplicates, but a server-side apply does not."

# The tool gets no answer, because of its kubeconfig, the login program, a certificate or a proxy.
access:
  - id: login-program-missing
    pattern: '<login>exec: (?:executable|fork/exec) <program>(?: not found|: [a-z])'
    what: the kubeconfig's login program {program} is not installed, or can't be started
    next: Install it and put it on PATH, or correct exec.command in the kubeconfig.

  - id: login-program-failed
    pattern: '<login>exec: executable <program> failed with exit code '
    what: the kubeconfig's login program {program} failed
    next: Log in again, or renew the credentials of the job. The program's output is in the job log.

  - id: login-api-version
    pattern:
      - '<unusable>exec plugin: invalid apiVersion |'
      - '<login>(?:exec plugin is configured to use API version |'
      - 'decoding stdout: no kind "ExecCredential" is registered )'
    what: the apiVersion of the kubeconfig's login program is outdated, or differs from that of the program's answer
    next: >-
      Update the program and let it write the kubeconfig again. exec.apiVersion must be client.authentication.k8s.io/v1
      or v1beta1.

  - id: login-wants-terminal
    pattern: '<login>exec plugin cannot support interactive mode'
    what: the kubeconfig's login program needs a terminal, but there is none
    next: Log in first, and set exec.interactiveMode in the kubeconfig to IfAvailable.

  - id: login-no-credentials
    pattern: '<login>'
    what: the kubeconfig's login program returned no credentials
    next: "Run it by hand: it has to print an ExecCredential, and nothing else."

  - id: auth-provider
    pattern: '<unusable>(?:The [a-z]{1,20} auth plugin has been removed|no Auth Provider found for name )'
    what: the kubeconfig logs in with an auth-provider that is not built in
    next: Install the provider's login program, and let it write the kubeconfig again.

  - id: unknown-authority
    pattern: '<certificate>certificate signed by unknown authority'
    what: the cluster's certificate is signed by a certificate authority (CA) that is not known here
    next: Set certificate-authority in the kubeconfig to the cluster's CA, or to the proxy's if it intercepts TLS.

  - id: certificate-invalid
    pattern: '<certificate>'
    what: the cluster's certificate is not valid for this address, or at this time
    next: The job log says which. Correct server or tls-server-name in the kubeconfig, the clock, or the certificate.

  - id: proxy-login
    pattern: '<unanswered>Proxy Authentication Required'
    what: the proxy requires a login
    next: Add the user and password to HTTPS_PROXY or the kubeconfig's proxy-url, or add the cluster to NO_PROXY.

  # If a proxy refuses, Go reports only the text of the HTTP status.
  - id: proxy-refuses
    pattern:
      - '<unanswered>(?:proxyconnect |socks connect |(?:Forbidden|Bad Gateway|Service Unavailable|Gateway Timeout)\b)'
    what: the proxy does not connect to the cluster
    next: Check HTTPS_PROXY or the kubeconfig's proxy-url, and what the proxy allows. Or add the cluster to NO_PROXY.

  - id: current-context-missing
    pattern: '<configuration>context was not found for specified context: (?P<context>[\w.:/@-]{1,300})<end>'
    what: the context {context} is selected, but the kubeconfig does not define it
    next: "List the contexts with `kubectl config get-contexts`, and select one with `kubectl config use-context`."

  - id: certificate-file-missing
    pattern: '<configuration>unable to read (?:client-cert|client-key|certificate-authority) '
    what: the kubeconfig names a certificate or key file that can't be read
    next: "The job log names the file. Give it to the job, or embed it: `kubectl config view --minify --flatten`."

  - id: kubeconfig-unusable
    pattern:
      - '<configuration>|<unusable>(?:error loading config file |unable to load root certificates|'
      - 'tls: (?:failed to find|failed to parse|private key) |invalid ''proxy-url'' |host must be a URL )'
    what: the kubeconfig can't be used
    next: The job log shows what is wrong.
