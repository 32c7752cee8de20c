format: 2
scenario: definitions-needed
description: Objects need definitions that come from a chart's crds, from its templates or from a dependency. Each chart and object is named after its case.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:70d2d3a1b3b0f65465fdfaaad95fbdff0b4efd3c066bf672d091bad2800852f4
scenario_digest: sha256:22c8d21dce3847781c61388e7cffd854
steps:
- preview: preview
  files:
    many-missing/Chart.yaml: |-
      {apiVersion: v2, name: many-missing, version: 1.0.0, dependencies: [{name: part, version: 1.0.0, repository: 'file://../part'}]}
    many-missing/crds/levers.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
    many-missing/crds/nine.yaml: |
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: a.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: b.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: c.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: d.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: e.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: f.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: g.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: h.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: i.example.com}
    many-missing/crds/springs.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
    many-missing/templates/hooks.yaml: |
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: of-the-templates-kind, annotations: {helm.sh/hook: post-upgrade}}
      ---
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: not-run-by-an-upgrade, annotations: {helm.sh/hook: post-install}}
    many-missing/templates/levers.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
    merged/Chart.yaml: |-
      {apiVersion: v2, name: merged, version: 1.0.0}
    merged/crds/springs.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
    merged/templates/a.yaml: |
      {{- if .Capabilities.APIVersions.Has "example.com/v1/Spring" }}
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: of-another-template}}
      {{- end }}
    merged/templates/b.yaml: |
      {{- $has := .Capabilities.APIVersions.Has "example.com/v1/Spring" }}
      {{- $live := not (empty (lookup "v1" "Namespace" "" "shop")) }}
      {{- $uid := uuidv4 }}
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      {{- if not $live }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: only-without-a-cluster}
      {{- end }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-{{ $uid }}", annotations: {uid: "{{ $uid }}"}}
      {{- if $has }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: after-the-random-one}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: of-another-kind}
      {{- end }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: { {{ if $live }}only-with-a-cluster: one{{ end }} }
      data: {{ ternary "{a: café}" "null" $has }}
      ---
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
    part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    part/crds/below/twelfth.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: j.example.com}
    part/crds/thirteenth.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: k.example.com}
    sluiceway.yaml: |
      stacks:
      - path: merged
        tool: helm
        options:
          release: merged
          namespace: shop
          chart: ./
      - path: too-early
        tool: helm
        options:
          release: too-early
          namespace: shop
          chart: ./
      - path: many-missing
        tool: helm
        options:
          release: many-missing
          namespace: shop
          chart: ./
    too-early/Chart.yaml: |-
      {apiVersion: v2, name: too-early, version: 1.0.0}
    too-early/crds/springs.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
    too-early/templates/lever.yaml: |
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: plain}
    too-early/templates/levers.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v3.18.0
  - run: helm dependency build .
    in: <root>/many-missing
    stdout: |
      Saving 1 charts
      Deleting outdated charts
  - run: helm version --short
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v3.18.0
  - run: "helm get all many-missing --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: &get |+
      deployed 1 {  }
      ---

  - run: helm template many-missing ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: many-missing/templates/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
      ---
      # Source: many-missing/templates/hooks.yaml
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: of-the-templates-kind, annotations: {helm.sh/hook: post-upgrade}}
      ---
      # Source: many-missing/templates/hooks.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: not-run-by-an-upgrade, annotations: {helm.sh/hook: post-install}}
    stderr: &template |
      walk.go:75: found symbolic link in path: ./Chart.yaml resolves to <root>/many-missing/Chart.yaml. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./crds resolves to <root>/many-missing/crds. Contents of linked file included and used
      walk.go:75: found symbolic link in path: ./templates resolves to <root>/many-missing/templates. Contents of linked file included and used
  - run: helm show crds ./
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: a.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: b.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: c.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: d.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: e.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: f.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: g.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: h.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: i.example.com}

      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: j.example.com}

      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: k.example.com}

    stderr: *template
  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |2

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.34.4 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest
  - run: helm template many-missing ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/many-missing/crds/levers.yaml
      wrote <tmp>/output/many-missing/crds/nine.yaml
      wrote <tmp>/output/many-missing/crds/springs.yaml
      wrote <tmp>/output/many-missing/charts/part/crds/below/twelfth.yaml
      wrote <tmp>/output/many-missing/charts/part/crds/thirteenth.yaml
      wrote <tmp>/output/many-missing/templates/levers.yaml
      wrote <tmp>/output/many-missing/templates/hooks.yaml
      wrote <tmp>/output/many-missing/templates/hooks.yaml

    stderr: *template
  - run: helm show crds <tmp>/files
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: many-missing/charts/part/crds/below/twelfth.yaml
      ---
      # Source: many-missing/charts/part/crds/below/twelfth.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: j.example.com}


      ---
      # File of the render: many-missing/charts/part/crds/thirteenth.yaml
      ---
      # Source: many-missing/charts/part/crds/thirteenth.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: k.example.com}


      ---
      # File of the render: many-missing/crds/levers.yaml
      ---
      # Source: many-missing/crds/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}


      ---
      # File of the render: many-missing/crds/nine.yaml
      ---
      # Source: many-missing/crds/nine.yaml
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: a.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: b.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: c.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: d.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: e.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: f.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: g.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: h.example.com}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: i.example.com}


      ---
      # File of the render: many-missing/crds/springs.yaml
      ---
      # Source: many-missing/crds/springs.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}


      ---
      # File of the render: many-missing/templates/hooks.yaml
      ---
      # Source: many-missing/templates/hooks.yaml
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: of-the-templates-kind, annotations: {helm.sh/hook: post-upgrade}}
      ---
      # Source: many-missing/templates/hooks.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: not-run-by-an-upgrade, annotations: {helm.sh/hook: post-install}}

      ---
      # File of the render: many-missing/templates/levers.yaml
      ---
      # Source: many-missing/templates/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-22>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["example.com/v1","Lever","shop","of-the-templates-kind"]}
          {"name":["example.com/v1","Spring","shop","not-run-by-an-upgrade"]}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","a.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","b.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","c.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","d.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","e.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","f.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","g.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","h.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","i.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","j.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","k.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.many-missing.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.many-missing.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-3>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"many-missing","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:release":{}},"f:metadata":{"f:annotations":{".":{},"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{".":{},"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Update","time":"<time-step-3>"}],"name":"sh.helm.release.v1.many-missing.v1","namespace":"shop","uid":"<uid-2>"},"type":"helm.sh/release.v1"}}
      MANIFEST:

  - run: helm version --short
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all merged --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get-2 |
      Error: release: not found
  - run: helm show crds ./
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: &show |+
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

  - run: helm template merged ./ --namespace=shop --validate --dry-run=server
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-3>", annotations: {uid: "<uid-3>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: { only-with-a-cluster: one }
      data: null
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm template merged ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/merged/crds/springs.yaml
      wrote <tmp>/output/merged/templates/b.yaml
      wrote <tmp>/output/merged/templates/b.yaml
      wrote <tmp>/output/merged/templates/b.yaml
      wrote <tmp>/output/merged/templates/b.yaml

  - run: helm show crds <tmp>/files
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: merged/crds/springs.yaml
      ---
      # Source: merged/crds/springs.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}


      ---
      # File of the render: merged/templates/b.yaml
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-4>", annotations: {uid: "<uid-4>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: { only-with-a-cluster: one }
      data: null
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}

  - run: helm template merged ./ --namespace=shop --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: only-without-a-cluster}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-5>", annotations: {uid: "<uid-5>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: {  }
      data: null
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
  - run: helm template merged ./ --namespace=shop --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: merged/templates/b.yaml
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: of-another-kind}
      ---
      # Source: merged/templates/a.yaml
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: of-another-template}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: only-without-a-cluster}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-6>", annotations: {uid: "<uid-6>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: after-the-random-one}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: {  }
      data: {a: café}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
  - run: helm template merged ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |+
      wrote <tmp>/output/merged/templates/b.yaml
      wrote <tmp>/output/merged/templates/b.yaml
      wrote <tmp>/output/merged/templates/b.yaml
      wrote <tmp>/output/merged/templates/b.yaml

  - run: helm show crds <tmp>/files
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: merged/templates/b.yaml
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-7>", annotations: {uid: "<uid-7>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: { only-with-a-cluster: one }
      data: null
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-22>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ServiceAccount","shop","in-every-render"],"object":{}}
          {"name":["v1","ServiceAccount","shop","random-7-<uid-7>"],"object":{}}
          {"name":["v1","ConfigMap","shop","changes-a-type"],"object":{}}
          {"name":["example.com/v1","Spring","shop","hook-of-the-new-kind"]}
          {"name":["policy/v1","PodDisruptionBudget","shop","of-another-kind"],"object":{}}
          {"name":["v1","ServiceAccount","shop","of-another-template"],"object":{}}
          {"name":["v1","ServiceAccount","shop","after-the-random-one"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

  - run: helm template merged ./ --namespace=shop --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: only-without-a-cluster}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-9>", annotations: {uid: "<uid-9>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: {  }
      data: null
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
  - run: helm template merged ./ --namespace=shop --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: merged/templates/b.yaml
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: of-another-kind}
      ---
      # Source: merged/templates/a.yaml
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: of-another-template}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: only-without-a-cluster}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-10>", annotations: {uid: "<uid-10>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: after-the-random-one}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: {  }
      data: {a: café}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}
  - run: helm template merged ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm show crds <tmp>/files
    in: <root>/merged
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: merged/templates/b.yaml
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: in-every-render}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "random-7-<uid-11>", annotations: {uid: "<uid-11>"}}
      ---
      # Source: merged/templates/b.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: changes-a-type
        labels: { only-with-a-cluster: one }
      data: null
      ---
      # Source: merged/templates/b.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: hook-of-the-new-kind, annotations: {helm.sh/hook: pre-install}}

  - run: helm version --short
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all too-early --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: helm show crds ./
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm template too-early ./ --namespace=shop --validate --dry-run=server
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: unable to build kubernetes objects from release manifest: resource mapping not found for name: "plain" namespace: "" from "": no matches for kind "Lever" in version "example.com/v1"
      ensure CRDs are installed first
  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm template too-early ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/too-early/crds/springs.yaml
      wrote <tmp>/output/too-early/templates/levers.yaml
      wrote <tmp>/output/too-early/templates/lever.yaml

  - run: helm show crds <tmp>/files
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: too-early/crds/springs.yaml
      ---
      # Source: too-early/crds/springs.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}


      ---
      # File of the render: too-early/templates/lever.yaml
      ---
      # Source: too-early/templates/lever.yaml
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: plain}

      ---
      # File of the render: too-early/templates/levers.yaml
      ---
      # Source: too-early/templates/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

  - run: helm template too-early ./ --namespace=shop --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: &template-4 |
      ---
      # Source: too-early/templates/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
      ---
      # Source: too-early/templates/lever.yaml
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: plain}
  - run: helm template too-early ./ --namespace=shop --disable-openapi-validation --kube-version=v1.34.4 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: *template-4
  - run: helm template too-early ./ --namespace=shop --validate --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/too-early/templates/levers.yaml
      wrote <tmp>/output/too-early/templates/lever.yaml

  - run: helm show crds <tmp>/files
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: too-early/templates/lever.yaml
      ---
      # Source: too-early/templates/lever.yaml
      apiVersion: example.com/v1
      kind: Lever
      metadata: {name: plain}

      ---
      # File of the render: too-early/templates/levers.yaml
      ---
      # Source: too-early/templates/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/too-early
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-22>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["example.com/v1","Lever","shop","plain"]}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-8>"}}}
      MANIFEST:

- preview: unreadable-definitions
  files:
    many-missing/Chart.yaml: |-
      {apiVersion: v2, name: many-missing, version: 1.0.0}
    many-missing/crds/nine.yaml: null
    many-missing/templates/hooks.yaml: null
    many-missing/templates/levers.yaml: null
    many-missing/templates/settings.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all many-missing --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: *get
  - run: helm template many-missing ./ --namespace=shop --is-upgrade --validate --dry-run=server
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: many-missing/templates/settings.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
  - run: helm show crds ./
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}

  - run: helm template served <tmp>/served --namespace=shop --validate --disable-openapi-validation --dry-run=server
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm template many-missing ./ --namespace=shop --is-upgrade --validate --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/many-missing/crds/levers.yaml
      wrote <tmp>/output/many-missing/crds/springs.yaml
      wrote <tmp>/output/many-missing/templates/settings.yaml

  - run: helm show crds <tmp>/files
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: many-missing/crds/levers.yaml
      ---
      # Source: many-missing/crds/levers.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}


      ---
      # File of the render: many-missing/crds/springs.yaml
      ---
      # Source: many-missing/crds/springs.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec: {group: example.com, scope: Namespaced, names: {kind: Spring, plural: springs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}


      ---
      # File of the render: many-missing/templates/settings.yaml
      ---
      # Source: many-missing/templates/settings.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}

  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: template: live/templates/live.yaml:30:7: executing "live/templates/live.yaml" at <include "one" (set $all "number" 1)>: error calling include: template: live/templates/live.yaml:5:13: executing "one" at <lookup (index $name 0) (index $name 1) (index $name 2) (index $name 3)>: error calling lookup: customresourcedefinitions.apiextensions.k8s.io "levers.example.com" is forbidden: User "reader" cannot get resource "customresourcedefinitions" in API group "apiextensions.k8s.io" at the cluster scope
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/many-missing
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-27>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.many-missing.v2"],"object":{}}
      MANIFEST:

