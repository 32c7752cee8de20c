description: >-
  Objects were applied client-side, and their manifests now state less. Each is named after what it loses. The API
  server is asked for the defaults that take the place, also where it refuses some of the copies.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
stacks:
  - {path: removed.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: own-manager.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
  - {path: unchanged.yaml, tool: kubectl, options: {namespace: shop, ignoreDifferences: [{kind: ConfigMap, name: ignored, paths: [data.c]}]}}
  - {path: copies-refused.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: no-managed-fields.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: jammed.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: immutable.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: setup/kind.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    spec:
                      type: object
                      properties:
                        a: {type: string}
                        speed: {type: integer, default: 3}
                        extra: {type: object, x-kubernetes-preserve-unknown-fields: true}
            - name: v2
              served: true
              storage: false
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - write: setup/applied.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: key, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: d}, binaryData: {e: Zg==}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-key, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: d}, binaryData: {e: Zg==}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: own-manager, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: d}, binaryData: {e: Zg==}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: d}, binaryData: {e: Zg==}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare-key, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: d}, binaryData: {e: Zg==}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: all-data}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: partly-shared-data}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: finalizer, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: type-and-key, labels: {old: label}}, type: Opaque, data: {a: Yg==, c: ZA==}}
      - {apiVersion: v1, kind: Secret, metadata: {name: key-and-change}, data: {a: Yg==, c: ZA==}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: rules}, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: description}, value: 1, globalDefault: true, description: old}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: default}, spec: {a: a, speed: 5, extra: {list: [a], empty: {}}}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: unchanged}, spec: {a: a}}
      - {apiVersion: example.com/v2, kind: Gear, metadata: {name: other-version}, spec: {a: a, speed: 5}}
      - {apiVersion: v1, kind: Service, metadata: {name: node-port-type}, spec: {type: NodePort, ports: [{name: a, port: 80}, {name: b, port: 53, protocol: UDP}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: local-policy}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: stated-ports}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, publishNotReadyAddresses: true, ports: [{port: 80, nodePort: 30002}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: node-port-number}, spec: {type: NodePort, ports: [{port: 80, nodePort: 30003}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: affinity}, spec: {sessionAffinity: ClientIP, ports: [{port: 80, targetPort: 8080}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: type-and-new-port}, spec: {type: LoadBalancer, ports: [{name: a, port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: headless}, spec: {clusterIP: None, publishNotReadyAddresses: true}}
      - {apiVersion: v1, kind: Service, metadata: {name: unchanged}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: bare-unchanged}, spec: {ports: [{port: 80}]}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: strategy}
        spec:
          replicas: 0
          strategy: {type: Recreate}
          selector: {matchLabels: {app: strategy}}
          template:
            metadata: {labels: {app: strategy}}
            spec: {containers: [{name: main, image: 'web:1', env: [{name: A, value: a}, {name: B, value: b}], imagePullPolicy: Never}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: pull-policy}
        spec:
          replicas: 0
          selector: {matchLabels: {app: pull-policy}}
          template:
            metadata: {labels: {app: pull-policy}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: template}
        spec:
          selector: {matchLabels: {app: template}}
          template:
            metadata: {labels: {app: template}}
            spec: {containers: [{name: main, image: 'web:1', args: [old]}]}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: no-template}
        spec:
          minReadySeconds: 5
          selector: {matchLabels: {app: no-template}}
          template:
            metadata: {labels: {app: no-template}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: labels, labels: {old: label}}, spec: {suspend: true, backoffLimit: 1, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'web:1'}]}}}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: class, finalizers: [kubernetes.io/pvc-protection]}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: bare-class, finalizers: [kubernetes.io/pvc-protection]}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
      - {apiVersion: v1, kind: Service, metadata: {name: named-refusal}, spec: {clusterIP: None, publishNotReadyAddresses: true}}
      - {apiVersion: v1, kind: Service, metadata: {name: nameless-refusal}, spec: {clusterIP: None, publishNotReadyAddresses: true}}
      - {apiVersion: v1, kind: Service, metadata: {name: not-refused}, spec: {clusterIP: None, publishNotReadyAddresses: true}}
      - {apiVersion: v1, kind: Service, metadata: {name: only-defaults-refused}, spec: {ports: [{port: 80}]}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com, labels: {old: label}}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - write: setup/by-ci.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: other-name}, spec: {ports: [{port: 80}]}}
  - write: setup/operator.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-key, labels: {old: label}}, data: {c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: partly-shared-data}, data: {c: d}}
      # Copies with these labels are refused: by a policy, which names them, and by a webhook that is down, which does not.
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: no-copies}
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {refused: by-policy}}
            resourceRules: &creates [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [services]}]
          validations: [{expression: 'false'}]
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: no-copies}
        spec: {policyName: no-copies, validationActions: [Deny]}
      - apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: down}
        webhooks:
          - name: down.example.com
            objectSelector: {matchLabels: {refused: by-webhook}}
            rules: *creates
            clientConfig: {service: {namespace: shop, name: absent}}
            admissionReviewVersions: [v1]
            sideEffects: None
  - write: removed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: key}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: shared-key}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: finalizer}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: all-data}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: partly-shared-data}}
      - {apiVersion: v1, kind: Secret, metadata: {name: type-and-key}, data: {a: Yg==}}
      - {apiVersion: v1, kind: Secret, metadata: {name: key-and-change}, data: {a: bmV3}}
      - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: rules}}
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: description}, value: 1, globalDefault: true}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: default}, spec: {a: a}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: other-version}, spec: {a: a}}
      - {apiVersion: v1, kind: Service, metadata: {name: node-port-type}, spec: {ports: [{name: a, port: 80}, {name: b, port: 53, protocol: UDP}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: local-policy}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: stated-ports}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, ports: [{port: 80, nodePort: 30002}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: node-port-number}, spec: {type: NodePort, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: affinity}, spec: {clusterIP: '', ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: type-and-new-port}, spec: {ports: [{name: a, port: 80}, {name: b, port: 81}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: headless}, spec: {clusterIP: None}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: strategy}
        spec:
          replicas: 0
          selector: {matchLabels: {app: strategy}}
          template:
            metadata: {labels: {app: strategy}}
            spec: {containers: [{name: main, image: 'web:1', env: [{name: B, value: b}]}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: pull-policy}
        spec:
          replicas: 0
          selector: {matchLabels: {app: pull-policy}}
          template:
            metadata: {labels: {app: pull-policy}}
            spec: {containers: [{name: main, image: 'web:latest'}]}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: template}
        spec:
          selector: {matchLabels: {app: template}}
          template:
            metadata: {labels: {app: template}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: no-template}
        spec:
          selector: {matchLabels: {app: no-template}}
          template:
            metadata: {labels: {app: no-template}}
            spec: {containers: [{name: main, image: 'web:1'}]}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: labels}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'web:1'}]}}}}
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: cogs.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Cog, plural: cogs}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  - write: own-manager.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: own-manager}, data: {a: b}}
  - write: unchanged.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: unchanged, labels: {new: label}}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: Service, metadata: {name: other-name, labels: {new: label}}, spec: {ports: [{port: 80}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: unchanged}, spec: {a: a}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: ignored, labels: {old: label}, annotations: {old: note}}, data: {a: b, c: new}, binaryData: {e: Zg==}}
  - write: copies-refused.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: named-refusal, labels: {refused: by-policy}}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: nameless-refusal, labels: {refused: by-webhook}}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: not-refused}, spec: {clusterIP: None}}
      - {apiVersion: v1, kind: Service, metadata: {name: only-defaults-refused, labels: {refused: by-policy}}, spec: {selector: {a: b}, ports: [{port: 80}]}}
  - write: no-managed-fields.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bare-key}, data: {a: b}}
      - {apiVersion: v1, kind: Service, metadata: {name: bare-unchanged}, spec: {ports: [{port: 80}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}
  - write: jammed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: bare-class}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
  - write: immutable.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: class}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
  - outside: [kubectl, apply, --server-side, --namespace=shop, -f, setup/kind.yaml]
  - outside: [kubectl, apply, -nshop, -f, setup/applied.yaml]
  - outside: [kubectl, apply, -nshop, --field-manager=ci, -f, setup/by-ci.yaml]
  - outside: [kubectl, apply, --server-side, --namespace=shop, --field-manager=operator, -f, setup/operator.yaml]
  - outside: [kubectl, patch, cm/bare-key, svc/bare-unchanged, -nshop, '-p={"metadata": {"managedFields": [{}]}}']
  - outside: [kubectl, patch, pvc/bare-class, -nshop, '-p={"metadata": {"managedFields": [{}]}, "spec": {"volumeName": "disk"}}']
  - remove: setup
  - preview: recorded
  # kubectl only warns that it can't take the class out.
  - {deploy: recorded, stack: immutable.yaml}
