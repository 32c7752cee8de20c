format: 1
scenario: own-kinds
description: A chart brings a kind in its crds, and an object of it where the cluster serves the kind. It installs at once.
  Its next version uses a field that only its own crds have.
repository: octo-org/shop
cluster: local
versions:
  helm: v3.18.0
  helm-diff: v3.15.11
  server: v1.34.4
steps:
- name: diff
  does: diff
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: diff/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: diff/2-diff.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/3-template.stdout
  - argv:
    - helm
    - get
    - all
    - web
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: diff/4-get.stderr
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/5-version.stdout
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/6-show.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/7-template.stdout
  - argv:
    - helm
    - template
    - served
    - <tmp>/served
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/8-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --include-crds
    - --output-dir=<tmp>/output
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/9-template.stdout
  - argv:
    - helm
    - show
    - crds
    - <tmp>/files
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/10-show.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/11-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Widget
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/12-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --output-dir=<tmp>/output
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/13-template.stdout
  - argv:
    - helm
    - show
    - crds
    - <tmp>/files
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/14-show.stdout
  - argv:
    - helm
    - diff
    - upgrade
    - web
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=diff
    - --disable-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Widget
    - --no-color
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: diff/15-diff.stdout
- name: deploy
  does: deploy
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: deploy/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: deploy/2-diff.stdout
  - argv:
    - helm
    - diff
    - upgrade
    - web
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=structured
    - --no-color
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/4-version.stdout
  - argv:
    - helm
    - get
    - all
    - web
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: deploy/5-get.stderr
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/6-show.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/7-template.stdout
  - argv:
    - helm
    - template
    - served
    - <tmp>/served
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/8-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --include-crds
    - --output-dir=<tmp>/output
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/9-template.stdout
  - argv:
    - helm
    - show
    - crds
    - <tmp>/files
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/10-show.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/11-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Widget
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/12-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --output-dir=<tmp>/output
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/13-template.stdout
  - argv:
    - helm
    - show
    - crds
    - <tmp>/files
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/14-show.stdout
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/15-install.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/16-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --disable-openapi-validation
    - --kube-version=v1.34.4
    - --api-versions=admissionregistration.k8s.io/v1,admissionregistration.k8s.io/v1/MutatingWebhookConfiguration,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy,admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding,admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration,apiextensions.k8s.io/v1,apiextensions.k8s.io/v1/CustomResourceDefinition,apiregistration.k8s.io/v1,apiregistration.k8s.io/v1/APIService,apps/v1,apps/v1/ControllerRevision,apps/v1/DaemonSet,apps/v1/Deployment,apps/v1/ReplicaSet,apps/v1/Scale,apps/v1/StatefulSet,authentication.k8s.io/v1,authentication.k8s.io/v1/SelfSubjectReview,authentication.k8s.io/v1/TokenReview,authorization.k8s.io/v1,authorization.k8s.io/v1/LocalSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectAccessReview,authorization.k8s.io/v1/SelfSubjectRulesReview,authorization.k8s.io/v1/SubjectAccessReview,autoscaling/v1,autoscaling/v1/HorizontalPodAutoscaler,autoscaling/v2,autoscaling/v2/HorizontalPodAutoscaler,batch/v1,batch/v1/CronJob,batch/v1/Job,certificates.k8s.io/v1,certificates.k8s.io/v1/CertificateSigningRequest,coordination.k8s.io/v1,coordination.k8s.io/v1/Lease,discovery.k8s.io/v1,discovery.k8s.io/v1/EndpointSlice,events.k8s.io/v1,events.k8s.io/v1/Event,flowcontrol.apiserver.k8s.io/v1,flowcontrol.apiserver.k8s.io/v1/FlowSchema,flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration,networking.k8s.io/v1,networking.k8s.io/v1/IPAddress,networking.k8s.io/v1/Ingress,networking.k8s.io/v1/IngressClass,networking.k8s.io/v1/NetworkPolicy,networking.k8s.io/v1/ServiceCIDR,node.k8s.io/v1,node.k8s.io/v1/RuntimeClass,policy/v1,policy/v1/PodDisruptionBudget,rbac.authorization.k8s.io/v1,rbac.authorization.k8s.io/v1/ClusterRole,rbac.authorization.k8s.io/v1/ClusterRoleBinding,rbac.authorization.k8s.io/v1/Role,rbac.authorization.k8s.io/v1/RoleBinding,resource.k8s.io/v1,resource.k8s.io/v1/DeviceClass,resource.k8s.io/v1/ResourceClaim,resource.k8s.io/v1/ResourceClaimTemplate,resource.k8s.io/v1/ResourceSlice,scheduling.k8s.io/v1,scheduling.k8s.io/v1/PriorityClass,storage.k8s.io/v1,storage.k8s.io/v1/CSIDriver,storage.k8s.io/v1/CSINode,storage.k8s.io/v1/CSIStorageCapacity,storage.k8s.io/v1/StorageClass,storage.k8s.io/v1/VolumeAttachment,storage.k8s.io/v1/VolumeAttributesClass,v1,v1/Binding,v1/ComponentStatus,v1/ConfigMap,v1/Endpoints,v1/Event,v1/Eviction,v1/LimitRange,v1/Namespace,v1/Node,v1/NodeProxyOptions,v1/PersistentVolume,v1/PersistentVolumeClaim,v1/Pod,v1/PodAttachOptions,v1/PodExecOptions,v1/PodPortForwardOptions,v1/PodProxyOptions,v1/PodTemplate,v1/ReplicationController,v1/ResourceQuota,v1/Scale,v1/Secret,v1/Service,v1/ServiceAccount,v1/ServiceProxyOptions,v1/TokenRequest,example.com/v1,example.com/v1/Widget
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/17-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --output-dir=<tmp>/output
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/18-template.stdout
  - argv:
    - helm
    - show
    - crds
    - <tmp>/files
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/19-show.stdout
  - argv:
    - helm
    - history
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: deploy/20-history.stderr
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/21-install.stdout
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/22-version.stdout
  - argv:
    - helm
    - install
    - sluiceway-kinds
    - <tmp>/kinds
    - --namespace=shop
    - --wait
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 1
    stderr: deploy/23-install.stderr
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/24-template.stdout
  - argv:
    - helm
    - upgrade
    - web
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --atomic
    - --hide-notes
    - --values=values-shop.yaml
    - --skip-crds
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/25-upgrade.stdout
  - argv:
    - helm
    - history
    - web
    - --namespace=shop
    - --output=json
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/26-history.stdout
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: deploy/27-install.stdout
- name: preview
  does: preview
  commands:
  - argv:
    - helm
    - version
    - --template={{.Version}}
    cwd: <root>
    exit: 0
    stdout: preview/1-version.stdout
  - argv:
    - helm
    - diff
    - version
    cwd: <root>
    exit: 0
    stdout: preview/2-diff.stdout
  - argv:
    - helm
    - diff
    - upgrade
    - web
    - ./
    - --namespace=shop
    - --install
    - --reset-values
    - --dry-run=server
    - --output=structured
    - --no-color
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/3-diff.stdout
  - argv:
    - helm
    - version
    - --short
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/4-version.stdout
  - argv:
    - helm
    - get
    - all
    - web
    - --namespace=shop
    - '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block "keys" .Config}}{ {{range $key, $it := .}}? {{printf
      "%+q" $key}}: {{if eq (printf "%.4T" $it) "map["}}{{template "keys" $it}}{{end}}, {{end}} }{{end}}

      ---

      {{.Manifest}}{{range .Hooks}}

      ---

      {{.Manifest}}{{end}}{{end}}

      '
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/5-get.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --is-upgrade
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/6-template.stdout
  - argv:
    - helm
    - show
    - crds
    - ./
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/7-show.stdout
  - argv:
    - helm
    - template
    - served
    - <tmp>/served
    - --namespace=shop
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/8-template.stdout
  - argv:
    - helm
    - template
    - web
    - ./
    - --namespace=shop
    - --is-upgrade
    - --validate
    - --disable-openapi-validation
    - --dry-run=server
    - --include-crds
    - --output-dir=<tmp>/output
    - --values=values-shop.yaml
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/9-template.stdout
  - argv:
    - helm
    - show
    - crds
    - <tmp>/files
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/10-show.stdout
  - argv:
    - helm
    - install
    - sluiceway-live
    - <tmp>/live
    - --namespace=shop
    - --dry-run=server
    - --disable-openapi-validation
    cwd: <root>/charts/web
    env:
      TMPDIR: <tmp>
    exit: 0
    stdout: preview/11-install.stdout
