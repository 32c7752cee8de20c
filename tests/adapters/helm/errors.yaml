# The reason expected for each file in stderr/: what helm v3.18.0 and v4.3.0 wrote on real servers. A file is named
# after what was done, the command that failed, and the version; a row without a version serves all versions.
# The release is `web` in the namespace `shop`. ../kubectl/errors.yaml explains the keys.

chart.apiversion-diff:
  entry: chart-api-version
  what: the chart's apiVersion is not one that helm knows
chart.badversion-diff:
  entry: chart-metadata
  what: the version in Chart.yaml is missing or invalid
  names: {field: version}
chart.dependency-diff:
  entry: dependencies-missing
  what: the chart lists charts that are not in its charts directory (sub, other)
  names: {charts: "sub, other"}
chart.dependency-install:
  entry: dependencies-missing
  what: the chart lists charts that are not in its charts directory (sub, other)
  names: {charts: "sub, other"}
chart.dependency-upgrade:
  entry: dependencies-missing
  what: the chart lists charts that are not in its charts directory (sub, other)
  names: {charts: "sub, other"}
chart.kube-diff-3.18.0:
  entry: kube-version
  what: the chart does not support Kubernetes v1.34.4 (kubeVersion in Chart.yaml)
  names: {found: v1.34.4}
chart.kube-diff-4.3.0:
  entry: kube-version
  what: the chart does not support Kubernetes v1.37.2 (kubeVersion in Chart.yaml)
  names: {found: v1.37.2}
chart.library-diff:
  entry: library-chart
  what: the chart is a library, which can't be installed
chart.nodirectory-diff:
  entry: chart-missing
  what: "the chart was not found: there is no Chart.yaml"
chart.noname-diff:
  entry: chart-metadata
  what: the name in Chart.yaml is missing or invalid
  names: {field: name}
chart.none-diff:
  entry: chart-missing
  what: "the chart was not found: there is no Chart.yaml"
chart.noversion-diff:
  entry: chart-metadata
  what: the version in Chart.yaml is missing or invalid
  names: {field: version}
chart.schema-diff:
  entry: values-schema
  what: the values do not match the schema of the chart web
  names: {chart: web}
chart.schema-upgrade:
  entry: values-schema
  what: the values do not match the schema of the chart web
  names: {chart: web}
chart.yaml-diff:
  entry: chart-file-unreadable
  what: the chart's Chart.yaml can't be read
  names: {file: Chart.yaml}
cluster.authority-diff:
  entry: unknown-authority
  what: the cluster's certificate is signed by a certificate authority (CA) that is not known here
cluster.config-context-diff:
  entry: current-context-missing
  what: the context gone is selected, but the kubeconfig does not define it
  names: {context: gone}
cluster.config-files-diff:
  entry: certificate-file-missing
  what: the kubeconfig names a certificate or key file that can't be read
cluster.context:
  entry: context-missing
  what: the kubeconfig has no context CANARYctx
  names: {context: CANARYctx}
cluster.login-failed-diff:
  entry: login-program-failed
  what: the kubeconfig's login program sh failed
  names: {program: sh}
cluster.login-missing-diff:
  entry: login-program-missing
  what: the kubeconfig's login program no-such-login-tool is not installed, or can't be started
  names: {program: no-such-login-tool}
cluster.login-old-diff:
  entry: login-api-version
  what: the apiVersion of the kubeconfig's login program is outdated, or differs from that of the program's answer
cluster.nokubeconfig-diff:
  entry: unreachable
  what: the cluster can't be reached
cluster.proxy-login-diff:
  entry: proxy-login
  what: the proxy requires a login
cluster.unauthorized-diff:
  entry: unauthorized
  detail: denied
  what: the cluster does not know the kubeconfig's user
cluster.unauthorized-template:
  entry: unauthorized
  detail: denied
  what: the cluster does not know the kubeconfig's user
cluster.unauthorized-upgrade:
  entry: unauthorized
  detail: denied
  what: the cluster does not know the kubeconfig's user
cluster.unreachable-diff:
  entry: unreachable
  what: the cluster can't be reached
cluster.unreachable-get:
  entry: unreachable
  what: the cluster can't be reached
cluster.unreachable-template:
  entry: unreachable
  what: the cluster can't be reached
cluster.unreachable-upgrade:
  entry: unreachable
  what: the cluster can't be reached
conflict-cluster.upgrade:
  entry: conflict
  detail: rollback-failed
  what: >-
    another field manager (kubectl-label, kubectl-patch) owns metadata.labels.l, rules in ClusterRole units-role, which
    the chart sets; the rollback failed too
  names: {manager: "kubectl-label, kubectl-patch", field: "metadata.labels.l, rules", object: ClusterRole units-role}
conflict.fields:
  entry: conflict
  detail: rollback-failed
  what: >-
    another field manager (kubectl-patch) owns data.k, data.l in ConfigMap settings, which the chart sets; the rollback
    failed too
  names: {manager: kubectl-patch, field: "data.k, data.l", object: ConfigMap settings}
conflict.fields-plain:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-patch) owns data.k, data.l in ConfigMap settings, which the chart sets
  names: {manager: kubectl-patch, field: "data.k, data.l", object: ConfigMap settings}
conflict.list:
  entry: conflict
  detail: rollback-failed
  what: >-
    another field manager (kubectl-label, kubectl-set) owns metadata.labels.l, spec.template.spec.containers[].image,
    spec.template.spec.containers[].env[].value in Deployment web, which the chart sets; the rollback failed too
  names:
    manager: kubectl-label, kubectl-set
    field: metadata.labels.l, spec.template.spec.containers[].image, spec.template.spec.containers[].env[].value
    object: Deployment web
conflict.managers:
  entry: conflict
  detail: rollback-failed
  what: >-
    another field manager (kubectl-patch, team-a) owns data.k, data.l in ConfigMap settings, which the chart sets; the
    rollback failed too
  names: {manager: "kubectl-patch, team-a", field: "data.k, data.l", object: ConfigMap settings}
conflict.managers-plain:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-patch, team-a) owns data.k, data.l in ConfigMap settings, which the chart sets
  names: {manager: "kubectl-patch, team-a", field: "data.k, data.l", object: ConfigMap settings}
conflict.objects:
  entry: conflict
  detail: rollback-failed
  what: >-
    another field manager (kubectl-patch, kubectl-set) owns data.k, spec.template.spec.containers[].image,
    spec.template.spec.containers[].env[].value in ConfigMap settings, Deployment web, which the chart sets; the
    rollback failed too
  names:
    manager: kubectl-patch, kubectl-set
    field: data.k, spec.template.spec.containers[].image, spec.template.spec.containers[].env[].value
    object: ConfigMap settings, Deployment web
conflict.objects-plain:
  entry: conflict
  detail: conflict
  what: >-
    another field manager (kubectl-patch, kubectl-set) owns data.k, spec.template.spec.containers[].image,
    spec.template.spec.containers[].env[].value in ConfigMap settings, Deployment web, which the chart sets
  names:
    manager: kubectl-patch, kubectl-set
    field: data.k, spec.template.spec.containers[].image, spec.template.spec.containers[].env[].value
    object: ConfigMap settings, Deployment web
conflict.one:
  entry: conflict
  detail: rollback-failed
  what: >-
    another field manager (kubectl-patch) owns data.k in ConfigMap settings, which the chart sets; the rollback failed
    too
  names: {manager: kubectl-patch, field: data.k, object: ConfigMap settings}
conflict.one-plain:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-patch) owns data.k in ConfigMap settings, which the chart sets
  names: {manager: kubectl-patch, field: data.k, object: ConfigMap settings}
conflict.secret:
  entry: conflict
  detail: rollback-failed
  what: another field manager (kubectl-patch) owns data in Secret token, which the chart sets; the rollback failed too
  names: {manager: kubectl-patch, field: data, object: Secret token}
conflict.secret-fields:
  entry: conflict
  detail: rollback-failed
  what: another field manager (kubectl-patch) owns data in Secret token, which the chart sets; the rollback failed too
  names: {manager: kubectl-patch, field: data, object: Secret token}
conflict.secret-plain:
  entry: conflict
  detail: conflict
  what: another field manager (kubectl-patch) owns data in Secret token, which the chart sets
  names: {manager: kubectl-patch, field: data, object: Secret token}
crds.invalid:
  entry: invalid
  what: >-
    in crds/c.yaml, the cluster refuses CustomResourceDefinition wrong.example.com as invalid: metadata.name,
    spec.versions, status.storedVersions
  names:
    file: crds/c.yaml
    kind: CustomResourceDefinition
    object: wrong.example.com
    field: metadata.name, spec.versions, status.storedVersions
crds.yaml:
  entry: object-unreadable
  what: in crds/c.yaml, the chart contains an object that helm can't read
  names: {file: crds/c.yaml}
damaged.all:
  entry: revisions-unreadable
  what: helm can't read any revision that it stored of the release web
  next: >-
    `kubectl delete secret --selector=owner=helm,name=web --namespace=shop` makes helm forget them, and leaves every
    object as it is: the next deploy takes them over.
damaged.last:
  entry: revision-exists
  detail: release-pending
  what: "the next revision of the release web already exists: another deploy created it, or helm can't read it"
  next: >-
    Preview again. If `helm history web --namespace=shop` lacks the revision of the last Secret
    sh.helm.release.v1.web.v…, delete that Secret: every object stays as it is.
  names: {release: web, namespace: shop}
denied-policy.install-3.18.0:
  entry: policy-denies
  detail: denied
  what: the admission policy units-policy denied settings (configmaps); the release was uninstalled
  names: {resource: configmaps, object: settings, policy: units-policy, binding: units-binding}
denied-policy.install-4.3.0:
  entry: policy-denies
  detail: denied
  what: the admission policy units-policy denied ConfigMap settings; the release was uninstalled
  names: {object: settings, kind: ConfigMap, resource: configmaps, policy: units-policy, binding: units-binding}
denied-policy.three-way:
  entry: policy-denies
  detail: denied
  what: the admission policy units-policy denied ConfigMap settings
  names: {object: settings, kind: ConfigMap, resource: configmaps, policy: units-policy, binding: units-binding}
denied-policy.upgrade:
  entry: policy-denies
  detail: denied
  what: the admission policy units-policy denied ConfigMap settings; the release was rolled back
  names: {object: settings, kind: ConfigMap, resource: configmaps, policy: units-policy, binding: units-binding}
denied-webhook.down-3.18.0:
  entry: webhook-down
  what: the admission webhook units.example.com can't be called; the release was rolled back
  names: {object: settings, kind: ConfigMap, webhook: units.example.com}
denied-webhook.down-4.3.0:
  entry: webhook-down
  detail: rollback-failed
  what: the admission webhook units.example.com can't be called; the rollback failed too
  next: >-
    Check that the webhook's server is running. The job log shows why the call failed. Then preview again to see how to continue.
  names: {object: settings, kind: ConfigMap, webhook: units.example.com}
denied-webhook.lines:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied ConfigMap settings; the release was rolled back
  names: {object: settings, kind: ConfigMap, webhook: units.example.com}
denied-webhook.three-way:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied ConfigMap settings
  names: {object: settings, kind: ConfigMap, webhook: units.example.com}
denied-webhook.upgrade:
  entry: webhook-denies
  detail: denied
  what: the admission webhook units.example.com denied ConfigMap settings; the release was rolled back
  names: {object: settings, kind: ConfigMap, webhook: units.example.com}
dependency-build.directory:
  entry: dependency-directory
  kind: preparation-failed
  what: a dependency names a directory that does not exist
  names: {chart: web}
dependency-build.other:
  kind: preparation-failed
  next: See its error in the job log.
  names: {chart: web}
dependency-build.repository:
  entry: dependency-repository
  kind: preparation-failed
  what: helm does not know the repository of a dependency
  names: {chart: web}
dependency-build.version:
  entry: dependency-version
  kind: preparation-failed
  what: there is no base of the version that is listed, or locked
  names: {chart: web, dependency: base}
forbidden-delete.upgrade:
  entry: no-right
  detail: rollback-failed
  what: the kubeconfig's user may not delete configmaps (second); the rollback failed too
  next: "Grant that permission. See Permissions in the docs. Then preview again to see how to continue."
  names: {resource: configmaps, object: second, verb: delete}
forbidden.install-3.18.0:
  entry: no-right
  detail: rollback-failed
  what: the kubeconfig's user may not create configmaps; uninstalling the release failed too
  next: "Grant that permission. See Permissions in the docs. Then preview again to see what is left and how to continue."
  names: {resource: configmaps, verb: create}
forbidden.install-4.3.0:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not patch configmaps (settings); the release was uninstalled
  names: {resource: configmaps, object: settings, verb: patch}
forbidden.lookup-template:
  entry: no-right
  detail: denied
  what: in web/templates/cm.yaml (line 1), the kubeconfig's user may not get configmaps (x)
  names: {file: web/templates/cm.yaml, line: "1", resource: configmaps, object: x, verb: get}
forbidden.storage-diff:
  entry: no-right-to-storage
  detail: denied
  what: the kubeconfig's user may not list secrets, in which helm keeps the release
  names: {resource: secrets, verb: list}
forbidden.storage-get:
  entry: no-right-to-storage
  detail: denied
  what: the kubeconfig's user may not list secrets, in which helm keeps the release
  names: {resource: secrets, verb: list}
forbidden.storage-upgrade:
  entry: no-right-to-storage
  detail: denied
  what: the kubeconfig's user may not list secrets, in which helm keeps the release
  names: {resource: secrets, verb: list}
forbidden.three-way:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not patch configmaps (settings)
  names: {resource: configmaps, object: settings, verb: patch}
forbidden.upgrade-3.18.0:
  entry: no-right
  detail: denied
  what: the kubeconfig's user may not patch configmaps (settings); the release was rolled back
  names: {resource: configmaps, object: settings, verb: patch}
forbidden.upgrade-4.3.0:
  entry: no-right
  detail: rollback-failed
  what: the kubeconfig's user may not patch configmaps (settings); the rollback failed too
  next: "Grant that permission. See Permissions in the docs. Then preview again to see how to continue."
  names: {resource: configmaps, object: settings, verb: patch}
forced-on-csa.upgrade:
  detail: rollback-failed
  what: it failed with an error that Sluiceway does not know; the rollback failed too
  next: "Fix the error that the job log shows. Then preview again to see how to continue."
hook-broken.invalid:
  entry: invalid
  what: >-
    in its pre-upgrade hooks (web/templates/h.yaml), the cluster refuses ConfigMap CANARY_x as invalid: metadata.name;
    the release was rolled back
  names: {file: web/templates/h.yaml, kind: ConfigMap, object: CANARY_x, field: metadata.name, hook: pre-upgrade}
hook-broken.invalid-install:
  entry: invalid
  what: >-
    in its pre-install hooks (web/templates/h.yaml), the cluster refuses ConfigMap CANARY_x as invalid: metadata.name;
    the release was uninstalled
  names: {file: web/templates/h.yaml, kind: ConfigMap, object: CANARY_x, field: metadata.name, hook: pre-install}
hook-broken.invalid-post:
  entry: invalid
  what: >-
    in its post-upgrade hooks (web/templates/h.yaml), the cluster refuses ConfigMap CANARY_x as invalid: metadata.name;
    the release was rolled back
  names: {file: web/templates/h.yaml, kind: ConfigMap, object: CANARY_x, field: metadata.name, hook: post-upgrade}
hook-broken.job-3.18.0:
  entry: job-failed
  what: in its pre-upgrade hooks, the job mig failed; the release was rolled back
  names: {kind: job, object: mig, hook: pre-upgrade}
hook-broken.job-4.3.0:
  entry: object-failed
  what: in its pre-upgrade hooks, Job mig failed; the release was rolled back
  names: {kind: Job, object: mig, hook: pre-upgrade}
hook-broken.kind:
  entry: kind-unknown
  detail: kind-unknown
  what: >-
    in its pre-install hooks (web/templates/h.yaml), the cluster serves no kind Widget in example.com/v1; the release
    was uninstalled
  names: {file: web/templates/h.yaml, kind: Widget, version: example.com/v1, hook: pre-install}
hook-exists.upgrade:
  entry: already-exists
  what: >-
    in its pre-upgrade hooks (app/templates/all.yaml), jobs.batch web-migrate already exists; the release was rolled
    back
  names: {file: app/templates/all.yaml, resource: jobs.batch, object: web-migrate, hook: pre-upgrade}
hook-failed.post-upgrade-3.18.0:
  entry: deadline
  detail: not-ready
  what: in its post-upgrade hooks, something was not ready in time; the release was rolled back
  names: {hook: post-upgrade}
hook-failed.post-upgrade-4.3.0:
  entry: object-not-ready
  detail: not-ready
  what: in its post-upgrade hooks, Job mig was not ready in time; the release was rolled back
  names: {kind: Job, object: mig, hook: post-upgrade}
hook-failed.pre-install-3.18.0:
  entry: deadline
  detail: not-ready
  what: in its pre-install hooks, something was not ready in time; the release was uninstalled
  names: {hook: pre-install}
hook-failed.pre-install-4.3.0:
  entry: object-not-ready
  detail: not-ready
  what: in its pre-install hooks, Job mig was not ready in time; the release was uninstalled
  names: {kind: Job, object: mig, hook: pre-install}
hook-failed.pre-upgrade-3.18.0:
  entry: deadline
  detail: not-ready
  what: in its pre-upgrade hooks, something was not ready in time; the release was rolled back
  names: {hook: pre-upgrade}
hook-failed.pre-upgrade-4.3.0:
  entry: object-not-ready
  detail: not-ready
  what: in its pre-upgrade hooks, Job mig was not ready in time; the release was rolled back
  names: {kind: Job, object: mig, hook: pre-upgrade}
interrupted.install:
  entry: cancelled
  what: helm was asked to end; the release was uninstalled
interrupted.upgrade:
  entry: cancelled
  what: helm was asked to end; the release was rolled back
invalid-field.name-3.18.0:
  entry: invalid
  detail: rollback-failed
  what: "the cluster refuses ConfigMap CANARY_Name as invalid: metadata.name; the rollback failed too"
  next: "The job log shows why. Then preview again to see how to continue."
  names: {kind: ConfigMap, object: CANARY_Name, field: metadata.name}
invalid-field.name-4.3.0:
  entry: invalid
  what: "the cluster refuses ConfigMap CANARY_Name as invalid: metadata.name; the release was rolled back"
  names: {kind: ConfigMap, object: CANARY_Name, field: metadata.name}
invalid-field.secret-3.18.0:
  entry: wrong-type-client-side
  detail: rollback-failed
  what: "the cluster can't read the Secret: a value has the wrong type for its field; the rollback failed too"
  next: >-
    The job log shows the field and the problem. Then preview again to see how to continue.
  names: {kind: Secret}
invalid-field.secret-4.3.0:
  entry: wrong-type
  what: >-
    the cluster can't read the Secret s: a value has the wrong type for its field; the release was rolled back
  names: {object: s, kind: Secret}
invalid-field.secret-number-3.18.0:
  entry: wrong-type-client-side
  detail: rollback-failed
  what: "the cluster can't read the Secret: a value has the wrong type for its field; the rollback failed too"
  next: >-
    The job log shows the field and the problem. Then preview again to see how to continue.
  names: {kind: Secret}
invalid-field.secret-number-4.3.0:
  entry: wrong-type
  what: >-
    the cluster can't read the Secret s: a value has the wrong type for its field; the release was rolled back
  names: {object: s, kind: Secret}
invalid-field.type-3.18.0:
  entry: wrong-type-client-side
  detail: rollback-failed
  what: "the cluster can't read the Deployment: a value has the wrong type for its field; the rollback failed too"
  next: >-
    The job log shows the field and the problem. Then preview again to see how to continue.
  names: {kind: Deployment}
invalid-field.type-4.3.0:
  entry: wrong-type
  what: >-
    the cluster can't read the Deployment web: a value has the wrong type for its field; the release was rolled
    back
  names: {object: web, kind: Deployment}
invalid-field.upgrade-3.18.0:
  entry: deadline
  detail: not-ready
  what: something was not ready in time; the release was rolled back
invalid-field.upgrade-4.3.0:
  entry: unknown-field
  what: Deployment has no field spec.replicass in the cluster's schema; the release was rolled back
  names: {object: web, version: apps/v1, kind: Deployment, field: spec.replicass}
kind-unknown.diff:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
kind-unknown.install:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
kind-unknown.several:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Gadget in example.com/v1
  names: {kind: Gadget, version: example.com/v1}
kind-unknown.template:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
kind-unknown.upgrade:
  entry: kind-unknown
  detail: kind-unknown
  what: the cluster serves no kind Widget in example.com/v1
  names: {kind: Widget, version: example.com/v1}
name-in-use.upgrade:
  entry: name-in-use
  what: "helm tried to install the release web, which exists: another deploy was faster, or an old revision misled helm"
  next: >-
    Preview again. If this persists, `kubectl delete secret --selector=owner=helm,name=web,status=uninstalled
    --namespace=shop` makes helm forget that revision, and leaves every object as it is.
namespace-missing.other-install-3.18.0:
  entry: other-namespace-missing
  detail: namespace-missing
  what: the namespace elsewhere, which an object of the chart names, does not exist; the release was uninstalled
  names: {namespace: elsewhere}
namespace-missing.other-install-4.3.0:
  entry: other-namespace-missing
  detail: namespace-missing
  what: the namespace elsewhere, which an object of the chart names, does not exist; the release was uninstalled
  names: {object: settings, kind: ConfigMap, namespace: elsewhere}
namespace-missing.other-upgrade-3.18.0:
  entry: other-namespace-missing
  detail: namespace-missing
  what: the namespace elsewhere, which an object of the chart names, does not exist; the release was rolled back
  names: {namespace: elsewhere}
namespace-missing.other-upgrade-4.3.0:
  entry: other-namespace-missing
  detail: namespace-missing
  what: the namespace elsewhere, which an object of the chart names, does not exist; the release was rolled back
  names: {object: settings, kind: ConfigMap, namespace: elsewhere}
namespace-missing.upgrade:
  entry: release-namespace-missing
  detail: namespace-missing
  what: the namespace nowhere is not there
  names: {namespace: nowhere}
no-good-revision.upgrade-3.18.0:
  entry: deadline
  detail: rollback-failed
  what: something was not ready in time; no revision was ever deployed, so there was none to roll back to
  next: >-
    Look at it in the cluster. If it only needs longer, raise timeout in the stack's options (5 minutes by default), and
    deployTimeout if that is set. Then deploy again.
no-good-revision.upgrade-4.3.0:
  entry: object-not-ready
  detail: rollback-failed
  what: Deployment web was not ready in time; no revision was ever deployed, so there was none to roll back to
  next: >-
    Look at it in the cluster. If it only needs longer, raise timeout in the stack's options (5 minutes by default), and
    deployTimeout if that is set. Then deploy again.
  names: {kind: Deployment, object: web}
not-found.get:
  entry: release-not-found
  what: the release web does not exist
not-found.history:
  entry: release-not-found
  what: the release web does not exist
not-found.metadata:
  entry: release-not-found
  what: the release web does not exist
not-ours.cluster:
  entry: not-owned
  what: "ClusterRole view already exists and is not part of this release: it lacks helm's label or annotations"
  next: >-
    Use other names in the chart, or let the release adopt the existing objects: `kubectl label clusterrole/view --overwrite
    app.kubernetes.io/managed-by=Helm` and `kubectl annotate clusterrole/view --overwrite meta.helm.sh/release-name=web
    meta.helm.sh/release-namespace=shop`.
  names: {kind: ClusterRole, object: view}
not-ours.diff:
  entry: not-owned
  what: "ConfigMap settings already exists and is not part of this release: it lacks helm's label or annotations"
  next: >-
    Use other names in the chart, or let the release adopt the existing objects: `kubectl label configmap/settings
    --namespace=units-helm --overwrite app.kubernetes.io/managed-by=Helm` and `kubectl annotate configmap/settings
    --namespace=units-helm --overwrite meta.helm.sh/release-name=web meta.helm.sh/release-namespace=shop`.
  names: {kind: ConfigMap, object: settings, namespace: units-helm}
not-ours.install:
  entry: not-owned
  what: "ConfigMap settings already exists and is not part of this release: it lacks helm's label or annotations"
  next: >-
    Use other names in the chart, or let the release adopt the existing objects: `kubectl label configmap/settings
    --namespace=units-helm --overwrite app.kubernetes.io/managed-by=Helm` and `kubectl annotate configmap/settings
    --namespace=units-helm --overwrite meta.helm.sh/release-name=web meta.helm.sh/release-namespace=shop`.
  names: {kind: ConfigMap, object: settings, namespace: units-helm}
not-ours.other:
  entry: not-owned
  what: "ConfigMap settings already exists and is not part of this release: it belongs to the release web"
  names: {kind: ConfigMap, object: settings, namespace: units-helm, owner: web}
not-ours.other-diff:
  entry: not-owned
  what: "ConfigMap settings already exists and is not part of this release: it belongs to the release web"
  names: {kind: ConfigMap, object: settings, namespace: units-helm, owner: web}
not-ours.update:
  entry: not-owned
  what: "ConfigMap second already exists and is not part of this release: it lacks helm's label or annotations"
  next: >-
    Use other names in the chart, or let the release adopt the existing objects: `kubectl label configmap/second
    --namespace=units-helm --overwrite app.kubernetes.io/managed-by=Helm` and `kubectl annotate configmap/second
    --namespace=units-helm --overwrite meta.helm.sh/release-name=web meta.helm.sh/release-namespace=shop`.
  names: {kind: ConfigMap, object: second, namespace: units-helm}
pending.install:
  entry: operation-in-progress
  detail: release-pending
  what: another deploy of the release web is running or was killed, so helm refuses the next one
  names: {release: web, namespace: shop}
pending.rollback:
  entry: operation-in-progress
  detail: release-pending
  what: another deploy of the release web is running or was killed, so helm refuses the next one
  names: {release: web, namespace: shop}
pending.upgrade:
  entry: operation-in-progress
  detail: release-pending
  what: another deploy of the release web is running or was killed, so helm refuses the next one
  names: {release: web, namespace: shop}
plugin.missing:
  kind: tool-missing
  what: "helm diff plugin can't be started: helm has no command diff"
  next: >-
    Run `helm plugin install https://github.com/databus23/helm-diff --version v3.15.11`, or with Helm 4 `helm plugin
    install https://github.com/databus23/helm-diff --version v3.15.11 --verify=false`; helm looks for it in
    HELM_PLUGINS.
  names: {tool: helm diff plugin, needed: 3.15.11}
plugin.not-executable:
  kind: tool-missing
  what: "helm diff plugin can't be started: permission denied"
  next: >-
    Run `helm plugin install https://github.com/databus23/helm-diff --version v3.15.11`, or with Helm 4 `helm plugin
    install https://github.com/databus23/helm-diff --version v3.15.11 --verify=false`; helm looks for it in
    HELM_PLUGINS.
  names: {tool: helm diff plugin, needed: 3.15.11}
plugin.too-long:
  entry: object-too-long
  what: an object of more than 10 MiB is too large for helm's diff plugin
reference.closed-template:
  entry: repository-unreachable
  what: the chart's repository or registry can't be reached
reference.locked-diff:
  entry: repository-login
  what: the chart repository requires a login with access to the chart
reference.nocache-diff:
  entry: index-missing
  what: helm has no index of the chart repository
reference.nochart-diff:
  entry: not-in-index
  what: the chart repository units has no nope 0.1.0, according to helm's copy of its index
  names: {chart: nope, version: 0.1.0, repository: units}
reference.nofile-template:
  entry: repository-status
  what: the chart repository answers 404 for the chart
  names: {status: "404"}
reference.norepo-diff:
  entry: repository-unknown
  what: helm knows no chart repository nowhere
  names: {repository: nowhere}
reference.noversion-diff:
  entry: not-in-index
  what: the chart repository units has no web 9.9.9, according to helm's copy of its index
  names: {chart: web, version: 9.9.9, repository: units}
reference.oci-broken-diff:
  entry: registry-status
  what: the registry answers 500 for localhost/broken/web 0.1.0
  names: {chart: localhost/broken/web, version: 0.1.0, status: "500"}
reference.oci-denied-diff:
  entry: registry-login
  what: the registry requires a login with access to localhost/denied/web 0.1.0 
  names: {chart: localhost/denied/web, version: 0.1.0}
reference.oci-locked-diff:
  entry: registry-login
  what: the registry requires a login with access to localhost/locked/web 0.1.0 
  names: {chart: localhost/locked/web, version: 0.1.0}
reference.oci-nodigest-template:
  entry: digest-not-in-registry
  what: there is no 127.0.0.1:43397/charts/web with that digest
  names: {chart: 127.0.0.1:43397/charts/web}
reference.oci-noversion-diff:
  entry: not-in-registry
  what: there is no localhost/charts/web 9.9.9
  names: {chart: localhost/charts/web, version: 9.9.9}
reference.oci-otherdigest-template:
  entry: digest-mismatch
  what: the version has another digest in the registry than options.chart names
reference.oci-refused-diff:
  entry: registry-unreachable
  what: the registry of 127.0.0.1:1/charts/web 0.1.0 can't be reached
  names: {chart: 127.0.0.1:1/charts/web, version: 0.1.0}
release.huge-upgrade:
  entry: release-too-large
  what: "the release is larger than the 1 MiB that helm can store: all files of the chart's directory are in it"
release.large-upgrade:
  entry: release-too-large
  what: "the release is larger than the 1 MiB that helm can store: all files of the chart's directory are in it"
release.unserved-upgrade:
  entry: stored-kind-unknown
  detail: kind-unknown
  what: the release that helm stored has a Budget in crds-t.example.io/v1beta1, which the cluster no longer serves
  names: {kind: Budget, version: crds-t.example.io/v1beta1}
rollback-timeout.upgrade-3.18.0:
  entry: deadline
  detail: rollback-failed
  what: something was not ready in time; the rollback failed too
  next: >-
    Look at it in the cluster. If it only needs longer, raise timeout in the stack's options (5 minutes by default), and
    deployTimeout if that is set. Then preview again to see how to continue.
rollback-timeout.upgrade-4.3.0:
  entry: object-not-ready
  detail: rollback-failed
  what: Deployment web was not ready in time; the rollback failed too
  next: >-
    Look at it in the cluster. If it only needs longer, raise timeout in the stack's options (5 minutes by default), and
    deployTimeout if that is set. Then preview again to see how to continue.
  names: {kind: Deployment, object: web}
rolled-back-immutable-configmap.three-way:
  entry: immutable-field
  detail: immutable-field
  what: ConfigMap settings would change a field that can't be changed in place
  next: >-
    Keep the field as it is: helm never replaces an object. Or back up its data, which may be the only copy, then delete it by hand and deploy again.
  names: {kind: ConfigMap, object: settings}
rolled-back-immutable-configmap.upgrade:
  entry: immutable-field
  detail: immutable-field
  what: ConfigMap settings would change a field that can't be changed in place; the release was rolled back
  next: >-
    Keep the field as it is: helm never replaces an object. Or back up its data, which may be the only copy, then delete it by hand and deploy again.
  names: {kind: ConfigMap, object: settings}
rolled-back-immutable.three-way:
  entry: immutable-field
  detail: immutable-field
  what: Deployment web would change a field that can't be changed in place
  next: >-
    Keep the field as it is: helm never replaces an object. Or delete it by hand and deploy again. What it runs or grants is unavailable in between.
  names: {kind: Deployment, object: web}
rolled-back-immutable.upgrade:
  entry: immutable-field
  detail: immutable-field
  what: Deployment web would change a field that can't be changed in place; the release was rolled back
  next: >-
    Keep the field as it is: helm never replaces an object. Or delete it by hand and deploy again. What it runs or grants is unavailable in between.
  names: {kind: Deployment, object: web}
rolled-back-invalid.upgrade:
  entry: invalid
  what: >-
    the cluster refuses Service bad as invalid: spec.ports[0].name, spec.ports[0].port, spec.ports[0].targetPort; the
    release was rolled back
  names: {kind: Service, object: bad, field: "spec.ports[0].name, spec.ports[0].port, spec.ports[0].targetPort"}
rolled-back-quota.upgrade:
  entry: quota-exceeded
  detail: denied
  what: the quota q has no room for second (configmaps); the release was rolled back
  names: {resource: configmaps, object: second, quota: q}
rolled-back-timeout.upgrade-3.18.0:
  entry: deadline
  detail: not-ready
  what: something was not ready in time; the release was rolled back
rolled-back-timeout.upgrade-4.3.0:
  entry: object-not-ready
  detail: not-ready
  what: Deployment web was not ready in time; the release was rolled back
  names: {kind: Deployment, object: web}
serviceaccount.install:
  entry: service-account-missing
  detail: needs-earlier-object
  what: >-
    a Pod needs the ServiceAccount mysa, which does not exist yet, so its dry run fails; the release was
    uninstalled
  names: {object: mysa}
serviceaccount.upgrade-3.18.0:
  entry: service-account-missing
  detail: rollback-failed
  what: >-
    a Pod needs the ServiceAccount mysa, which does not exist yet, so its dry run fails; the rollback
    failed too
  next: >-
    Move the ServiceAccount to a separate stack, and list that stack in dependsOn. Then preview again to see how to continue.
  names: {object: mysa}
serviceaccount.upgrade-4.3.0:
  entry: service-account-missing
  detail: needs-earlier-object
  what: >-
    a Pod needs the ServiceAccount mysa, which does not exist yet, so its dry run fails; the release was
    rolled back
  names: {object: mysa}
sops-field.install-4.3.0:
  entry: sops-field
  what: a Widget is encrypted with SOPS, and its kind has no field sops, so nothing in the cluster decrypts it
  names: {object: s, kind: Widget}
statefulset.three-way:
  entry: immutable-field
  detail: immutable-field
  what: StatefulSet db would change a field that can't be changed in place
  next: >-
    Keep the field as it is: helm never replaces an object. Or delete it with `kubectl delete statefulset NAME
    --cascade=orphan`, which leaves its pods and volume claims as they are, and deploy again.
  names: {kind: StatefulSet, object: db}
statefulset.upgrade:
  entry: immutable-field
  detail: immutable-field
  what: StatefulSet db would change a field that can't be changed in place; the release was rolled back
  next: >-
    Keep the field as it is: helm never replaces an object. Or delete it with `kubectl delete statefulset NAME
    --cascade=orphan`, which leaves its pods and volume claims as they are, and deploy again.
  names: {kind: StatefulSet, object: db}
template.annotations-diff:
  entry: template-no-yaml
  what: the chart's template web/templates/cm.yaml renders something that is not the YAML of an object
  names: {file: web/templates/cm.yaml}
template.fail-diff:
  entry: template-fails
  what: the chart's template web/templates/cm.yaml (line 1) stops the render (`fail` or `required`)
  names: {file: web/templates/cm.yaml, line: "1"}
template.function-diff:
  entry: template-syntax
  what: the chart's template web/templates/cm.yaml (line 1) is not a valid Go template
  names: {file: web/templates/cm.yaml, line: "1"}
template.helper-diff:
  entry: template-execution
  what: the chart's template web/templates/_h.tpl (line 3) can't be rendered
  names: {file: web/templates/_h.tpl, line: "3"}
template.include-diff:
  entry: template-execution
  what: the chart's template web/templates/cm.yaml (line 1) can't be rendered
  names: {file: web/templates/cm.yaml, line: "1"}
template.kind-diff:
  entry: schema-violated
  what: the chart renders an object that does not match the cluster's schema
template.labels-diff:
  entry: object-unreadable
  what: the chart contains an object that helm can't read
template.name-diff:
  entry: template-fails
  what: a template of the chart (line 1) stops the render (`fail` or `required`)
  names: {line: "1"}
template.nested-diff:
  entry: template-fails
  what: the chart's template web/templates/a/b/cm.yaml (line 3) stops the render (`fail` or `required`)
  names: {file: web/templates/a/b/cm.yaml, line: "3"}
template.nil-diff:
  entry: template-execution
  what: the chart's template web/templates/cm.yaml (line 1) can't be rendered
  names: {file: web/templates/cm.yaml, line: "1"}
template.nil-template:
  entry: template-execution
  what: the chart's template web/templates/cm.yaml (line 1) can't be rendered
  names: {file: web/templates/cm.yaml, line: "1"}
template.nil-upgrade:
  entry: template-execution
  what: the chart's template web/templates/cm.yaml (line 1) can't be rendered
  names: {file: web/templates/cm.yaml, line: "1"}
template.parse-diff:
  entry: template-syntax
  what: the chart's template web/templates/cm.yaml (line 1) is not a valid Go template
  names: {file: web/templates/cm.yaml, line: "1"}
template.required-diff:
  entry: template-fails
  what: the chart's template web/templates/cm.yaml (line 5) stops the render (`fail` or `required`)
  names: {file: web/templates/cm.yaml, line: "5"}
template.required-template:
  entry: template-fails
  what: the chart's template web/templates/cm.yaml (line 5) stops the render (`fail` or `required`)
  names: {file: web/templates/cm.yaml, line: "5"}
template.required-upgrade:
  entry: template-fails
  what: the chart's template web/templates/cm.yaml (line 5) stops the render (`fail` or `required`)
  names: {file: web/templates/cm.yaml, line: "5"}
template.subchart-diff:
  entry: template-fails
  what: the chart's template web/charts/sub/templates/x.yaml (line 1) stops the render (`fail` or `required`)
  names: {file: web/charts/sub/templates/x.yaml, line: "1"}
template.type-diff:
  entry: template-execution
  what: the chart's template web/templates/cm.yaml (line 4) can't be rendered
  names: {file: web/templates/cm.yaml, line: "4"}
template.type-of-subchart-diff:
  entry: subchart-values
  what: the values of the subchart sub are not a map
  names: {chart: sub}
template.value-in-warning-diff:
  entry: template-fails
  what: the chart's template web/templates/cm.yaml (line 1) stops the render (`fail` or `required`)
  names: {file: web/templates/cm.yaml, line: "1"}
template.values-diff:
  entry: chart-file-unreadable
  what: the chart's values.yaml can't be read
  names: {file: values.yaml}
template.valuesfile-diff:
  entry: values-file-unreadable
  what: the values file v.yaml can't be read
  names: {file: v.yaml}
template.valuesfile-missing-diff:
  entry: file-missing
  what: the file nowhere.yaml does not exist
  names: {file: nowhere.yaml}
template.warned-diff:
  entry: template-fails
  what: the chart's template web/charts/sub/templates/x.yaml (line 1) stops the render (`fail` or `required`)
  names: {file: web/charts/sub/templates/x.yaml, line: "1"}
template.yaml-diff:
  entry: template-no-yaml
  what: the chart's template web/templates/cm.yaml renders something that is not the YAML of an object
  names: {file: web/templates/cm.yaml}
terminating.install:
  entry: namespace-terminating
  what: the namespace units-gone is being deleted
  names: {namespace: units-gone}
uninstalled-invalid.upgrade:
  entry: invalid
  what: >-
    the cluster refuses Service bad as invalid: spec.ports[0].name, spec.ports[0].port, spec.ports[0].targetPort; the
    release was uninstalled
  names: {kind: Service, object: bad, field: "spec.ports[0].name, spec.ports[0].port, spec.ports[0].targetPort"}
uninstalled-job-gone.upgrade-4.3.0:
  entry: job-gone
  what: the Job ttl was removed while helm waited, and helm waited for it to come back; the release was uninstalled
  names: {kind: Job, object: ttl}
uninstalled-timeout.upgrade-3.18.0:
  entry: deadline
  detail: not-ready
  what: something was not ready in time; the release was uninstalled
uninstalled-timeout.upgrade-4.3.0:
  entry: object-not-ready
  detail: not-ready
  what: Deployment web was not ready in time; the release was uninstalled
  names: {kind: Deployment, object: web}
uninstalling.upgrade:
  entry: no-deployed-revision
  detail: release-pending
  what: the release web has no deployed revision
  names: {release: web, namespace: shop}
pull.login:
  entry: pull-login
  kind: preparation-failed
  what: the chart repository requires a login with access to app
  next: Remove options.repository, run `helm repo add` with a login in the job, and set options.chart to `repo/name`.
  names: {chart: app, version: 9.0.0}
pull.repository:
  entry: pull-repository
  kind: preparation-failed
  what: the chart repository of app can't be reached, or has no index.yaml
  next: Check options.repository and the network of the job. See helm's error in the job log.
  names: {chart: app, version: 9.0.0}
pull.version:
  entry: pull-version
  kind: preparation-failed
  what: the chart repository has no app 9.0.0
  next: Check options.chart and options.version.
  names: {chart: app, version: 9.0.0}
