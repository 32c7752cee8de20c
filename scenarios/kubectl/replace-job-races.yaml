description: >-
  A Job is replaced in a deploy that also has stages and prunes, is made anew after the preview, or may not be deleted.
  In the last step, the server refuses each patch that would complete a takeover.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: job.yaml, tool: kubectl, options: {replace: [Job], prune: true}}
  - {path: takeover.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  # Another controller manages the Job, so it stays as its status says. In default, the recorder does not wait for one.
  - write: job.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: failed}
      spec: {managedBy: example.com/by-hand, template: {spec: {restartPolicy: Never, containers: [{name: a, image: old}]}}}
  - write: old-job.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: failed}
      spec: {managedBy: example.com/by-hand, suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: old}]}}}
  - write: setup.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: goes}, data: {a: b}}
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: sluiceway-b4ac7ccf3de4f726  # the inventory of job.yaml
          labels: {app.kubernetes.io/managed-by: sluiceway}
          annotations: {sluiceway.dev/stack: 'job.yaml'}
        data:
          objects: |
            {"apiVersion":"v1","kind":"ConfigMap","name":"goes"}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ann}, rules: [{apiGroups: ['*'], resources: [configmaps, jobs], verbs: [get, list, create, patch]}]}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ann}, roleRef: {kind: Role, name: ann}, subjects: [{kind: User, name: ann}]}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: no-patch}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {policy: no-patch}}
            resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}]
          validations: [{expression: 'request.options.fieldManager != "kubectl-patch"'}]
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: no-patch}, spec: {policyName: no-patch, validationActions: [Deny]}}
  - write: takeover.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: patched-once}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: refused, labels: {policy: no-patch}}}
  - outside: [kubectl, apply, --server-side, --validate=false, -f, setup.yaml, -f, job.yaml]
  - outside:
      - kubectl
      - patch
      - job/failed
      - --subresource=status
      - '-p={"status": {"startTime": "2020-01-01T00:00:00Z", "conditions": [{"type": "FailureTarget", "status": "True"}, {"type": "Failed", "status": "True"}]}}'
  - outside: [kubectl, create, --validate=false, -nshop, -f, takeover.yaml]
  - remove: setup.yaml
  - {edit: job.yaml, old: "image: old", new: "image: new"}
  - {deploy: recorded, name: delete-denied, stack: job.yaml, user: ann}
  - deploy: recorded
    name: made-anew
    stack: job.yaml
    meanwhile: [{outside: [kubectl, replace, --force, --validate=false, -f, old-job.yaml], after: annotate --local}]
  - edit: job.yaml
    old: "new}]}}}\n"
    new: |
      new}]}}}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: new}}
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: a, namespace: new}}
  - {deploy: recorded, name: in-stages, stack: job.yaml}
  - {deploy: recorded, name: patch-refused, stack: takeover.yaml}
