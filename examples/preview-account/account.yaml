# An account that can preview and can't write. A dry run takes the rights `create` and `patch`, so no role can make
# one: the policy refuses each of the account's requests that is no dry run.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: previews-write-nothing}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"]}]
  matchConditions:
    - {name: preview-account, expression: "request.userInfo.username == 'system:serviceaccount:ci:preview'"}
  validations:
    # A subresource may ignore the dry run: a token request signs a real token.
    - expression: "request.dryRun && (!has(request.subResource) || request.subResource == '')"
      message: this account previews only
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: previews-write-nothing}
spec: {policyName: previews-write-nothing, validationActions: [Deny]}
---
apiVersion: v1
kind: Namespace
metadata: {name: ci}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: preview, namespace: ci}
---
# Bind this role in namespaces only. For the whole cluster it would reach what no policy guards: admission policies
# themselves, and the kubelets. Nor does `edit` or `admin` do, which may impersonate other accounts.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: preview-in-a-namespace}
rules:
  - {apiGroups: ["*"], resources: ["*"], verbs: [get, list, create, patch]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, clusterroles], verbs: [escalate, bind]}
---
# One for each namespace that a stack deploys to.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: preview, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: preview-in-a-namespace}
subjects: [{kind: ServiceAccount, name: preview, namespace: ci}]
---
# The kinds without a namespace that your stacks hold. Never add the group admissionregistration.k8s.io, or nodes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: preview-in-the-cluster}
rules:
  - {apiGroups: [""], resources: [namespaces], verbs: [get, list, create, patch]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, create, patch]}
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles, clusterrolebindings]
    verbs: [get, list, create, patch, escalate, bind]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: preview-in-the-cluster}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: preview-in-the-cluster}
subjects: [{kind: ServiceAccount, name: preview, namespace: ci}]
