format: 2
scenario: definitions-brought
description: Charts bring definitions in their crds, and each is named after its case. A first install renders as if they were there. An upgrade creates none, and gives the command that does.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:2e8696fde234b837b09876dc56ef0dbe1bbb61a3f2ff0e7d93eaf0a4775d0ea9
scenario_digest: sha256:91c4da703f35539e8ba2aac72492ad14
steps:
- preview: preview
  files:
    asks-for-kinds/Chart.yaml: |-
      {apiVersion: v2, name: asks-for-kinds, version: 1.0.0}
    asks-for-kinds/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Gadget, plural: gadgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: among-the-crds}
      stringData: {token: CANARY-credentials-among-the-crds}
    asks-for-kinds/templates/objects.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      {{- $has := .Capabilities.APIVersions.Has "example.com/v1/Gadget" }}
      {{- $live := not (empty (lookup "v1" "Namespace" "" "shop")) }}
      ---
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/{{ $has }}, example.com/live-{{ $live }}]
      data:
        has: "{{ $has }}"
        live: "{{ $live }}"
        {{ ternary "after" "before" $has }}: one
      {{- if not $has }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}
      {{- end }}
      {{- if not $live }}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-without-a-cluster}
      {{- end }}
      {{- $uid := uuidv4 }}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-{{ $uid }}", annotations: {helm.sh/hook: pre-install, uid: "{{ $uid }}"}}
    insists/Chart.yaml: |-
      {apiVersion: v2, name: insists, version: 1.0.0}
    insists/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    insists/templates/objects.yaml: |
      {{- if not (.Capabilities.APIVersions.Has "example.com/v1/Spring") }}{{ fail "no springs" }}{{ end }}
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}
    other-version/Chart.yaml: |-
      {apiVersion: v2, name: other-version, version: 1.0.0}
    other-version/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    other-version/templates/objects.yaml: |
      apiVersion: example.com/v2
      kind: Spring
      metadata: {name: coil}
    part/Chart.yaml: |-
      {apiVersion: v2, name: part, version: 1.0.0}
    part/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    render-fails/Chart.yaml: |-
      {apiVersion: v2, name: render-fails, version: 1.0.0}
    render-fails/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    render-fails/templates/fail.yaml: |-
      {{ fail "broken" }}
    sluiceway.yaml: |
      stacks:
      - path: asks-for-kinds
        tool: helm
        options:
          release: asks-for-kinds
          namespace: shop
          chart: ./
      - path: insists
        tool: helm
        options:
          release: insists
          namespace: shop
          chart: ./
      - path: other-version
        tool: helm
        options:
          release: other-version
          namespace: shop
          chart: ./
      - path: render-fails
        tool: helm
        options:
          release: render-fails
          namespace: shop
          chart: ./
      - path: telling
        tool: helm
        options:
          release: telling
          namespace: shop
          chart: ./
      - path: unreadable
        tool: helm
        options:
          release: unreadable
          namespace: shop
          chart: ./
      - path: upgrade-with-hook
        tool: helm
        options:
          release: upgrade-with-hook
          namespace: shop
          chart: ./
    telling/Chart.yaml: |-
      {apiVersion: v2, name: telling, version: 1.0.0}
    telling/templates/fail.yaml: |-
      {{ fail "\nanother chart had CANARY-credentials-among-the-crds" }}
    unreadable/Chart.yaml: |-
      {apiVersion: v2, name: unreadable, version: 1.0.0}
    unreadable/crds/kinds.yaml: |
      apiVersion: [v1
    upgrade-with-hook/Chart.yaml: |-
      {apiVersion: v2, name: upgrade-with-hook, version: 1.0.0, dependencies: [{name: part, version: 1.0.0, repository: 'file://../part'}, {name: packed, version: 1.0.0}]}
    upgrade-with-hook/charts/packed.tgz: !!binary |
      H4sIAAAAAAAA/wEADP/zcGFja2VkL0NoYXJ0LnlhbWwAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ADAwMDA2NDQAMDAwMDAwMAAwMDAwMDAwADAwMDAwMDAwMDU2ADAwMDAwMDAwMDAwADAxMTEyMgAg
      MAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB1c3RhcgAwMAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAB7YXBpVmVyc2lvbjogdjIsIG5hbWU6IHBhY2tlZCwgdmVyc2lvbjogMS4w
      LjB9AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAHBhY2tlZC9jcmRzL2tpbmRzLnlhbWwAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAw
      MDAwNjQ0ADAwMDAwMDAAMDAwMDAwMAAwMDAwMDAwMDQ0MgAwMDAwMDAwMDAwMAAwMTIxMjMAIDAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAdXN0YXIAMDAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAYXBpVmVyc2lvbjogYXBpZXh0ZW5zaW9ucy5rOHMuaW8vdjEKa2luZDogQ3Vz
      dG9tUmVzb3VyY2VEZWZpbml0aW9uCm1ldGFkYXRhOiB7bmFtZTogc3ByaW5ncy5leGFtcGxlLmNv
      bX0Kc3BlYzoKICBncm91cDogZXhhbXBsZS5jb20KICBzY29wZTogTmFtZXNwYWNlZAogIG5hbWVz
      OiB7a2luZDogU3ByaW5nLCBwbHVyYWw6IHNwcmluZ3N9CiAgdmVyc2lvbnM6IFt7bmFtZTogdjEs
      IHNlcnZlZDogdHJ1ZSwgc3RvcmFnZTogdHJ1ZSwgc2NoZW1hOiB7b3BlbkFQSVYzU2NoZW1hOiB7
      dHlwZTogb2JqZWN0fX19XQoAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAuHGiZAAMAAA=
    upgrade-with-hook/templates/hook.yaml: |
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil, annotations: {helm.sh/hook: pre-upgrade}}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm dependency build .
    in: <root>/upgrade-with-hook
    stdout: |
      Saving 1 charts
      Deleting outdated charts
  - run: helm version --short
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all asks-for-kinds --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm show crds ./
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Gadget, plural: gadgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: among-the-crds}
      stringData: {token: CANARY-credentials-among-the-crds}

  - run: helm template asks-for-kinds ./ --namespace=shop --dry-run=server
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
      Error: unable to build kubernetes objects from release manifest: resource mapping not found for name: "without-a-namespace" namespace: "" from "": no matches for kind "Gadget" in version "example.com/v1"
      ensure CRDs are installed first
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: &template |2+

      ---
      # Source: served/templates/served.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: served, annotations: {helm.sh/hook: test}}
      data:
        served: v1.37.2 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1/MutatingAdmissionPolicy admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/MutatingWebhookConfiguration admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration apiextensions.k8s.io/v1 apiextensions.k8s.io/v1/CustomResourceDefinition apiregistration.k8s.io/v1 apiregistration.k8s.io/v1/APIService apps/v1 apps/v1/ControllerRevision apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/Scale apps/v1/StatefulSet authentication.k8s.io/v1 authentication.k8s.io/v1/SelfSubjectReview authentication.k8s.io/v1/TokenReview authorization.k8s.io/v1 authorization.k8s.io/v1/LocalSubjectAccessReview authorization.k8s.io/v1/SelfSubjectAccessReview authorization.k8s.io/v1/SelfSubjectRulesReview authorization.k8s.io/v1/SubjectAccessReview autoscaling/v1 autoscaling/v1/HorizontalPodAutoscaler autoscaling/v2 autoscaling/v2/HorizontalPodAutoscaler batch/v1 batch/v1/CronJob batch/v1/Job certificates.k8s.io/v1 certificates.k8s.io/v1/CertificateSigningRequest certificates.k8s.io/v1/ClusterTrustBundle certificates.k8s.io/v1/PodCertificateRequest coordination.k8s.io/v1 coordination.k8s.io/v1/Lease discovery.k8s.io/v1 discovery.k8s.io/v1/EndpointSlice events.k8s.io/v1 events.k8s.io/v1/Event example.com/v1 example.com/v1/Widget flowcontrol.apiserver.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1/FlowSchema flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration networking.k8s.io/v1 networking.k8s.io/v1/IPAddress networking.k8s.io/v1/Ingress networking.k8s.io/v1/IngressClass networking.k8s.io/v1/NetworkPolicy networking.k8s.io/v1/ServiceCIDR node.k8s.io/v1 node.k8s.io/v1/RuntimeClass policy/v1 policy/v1/PodDisruptionBudget rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1/ClusterRole rbac.authorization.k8s.io/v1/ClusterRoleBinding rbac.authorization.k8s.io/v1/Role rbac.authorization.k8s.io/v1/RoleBinding resource.k8s.io/v1 resource.k8s.io/v1/DeviceClass resource.k8s.io/v1/DeviceTaintRule resource.k8s.io/v1/ResourceClaim resource.k8s.io/v1/ResourceClaimTemplate resource.k8s.io/v1/ResourceSlice scheduling.k8s.io/v1 scheduling.k8s.io/v1/PriorityClass storage.k8s.io/v1 storage.k8s.io/v1/CSIDriver storage.k8s.io/v1/CSINode storage.k8s.io/v1/CSIStorageCapacity storage.k8s.io/v1/StorageClass storage.k8s.io/v1/VolumeAttachment storage.k8s.io/v1/VolumeAttributesClass storagemigration.k8s.io/v1 storagemigration.k8s.io/v1/StorageVersionMigration v1 v1/Binding v1/ComponentStatus v1/ConfigMap v1/Endpoints v1/Event v1/Eviction v1/LimitRange v1/Namespace v1/Node v1/NodeProxyOptions v1/PersistentVolume v1/PersistentVolumeClaim v1/Pod v1/PodAttachOptions v1/PodExecOptions v1/PodPortForwardOptions v1/PodProxyOptions v1/PodTemplate v1/ReplicationController v1/ResourceQuota v1/Scale v1/Secret v1/Service v1/ServiceAccount v1/ServiceProxyOptions v1/TokenRequest

  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/asks-for-kinds/crds/kinds.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml

    stderr: &template-2 |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
  - run: helm show crds <tmp>/files
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: asks-for-kinds/crds/kinds.yaml
      ---
      # Source: asks-for-kinds/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gadgets.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Gadget, plural: gadgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: among-the-crds}
      stringData: {token: CANARY-credentials-among-the-crds}


      ---
      # File of the render: asks-for-kinds/templates/objects.yaml
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/false, example.com/live-true]
      data:
        has: "false"
        live: "true"
        before: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-1>", annotations: {helm.sh/hook: pre-install, uid: "<uid-1>"}}


  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/false, example.com/live-false]
      data:
        has: "false"
        live: "false"
        before: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-without-a-cluster}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-2>", annotations: {helm.sh/hook: pre-install, uid: "<uid-2>"}}

  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Gadget,example.com/v1,example.com/v1/Lever
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/true, example.com/live-false]
      data:
        has: "true"
        live: "false"
        after: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-without-a-cluster}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-3>", annotations: {helm.sh/hook: pre-install, uid: "<uid-3>"}}

  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |+
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml
      wrote <tmp>/output/asks-for-kinds/templates/objects.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: asks-for-kinds/templates/objects.yaml
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/false, example.com/live-true]
      data:
        has: "false"
        live: "true"
        before: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-4>", annotations: {helm.sh/hook: pre-install, uid: "<uid-4>"}}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","asks-both"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["example.com/v1","Gadget","","without-a-namespace"]}
          {"name":["v1","ServiceAccount","shop","drawn-7-<uid-4>"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","gadgets.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","widgets.example.com"],"object":{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"creationTimestamp":"<time-step-2>","managedFields":[{"apiVersion":"apiextensions.k8s.io/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:conversion":{".":{},"f:strategy":{}},"f:group":{},"f:names":{"f:kind":{},"f:listKind":{},"f:plural":{},"f:singular":{}},"f:scope":{},"f:versions":{}}},"manager":"kubectl-create","operation":"Update","time":"<time-step-2>"}],"name":"widgets.example.com","uid":"<uid-5>"},"spec":{"conversion":{"strategy":"None"},"group":"example.com","names":{"kind":"Widget","listKind":"WidgetList","plural":"widgets","singular":"widget"},"scope":"Namespaced","versions":[{"name":"v1","schema":{"openAPIV3Schema":{"type":"object"}},"served":true,"storage":true}]}}}
          {"name":["v1","Secret","shop","among-the-crds"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}}

      MANIFEST:

  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/false, example.com/live-false]
      data:
        has: "false"
        live: "false"
        before: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-without-a-cluster}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-8>", annotations: {helm.sh/hook: pre-install, uid: "<uid-8>"}}

  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Gadget,example.com/v1,example.com/v1/Lever
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/true, example.com/live-false]
      data:
        has: "true"
        live: "false"
        after: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-without-a-cluster}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-9>", annotations: {helm.sh/hook: pre-install, uid: "<uid-9>"}}

  - run: helm template asks-for-kinds ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: *template-3
    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/asks-for-kinds
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: asks-for-kinds/templates/objects.yaml
      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: asks-both
        finalizers: [example.com/false, example.com/live-true]
      data:
        has: "false"
        live: "true"
        before: one

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: only-before}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Gadget
      metadata: {name: without-a-namespace}

      ---
      # Source: asks-for-kinds/templates/objects.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: "drawn-7-<uid-10>", annotations: {helm.sh/hook: pre-install, uid: "<uid-10>"}}


  - run: helm version --short
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all insists --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: &show |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

  - run: helm template insists ./ --namespace=shop --dry-run=server
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &template-4 |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
      Error: execution error at (insists/templates/objects.yaml:1:72): no springs

      Use --debug flag to render out invalid YAML
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template insists ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-4
  - run: helm template insists ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring --include-crds --output-dir=<tmp>/output
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/insists/crds/kinds.yaml
      wrote <tmp>/output/insists/templates/objects.yaml

  - run: helm show crds <tmp>/files
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: insists/crds/kinds.yaml
      ---
      # Source: insists/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]


      ---
      # File of the render: insists/templates/objects.yaml
      ---
      # Source: insists/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}


  - run: helm template insists ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (insists/templates/objects.yaml:1:72): no springs

      Use --debug flag to render out invalid YAML
  - run: helm template insists ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: insists/templates/objects.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil}
  - run: helm template insists ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-4
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/insists
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["example.com/v1","Spring","shop","coil"]}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all other-version --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm template other-version ./ --namespace=shop --dry-run=server
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
      Error: unable to build kubernetes objects from release manifest: resource mapping not found for name: "coil" namespace: "" from "": no matches for kind "Spring" in version "example.com/v2"
      ensure CRDs are installed first
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template other-version ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/other-version/crds/kinds.yaml
      wrote <tmp>/output/other-version/templates/objects.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: other-version/crds/kinds.yaml
      ---
      # Source: other-version/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]


      ---
      # File of the render: other-version/templates/objects.yaml
      ---
      # Source: other-version/templates/objects.yaml
      apiVersion: example.com/v2
      kind: Spring
      metadata: {name: coil}


  - run: helm template other-version ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: &template-5 |
      ---
      # Source: other-version/templates/objects.yaml
      apiVersion: example.com/v2
      kind: Spring
      metadata: {name: coil}
  - run: helm template other-version ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: *template-5
  - run: helm template other-version ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/other-version/templates/objects.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: other-version/templates/objects.yaml
      ---
      # Source: other-version/templates/objects.yaml
      apiVersion: example.com/v2
      kind: Spring
      metadata: {name: coil}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/other-version
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["example.com/v2","Spring","shop","coil"]}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all render-fails --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm template render-fails ./ --namespace=shop --dry-run=server
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &template-6 |
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
      Error: execution error at (render-fails/templates/fail.yaml:1:3): broken

      Use --debug flag to render out invalid YAML
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template render-fails ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-6
  - run: helm template render-fails ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring --include-crds --output-dir=<tmp>/output
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (render-fails/templates/fail.yaml:1:3): broken

      Use --debug flag to render out invalid YAML
  - run: helm template render-fails ./ --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/render-fails
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *template-6
  - run: helm version --short
    in: <root>/telling
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all telling --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/telling
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template telling ./ --namespace=shop --dry-run=server
    in: <root>/telling
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (telling/templates/fail.yaml:1:3): 
      another chart had CANARY-credentials-among-the-crds

      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all unreadable --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: [v1

  - run: helm template unreadable ./ --namespace=shop --dry-run=server
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: &template-7 "\n"
    stderr: *template-2
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template unreadable ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/unreadable/crds/kinds.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/unreadable
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: unreadable/crds/kinds.yaml
      ---
      # Source: unreadable/crds/kinds.yaml
      apiVersion: [v1


  - run: helm version --short
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all upgrade-with-hook --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 {  }
      ---

  - run: helm template upgrade-with-hook ./ --namespace=shop --is-upgrade --dry-run=server
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: |2+

      ---
      # Source: upgrade-with-hook/templates/hook.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil, annotations: {helm.sh/hook: pre-upgrade}}

    stderr: &template-8 |
      level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=./Chart.yaml resolved=<root>/upgrade-with-hook/Chart.yaml
      level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=./charts/packed.tgz resolved=<root>/upgrade-with-hook/charts/packed.tgz
      level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=./templates resolved=<root>/upgrade-with-hook/templates
      level=WARN msg="This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies."
  - run: helm show crds ./
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

    stderr: |
      level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=./Chart.yaml resolved=<root>/upgrade-with-hook/Chart.yaml
      level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=./charts/packed.tgz resolved=<root>/upgrade-with-hook/charts/packed.tgz
      level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=./templates resolved=<root>/upgrade-with-hook/templates
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template upgrade-with-hook ./ --namespace=shop --is-upgrade --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/upgrade-with-hook/charts/part/crds/kinds.yaml
      wrote <tmp>/output/upgrade-with-hook/charts/packed/crds/kinds.yaml
      wrote <tmp>/output/upgrade-with-hook/templates/hook.yaml

    stderr: *template-8
  - run: helm show crds <tmp>/files
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: upgrade-with-hook/charts/packed/crds/kinds.yaml
      ---
      # Source: upgrade-with-hook/charts/packed/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]


      ---
      # File of the render: upgrade-with-hook/charts/part/crds/kinds.yaml
      ---
      # Source: upgrade-with-hook/charts/part/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]


      ---
      # File of the render: upgrade-with-hook/templates/hook.yaml
      ---
      # Source: upgrade-with-hook/templates/hook.yaml
      apiVersion: example.com/v1
      kind: Spring
      metadata: {name: coil, annotations: {helm.sh/hook: pre-upgrade}}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/upgrade-with-hook
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-30>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["example.com/v1","Spring","shop","coil"]}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.upgrade-with-hook.v2"],"object":{}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.upgrade-with-hook.v1"],"object":{"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"meta.helm.sh/release-name":"history","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-5>","labels":{"app.kubernetes.io/managed-by":"Helm","name":"upgrade-with-hook","owner":"helm","status":"deployed","version":"1"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:release":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:name":{},"f:owner":{},"f:status":{},"f:version":{}}},"f:type":{}},"manager":"helm","operation":"Apply","time":"<time-step-5>"}],"name":"sh.helm.release.v1.upgrade-with-hook.v1","namespace":"shop","uid":"<uid-11>"},"type":"helm.sh/release.v1"}}

      MANIFEST:

- deploy: deploy
  files:
    asks-for-kinds/Chart.yaml: null
    asks-for-kinds/crds/kinds.yaml: null
    asks-for-kinds/templates/objects.yaml: null
    insists/Chart.yaml: null
    insists/crds/kinds.yaml: null
    insists/templates/objects.yaml: null
    invalid/Chart.yaml: |-
      {apiVersion: v2, name: invalid, version: 1.0.0}
    invalid/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Nowhere
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    looks-up-its-kind/Chart.yaml: |-
      {apiVersion: v2, name: looks-up-its-kind, version: 1.0.0}
    looks-up-its-kind/crds/kinds.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    looks-up-its-kind/templates/objects.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {missing: "{{ empty (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "levers.example.com") }}"}
    other-version/Chart.yaml: null
    other-version/crds/kinds.yaml: null
    other-version/templates/objects.yaml: null
    part/Chart.yaml: null
    part/crds/kinds.yaml: null
    render-fails/Chart.yaml: null
    render-fails/crds/kinds.yaml: null
    render-fails/templates/fail.yaml: null
    sluiceway.yaml: |
      stacks:
        - {path: invalid, tool: helm, options: {release: invalid, namespace: shop, chart: ./}}
        - {path: looks-up-its-kind, tool: helm, options: {release: looks-up-its-kind, namespace: shop, chart: ./}}
    telling/Chart.yaml: null
    telling/templates/fail.yaml: null
    unreadable/Chart.yaml: null
    unreadable/crds/kinds.yaml: null
    upgrade-with-hook/Chart.yaml: null
    upgrade-with-hook/charts/packed.tgz: null
    upgrade-with-hook/templates/hook.yaml: null
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all invalid --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Nowhere
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

  - run: helm template invalid ./ --namespace=shop --dry-run=server
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
    stderr: *template-2
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/invalid/crds/kinds.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: invalid/crds/kinds.yaml
      ---
      # Source: invalid/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: springs.example.com}
      spec:
        group: example.com
        scope: Nowhere
        names: {kind: Spring, plural: springs}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]


  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-45>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}}

      MANIFEST:

  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Spring
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
  - run: helm template invalid ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *template-7
    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
  - run: helm history invalid --namespace=shop --output=json
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-45>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","springs.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm install sluiceway-kinds <tmp>/kinds --namespace=shop --wait --server-side=false
    in: <root>/invalid
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: failed to install CRD crds/0.json: CustomResourceDefinition.apiextensions.k8s.io "springs.example.com" is invalid: spec.scope: Unsupported value: "Nowhere": supported values: "Cluster", "Namespaced"
  - run: helm version --short
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all looks-up-its-kind --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]

  - run: helm template looks-up-its-kind ./ --namespace=shop --dry-run=server
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: &template-9 |
      ---
      # Source: looks-up-its-kind/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {missing: "true"}
    stderr: *template-2
  - run: helm template served <tmp>/served --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --dry-run=server --include-crds --output-dir=<tmp>/output
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: |+
      wrote <tmp>/output/looks-up-its-kind/crds/kinds.yaml
      wrote <tmp>/output/looks-up-its-kind/templates/objects.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: |+
      ---
      # File of the render: looks-up-its-kind/crds/kinds.yaml
      ---
      # Source: looks-up-its-kind/crds/kinds.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: levers.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Lever, plural: levers}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]


      ---
      # File of the render: looks-up-its-kind/templates/objects.yaml
      ---
      # Source: looks-up-its-kind/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {missing: "true"}


  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *template-9
  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Lever
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *template-9
  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: &template-10 |+
      wrote <tmp>/output/looks-up-its-kind/templates/objects.yaml

    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: &show-2 |+
      ---
      # File of the render: looks-up-its-kind/templates/objects.yaml
      ---
      # Source: looks-up-its-kind/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {missing: "true"}


  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-45>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-7>"}}}

      MANIFEST:

  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *template-9
  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --kube-version=v1.37.2 --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingAdmissionPolicy,admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,certificates.k8s.io/v1/ClusterTrustBundle,certificates.k8s.io/v1/PodCertificateRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,example.com/v1,example.com/v1/Widget,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/DeviceTaintRule,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,storagemigration.k8s.io/v1,storagemigration.k8s.io/v1/StorageVersionMigration,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Lever
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *template-9
  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --dry-run=server --output-dir=<tmp>/output
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *template-10
    stderr: *template-2
  - run: helm show crds <tmp>/files
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *show-2
  - run: helm history looks-up-its-kind --namespace=shop --output=json
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-45>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["apiextensions.k8s.io/v1","CustomResourceDefinition","","levers.example.com"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-6>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm install sluiceway-kinds <tmp>/kinds --namespace=shop --wait --server-side=false
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: INSTALLATION FAILED: execution error at (kinds/templates/end.yaml:1:3): made
  - run: helm template looks-up-its-kind ./ --namespace=shop --disable-openapi-validation --dry-run=server
    in: <root>/looks-up-its-kind
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: looks-up-its-kind/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {missing: "false"}
    stderr: *template-2
