# The reason expected for each file in stderr/: what kubectl v1.34.0 and v1.37.1 wrote on real servers. A file is named
# after what was done, and the command that failed. ../kubernetes/test_errors.py runs them.
#
#   entry   the id of the entry in the adapter's errors.yaml that matches; left out where none does
#   what    the reason's words behind "… exited with code 2: "
#   next    the next step, where it is not simply that of the entry
#   names, detail, kind   as in the reason; left out where they are empty, or the kind is tool-error

authority-name.apply:
  entry: certificate-invalid
  what: the cluster's certificate is not valid for this address, or at this time
authority.diff:
  entry: unknown-authority
  what: the cluster's certificate is signed by a certificate authority (CA) that is not known here
config-context.diff:
  entry: current-context-missing
  what: the context gone is selected, but the kubeconfig does not define it
  names: {context: gone}
config-files.diff:
  entry: certificate-file-missing
  what: the kubeconfig names a certificate or key file that can't be read
config-shape.diff:
  entry: kubeconfig-unusable
  what: the kubeconfig can't be used
conflict-clientside.diff:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-client-side-apply) owns data.a that the manifests set
  names: {manager: kubectl-client-side-apply, field: data.a, object: ConfigMap csa}
conflict-created.diff:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-patch) owns data.a that the manifests set
  names: {manager: kubectl-patch, field: data.a, object: ConfigMap cs}
conflict-list.apply:
  entry: conflict
  detail: conflict
  what: another field manager (team-a) owns spec.externalIPs, spec.ports[].targetPort that the manifests set
  names: {manager: team-a, field: "spec.externalIPs, spec.ports[].targetPort"}
conflict-list.diff:
  entry: conflict
  detail: conflict
  what: another field manager (team-a) owns spec.externalIPs, spec.ports[].targetPort that the manifests set
  names: {manager: team-a, field: "spec.externalIPs, spec.ports[].targetPort", object: Service svc}
conflict-managers.apply:
  entry: conflict
  detail: conflict
  what: >-
    another field manager (kubectl, team-a) owns spec.replicas, spec.template.spec.containers[].image,
    spec.template.spec.containers[].env[].value that the manifests set
  names:
    manager: kubectl, team-a
    field: spec.replicas, spec.template.spec.containers[].image, spec.template.spec.containers[].env[].value
conflict-managers.diff:
  entry: conflict
  detail: conflict
  what: >-
    another field manager (kubectl, team-a) owns spec.replicas, spec.template.spec.containers[].image,
    spec.template.spec.containers[].env[].value that the manifests set
  names:
    manager: kubectl, team-a
    field: spec.replicas, spec.template.spec.containers[].image, spec.template.spec.containers[].env[].value
    object: Deployment web
conflict-many.diff:
  entry: conflict
  detail: conflict
  what: >-
    another field manager (team-a) owns spec.replicas, spec.template.spec.containers[].image,
    spec.template.spec.containers[].env[].value that the manifests set
  names:
    manager: team-a
    field: spec.replicas, spec.template.spec.containers[].image, spec.template.spec.containers[].env[].value
    object: Deployment web
conflict-one.apply:
  entry: conflict
  detail: conflict
  what: another field manager (team-a) owns spec.replicas that the manifests set
  names: {manager: team-a, field: spec.replicas}
conflict-one.diff:
  entry: conflict
  detail: conflict
  what: another field manager (team-a) owns spec.replicas that the manifests set
  names: {manager: team-a, field: spec.replicas, object: Deployment web}
conflict-secret.apply:
  entry: conflict
  detail: conflict
  what: another field manager (team-a) owns stringData that the manifests set
  names: {manager: team-a, field: stringData}
conflict-secret.diff:
  entry: conflict
  detail: conflict
  what: another field manager (team-a) owns stringData that the manifests set
  names: {manager: team-a, field: stringData, object: Secret sec}
conflict-two.apply:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-create) owns data that the manifests set
  names: {manager: kubectl-create, field: data}
context.apply:
  entry: context-missing
  what: the kubeconfig has no context CANARYctx
  names: {context: CANARYctx}
conversion.apply:
  entry: conversion-webhook-down
  what: the conversion webhook of Part (errors.example.com) can't be called
  names: {group: errors.example.com, kind: Part}
conversion.diff:
  entry: conversion-webhook-down
  what: the conversion webhook of Part (errors.example.com) can't be called
  names: {group: errors.example.com, kind: Part}
crd-enum.apply:
  entry: invalid
  what: "the cluster refuses Gadget g as invalid: spec.mode"
  names: {kind: Gadget, object: g, field: spec.mode}
crd-field.apply:
  entry: unknown-field
  what: Gadget has no field spec.CANARYFIELD in the cluster's schema
  names: {object: g, version: units.example.com/v1, kind: Gadget, field: spec.CANARYFIELD}
crd-rule.apply:
  entry: invalid
  what: "the cluster refuses Gadget g as invalid: spec.mode"
  names: {kind: Gadget, object: g, field: spec.mode}
csa-port.diff:
  entry: invalid
  what: "the cluster refuses Service dns as invalid: spec.ports[0].name, spec.ports[1].name"
  names: {kind: Service, object: dns, field: "spec.ports[0].name, spec.ports[1].name"}
delete-forbidden.get:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not delete configmaps (kube-root-ca.crt)
  names: {resource: configmaps, object: kube-root-ca.crt, verb: delete}
empty.apply:
  next: See its error in the job log.
export-managed.apply:
  entry: managed-fields-stated
  what: a manifest sets metadata.managedFields
export-uid.apply:
  entry: uid-of-another
  what: the manifest of ConfigMap web sets the metadata.uid of another object
  names: {kind: ConfigMap, object: web}
first-apply.diff:
  entry: conflict
  detail: conflict
  what: another field manager (before-first-apply) owns data.k that the manifests set
  names: {manager: before-first-apply, field: data.k, object: ConfigMap bare}
flag.diff:
  next: See its error in the job log.
forbidden.apply:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not patch configmaps (x)
  names: {resource: configmaps, object: x, verb: patch}
forbidden.diff:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not get configmaps (x)
  names: {resource: configmaps, object: x, verb: get}
generate.diff:
  next: See its error in the job log.
get-forbidden.get:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not get configmaps (x)
  names: {resource: configmaps, object: x, verb: get}
get-host.get:
  entry: unreachable
  what: the cluster can't be reached
get-kind.get:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
get-nokubeconfig.get:
  entry: unreachable
  what: the cluster can't be reached
get-notfound.get:
  entry: namespace-missing
  detail: namespace-missing
  what: the namespace nowhere is not there
  names: {namespace: nowhere}
get-refused.get:
  entry: unreachable
  what: the cluster can't be reached
get-resource.get:
  next: See its error in the job log.
get-timeout.get:
  entry: unreachable
  what: the cluster can't be reached
get-token.get:
  entry: unauthorized
  detail: denied
  what: the cluster rejected the kubeconfig's credentials
get-unavailable.get:
  entry: api-unavailable
  what: the server for a part of the cluster's API does not answer
host.apply:
  entry: unreachable
  what: the cluster can't be reached
host.diff:
  entry: unreachable
  what: the cluster can't be reached
immutable-address.diff:
  entry: immutable-field
  detail: immutable-field
  what: Service web would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Or delete it by hand and deploy again. It then loses its addresses, including that of a load balancer.
  names: {kind: Service, object: web}
immutable-claim.diff:
  entry: immutable-field
  detail: immutable-field
  what: PersistentVolumeClaim web would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Do not delete the claim: its data may be deleted with it. It can
    grow once it is bound; for any other change, add a claim with another name, and copy the data before the old one leaves
    the stack.
  names: {kind: PersistentVolumeClaim, object: web}
immutable-configmap.apply:
  entry: immutable-field
  detail: immutable-field
  what: ConfigMap im would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Or back up its data, which may be the only copy, then delete it by hand and deploy again.
  names: {kind: ConfigMap, object: im}
immutable-containers.diff:
  entry: immutable-field
  detail: immutable-field
  what: Pod web would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Deleting it by hand and deploying again loses everything that it contains or owns, so check that first.
  names: {kind: Pod, object: web}
immutable-job.apply:
  entry: immutable-field
  detail: immutable-field
  what: Job job would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Or delete it by hand once it has ended, and deploy again. The Job then runs again.
  names: {kind: Job, object: job}
immutable-parameters.diff:
  entry: immutable-field
  detail: immutable-field
  what: StorageClass units would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Deleting it by hand and deploying again loses everything that it contains or owns, so check that first.
  names: {kind: StorageClass, object: units}
immutable-priority.diff:
  entry: immutable-field
  detail: immutable-field
  what: PriorityClass units would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Deleting it by hand and deploying again loses everything that it contains or owns, so check that first.
  names: {kind: PriorityClass, object: units}
immutable-role.diff:
  entry: immutable-field
  detail: immutable-field
  what: RoleBinding web would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Or delete it by hand and deploy again. What it runs or grants is unavailable in between.
  names: {kind: RoleBinding, object: web}
immutable-secret-type.apply:
  entry: immutable-field
  detail: immutable-field
  what: Secret sec2 would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Or back up its data, which may be the only copy, then delete it by hand and deploy again.
  names: {kind: Secret, object: sec2}
immutable.apply:
  entry: immutable-field
  detail: immutable-field
  what: Deployment web would change a field that can't be changed in place
  next: >-
    Keep the field as it is: kubectl never replaces an object. Or delete it by hand and deploy again. What it runs or grants is unavailable in between.
  names: {kind: Deployment, object: web}
invalid-name.apply:
  entry: invalid
  what: "the cluster refuses ConfigMap with an unusual name as invalid: metadata.name"
  names: {kind: ConfigMap, field: metadata.name}
invalid.apply:
  entry: invalid
  what: "the cluster refuses Service bad as invalid: spec.ports[0].name, spec.ports[0].port, spec.ports[0].targetPort"
  names: {kind: Service, object: bad, field: "spec.ports[0].name, spec.ports[0].port, spec.ports[0].targetPort"}
item-twice.diff:
  entry: duplicate-key
  what: two items of spec.template.spec.containers[].env in one Deployment have the same key
  names: {object: web, kind: Deployment, field: "spec.template.spec.containers[].env"}
items-twice.diff:
  entry: duplicate-key
  what: two items of spec.template.spec.containers in one Deployment have the same key
  names: {object: web, kind: Deployment, field: spec.template.spec.containers}
kind-core.diff:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in v1
  names: {kind: Widget, version: v1}
kind-remembered.diff:
  entry: version-not-served
  detail: kind-unknown
  what: the cluster no longer serves the API version of g (gadgets.example.com)
  names: {resource: gadgets.example.com, object: g}
kind-space.diff:
  entry: odd-kind
  detail: kind-unknown
  what: an object has a kind or apiVersion that no cluster serves
kind-two.diff:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
kind.apply:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
kustomize-directory.get:
  entry: directory-without-kustomization
  what: a kustomization names sub, a directory without a kustomization
  names: {file: sub}
kustomize-field.get:
  entry: unknown-kustomization-field
  what: a kustomization has a field resourcess, which this kustomize doesn't know
  names: {field: resourcess}
kustomize-helm.get:
  entry: helm-chart
  what: the kustomization uses a Helm chart, which kubectl does not render
kustomize-literal.get:
  entry: bad-literal
  what: a literal of a generator in the kustomization is not written as key=value
kustomize-malformed.get:
  entry: malformed-yaml
  what: cm.yaml, which a kustomization reads, can't be read as YAML
  names: {file: cm.yaml}
kustomize-missing-below.get:
  entry: file-missing
  what: a kustomization names gone.yaml, which does not exist
  names: {file: gone.yaml}
kustomize-missing-env.get:
  entry: file-missing
  what: a kustomization names gone.env, which does not exist
  names: {file: gone.env}
kustomize-missing-key.get:
  entry: generator-file-missing
  what: a generator of the kustomization names a file that does not exist
kustomize-missing-patch.get:
  entry: file-missing
  what: a kustomization names p.yaml, which does not exist
  names: {file: p.yaml}
kustomize-missing.get:
  entry: file-missing
  what: a kustomization names CANARY.yaml, which does not exist
  names: {file: CANARY.yaml}
kustomize-outside.get:
  entry: file-outside
  what: a kustomization names ../base/cm.yaml, a file outside of its directory
  names: {file: ../base/cm.yaml}
kustomize-patch-inline.get:
  entry: bad-inline-patch
  what: an inline patch in the kustomization can't be used
kustomize-patch.get:
  entry: patch-without-target
  what: a patch targets Deployment web.x, which is not among the kustomization's resources
  names: {kind: Deployment, object: web.x}
kustomize-remote-git.get:
  entry: remote-base
  what: a remote base of the kustomization can't be fetched
kustomize-remote.get:
  entry: remote-base
  what: a remote base of the kustomization can't be fetched
kustomize-twice.get:
  entry: resource-twice
  what: ConfigMap a is declared twice in the files that a kustomization reads
  names: {kind: ConfigMap, object: a}
list-forbidden.get:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not list configmaps
  names: {resource: configmaps, verb: list}
login-answer.diff:
  entry: login-no-credentials
  what: the kubeconfig's login program returned no credentials
login-failed.diff:
  entry: login-program-failed
  what: the kubeconfig's login program sh failed
  names: {program: sh}
login-missing.diff:
  entry: login-program-missing
  what: the kubeconfig's login program no-such-login-tool is not installed, or can't be started
  names: {program: no-such-login-tool}
login-old.diff:
  entry: login-api-version
  what: the apiVersion of the kubeconfig's login program is outdated, or differs from that of the program's answer
login-other.diff:
  entry: login-api-version
  what: the apiVersion of the kubeconfig's login program is outdated, or differs from that of the program's answer
login-path.apply:
  entry: login-program-missing
  what: the kubeconfig's login program login is not installed, or can't be started
  names: {program: login}
login-provider.diff:
  entry: auth-provider
  what: the kubeconfig logs in with an auth-provider that is not built in
login-terminal.diff:
  entry: login-wants-terminal
  what: the kubeconfig's login program needs a terminal, but there is none
mismatch.apply:
  entry: other-namespace
  what: an object names the namespace other, but options.namespace is units
  names: {found: other, namespace: units}
modified-inventory.apply:
  entry: inventory-modified
  what: "the stack's inventory sluiceway-0123456789abcdef was changed in the meantime: another deploy of the stack ran"
  names: {inventory: sluiceway-0123456789abcdef}
modified-inventory.diff:
  entry: inventory-modified
  what: "the stack's inventory sluiceway-0123456789abcdef was changed in the meantime: another deploy of the stack ran"
  names: {inventory: sluiceway-0123456789abcdef}
modified.apply:
  entry: object-modified
  what: web was changed by someone else in the meantime
  names: {object: web}
modified.diff:
  entry: object-modified
  what: web was changed by someone else in the meantime
  names: {object: web}
name-namespace.diff:
  entry: odd-namespace
  what: an object has an invalid namespace
name-slash.diff:
  entry: odd-name
  what: an object has an invalid name
name-tab.diff:
  entry: invalid
  what: "the cluster refuses ConfigMap with an unusual name as invalid: metadata.name"
  names: {kind: ConfigMap, field: metadata.name}
name-too-long.diff:
  entry: name-too-long
  what: >-
    kubectl diff writes each object to a file, and this file name is too long:
    v1.ConfigMap.default.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  names:
    file: v1.ConfigMap.default.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
no-diff.diff:
  kind: tool-missing
  what: "diff can't be started: it is not on PATH, or not executable"
  next: Install diff and put it on PATH.
  names: {tool: diff}
nodeports.apply:
  entry: invalid
  what: "the cluster refuses Service two as invalid: spec.ports[0].nodePort"
  names: {kind: Service, object: two, field: "spec.ports[0].nodePort"}
old-type.diff:
  entry: live-object-misfits
  what: W x in the cluster no longer fits the schema of its kind
  names: {object: x, kind: W}
old-version.diff:
  entry: field-lacks-in-old-version
  what: an object moves to another apiVersion and has a field that its old version lacks
ondelete.diff:
  entry: default-kept
  what: >-
    the cluster refuses StatefulSet db as invalid: spec.updateStrategy.rollingUpdate is not allowed with this type of strategy
  names: {kind: StatefulSet, object: db, field: spec.updateStrategy.rollingUpdate}
patch-forbidden.apply:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not patch configmaps (kube-root-ca.crt)
  names: {resource: configmaps, object: kube-root-ca.crt, verb: patch}
podsecurity.apply:
  entry: forbidden
  detail: denied
  what: the cluster forbids p (pods)
  names: {resource: pods, object: p}
policy-inventory.diff:
  entry: policy-denies
  detail: denied
  what: >-
    the admission policy errors denied sluiceway-0123456789abcdef (configmaps); this ConfigMap is the stack's
    inventory, which prune needs
  next: >-
    See the job log for the policy's message. Add the required metadata with the options inventoryLabels and
    inventoryAnnotations.
  names:
    resource: configmaps
    object: sluiceway-0123456789abcdef
    policy: errors
    binding: errors
    inventory: sluiceway-0123456789abcdef
policy.apply:
  entry: policy-denies
  detail: denied
  what: the admission policy units-policy denied pol (configmaps)
  names: {resource: configmaps, object: pol, policy: units-policy, binding: units-binding}
priority.diff:
  entry: pod-class-missing
  detail: needs-earlier-object
  what: a Pod needs the PriorityClass high, which does not exist yet
  names: {kind: PriorityClass, object: high}
proxy-forbids.apply:
  entry: proxy-refuses
  what: the proxy does not connect to the cluster
proxy-login.diff:
  entry: proxy-login
  what: the proxy requires a login
quota-inventory.apply:
  entry: quota-exceeded
  detail: denied
  what: >-
    the quota q has no room for sluiceway-0123456789abcdef (configmaps); this ConfigMap is the stack's
    inventory, which prune needs
  next: Make room for one more ConfigMap in the ResourceQuota.
  names: {resource: configmaps, object: sluiceway-0123456789abcdef, quota: q, inventory: sluiceway-0123456789abcdef}
quota.apply:
  entry: quota-exceeded
  detail: denied
  what: the quota q has no room for x2 (configmaps)
  names: {resource: configmaps, object: x2, quota: q}
recreate.diff:
  entry: default-kept
  what: >-
    the cluster refuses Deployment web as invalid: spec.strategy.rollingUpdate is not allowed with this type of strategy
  names: {kind: Deployment, object: web, field: spec.strategy.rollingUpdate}
refused.apply:
  entry: unreachable
  what: the cluster can't be reached
refused.diff:
  entry: unreachable
  what: the cluster can't be reached
role-more.diff:
  entry: escalation
  detail: denied
  what: reader (roles.rbac.authorization.k8s.io) grants permissions that the kubeconfig's user does not have
  names: {resource: roles.rbac.authorization.k8s.io, object: reader}
role.diff:
  entry: role-missing
  detail: needs-earlier-object
  what: >-
    a binding needs the Role or ClusterRole reader, which does not exist yet, and the kubeconfig's user may bind only existing roles
  names: {object: reader}
same-nodeport.diff:
  entry: same-node-port
  what: two ports of one Service would have the same nodePort
secret-base64.apply:
  entry: not-base64
  what: a value of Secret s is not base64
  names: {object: s, kind: Secret}
secret-number.apply:
  entry: wrong-type
  what: a value of Secret s has the wrong type for its field
  names: {object: s, kind: Secret}
serviceaccount.apply:
  entry: service-account-missing
  detail: needs-earlier-object
  what: a Pod needs the ServiceAccount mysa, which does not exist yet, so its dry run fails
  names: {object: mysa}
sops-field.diff:
  entry: sops-field
  what: a Widget is encrypted with SOPS, and its kind has no field sops, so nothing in the cluster decrypts it
  names: {object: s, kind: Widget}
terminating.apply:
  entry: namespace-terminating
  what: the namespace units-wh is being deleted
  names: {namespace: units-wh}
token.apply:
  entry: unauthorized
  detail: denied
  what: the cluster rejected the kubeconfig's credentials
uid.apply:
  entry: uid-unknown
  what: the manifest of copy (configmaps) sets the metadata.uid of an object that is not in this cluster
  names: {resource: configmaps, object: copy}
unknown-field.apply:
  entry: unknown-field
  what: Deployment has no field spec.replicass in the cluster's schema
  names: {object: web, version: apps/v1, kind: Deployment, field: spec.replicass}
unknown-item-field.diff:
  entry: unknown-field
  what: Deployment has no field spec.template.spec.containers[].imagee in the cluster's schema
  names: {object: web, version: apps/v1, kind: Deployment, field: "spec.template.spec.containers[].imagee"}
webhook-conflict.apply:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied it
  names: {webhook: units.example.com}
webhook-conflict.diff:
  entry: diff-crashed
  what: it crashed, which happens when the cluster reports a conflict for a new object
webhook-down.apply:
  entry: webhook-down
  what: the admission webhook units.example.com can't be called
  names: {webhook: units.example.com}
webhook-invalid.apply:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied it
  names: {webhook: units.example.com}
webhook-lines.apply:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied it
  names: {webhook: units.example.com}
webhook-notfound.apply:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied it
  names: {webhook: units.example.com}
webhook-sentence.diff:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied it
  names: {webhook: units.example.com}
webhook-warning.apply:
  next: See its error in the job log.
webhook.apply:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied it
  names: {webhook: units.example.com}
wrong-annotation.diff:
  entry: wrong-type-in-metadata
  what: a value in metadata.annotations is not of the type string
  names: {field: metadata.annotations, expected: string}
wrong-item.diff:
  entry: wrong-type-of-field
  what: rules[].verbs of ClusterRole a:b is not of the type list
  names: {object: a:b, kind: ClusterRole, field: "rules[].verbs", expected: list}
wrong-type.apply:
  entry: wrong-type-of-field
  what: spec.replicas of Deployment web is not of the type numeric
  names: {object: web, kind: Deployment, field: spec.replicas, expected: numeric}
wrong-types.diff:
  entry: wrong-type-of-field
  what: data.log-level of ConfigMap a is not of the type string
  names: {object: a, kind: ConfigMap, field: data.log-level, expected: string}
