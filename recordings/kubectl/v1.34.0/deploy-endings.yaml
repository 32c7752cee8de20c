format: 2
scenario: deploy-endings
description: 'Deploys that don''t go straight through: someone writes before a forced apply, a webhook is down, a quota refuses a part, or a takeover has to end a former deployer''s share. Each step is named after its case.'
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.34.0, server: v1.34.4}
digest: sha256:f3c2187dff1e6d5c8b445d53f3299f7390de87fd800dbfca65e72b17819f9eea
scenario_digest: sha256:4a78f60d1fbcc96b9ba607822603f2e6
steps:
- deploy: written-before-a-forced-apply
  files:
    app/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: credentials
      type: Opaque
      data:
        # CANARY-credentials-password and CANARY-credentials-token
        password: Q0FOQVJZLWNyZWRlbnRpYWxzLXBhc3N3b3Jk
        token: Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu
    app/service.json: |
      {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
          "name": "web",
          "labels": {"app.kubernetes.io/name": "web"},
          "annotations": {"example.com/note": "CANARY-service-note"}
        },
        "spec": {
          "selector": {"app.kubernetes.io/name": "web"},
          "ports": [{"name": "http", "port": 80, "targetPort": "http"}]
        }
      }
    app/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello from CANARY-settings-greeting
        log-level: info
        page.html: |
          <h1>CANARY-settings-page</h1>
          <p>A value of several lines.</p>
    app/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app.kubernetes.io/name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app.kubernetes.io/name: web
        template:
          metadata:
            labels:
              app.kubernetes.io/name: web
          spec:
            containers:
              - name: web
                image: docker.io/library/nginx:1.29.1
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: greeting
                  - name: BANNER
                    value: CANARY-web-banner
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    by-others.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-shown-field}, data: {c: other}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-ignored}, data: {c: other}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-stated-field}, data: {c: other}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-key-added}, data: {e: f}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-created}, data: {e: f}}
      - {apiVersion: v1, kind: Secret, metadata: {name: fine-key-added}, data: {e: Zg==}}
      - {apiVersion: v1, kind: Secret, metadata: {name: touched-stated-key}, data: {a: Zg==}}
    by-own-manager.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-by-own-manager}, data: {a: b, c: d, e: f}}
    collected.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: deleted-at-once}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: held-at-once, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: terminating, finalizers: [example.com/hold]}, data: {a: b}}
      - {apiVersion: batch/v1, kind: Job, metadata: {name: deletes-itself}, spec: {suspend: true, ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'web:1'}]}}}}
    forced.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-untouched}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-key-added}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: fine-ignored}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-stated-field}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-by-own-manager}, data: {a: b, c: d}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-shown-field}, data: {a: b, c: new}}
      - {apiVersion: v1, kind: Secret, metadata: {name: fine-key-added}, stringData: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: touched-stated-key}, stringData: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: touched-created}, data: {a: b}}
    half.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: twin, namespace: shop}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: first}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: twin}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: last}, data: {a: b}}
    sluiceway.yaml: |
      stacks:
      - path: forced.yaml
        tool: kubectl
        options:
          namespace: shop
          forceConflicts: true
          ignoreDifferences:
          - kind: ConfigMap
            name: fine-ignored
            paths:
            - data.c
      - path: takeover.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: half.yaml
        tool: kubectl
        options:
          prune: true
      - path: webhook.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
          wait: true
          forceConflicts: true
      - path: unread.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: collected.yaml
        tool: kubectl
        options:
          namespace: shop
    takeover.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: same}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: nothing-in-common}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: no-managed-fields}, data: {a: b}}
      - {apiVersion: v1, kind: Secret, metadata: {name: strings}, stringData: {a: b}}
      - {apiVersion: v1, kind: Service, metadata: {name: defaults}, spec: {clusterIP: None, ports: [{name: a, port: 80}]}}
    tools/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: clock
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: clock
        template:
          metadata:
            labels:
              app: clock
          spec:
            containers:
              - name: clock
                image: docker.io/library/busybox
                command: ["sh", "-c", "while true; do date; sleep 60; done"]
                env:
                  - name: BANNER
                    value: CANARY-clock-banner
                ports:
                  - name: http
                    containerPort: 8080
    tools/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      namePrefix: shop-
      labels:
        - pairs:
            app.kubernetes.io/part-of: shop
      images:
        - name: docker.io/library/busybox
          newTag: 1.37.0
      resources:
        - deployment.yaml
        - service.yaml
    tools/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: clock
      spec:
        selector:
          app: clock
        ports:
          - name: http
            port: 80
            targetPort: http
    unread.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unread}, data: {a: b, c: d}}
    webhook-down.yaml: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: down}
      webhooks:
        - name: down.example.com
          objectSelector: {matchLabels: {checked: 'true'}}
          rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          clientConfig: {service: {namespace: shop, name: absent}}
          admissionReviewVersions: [v1]
          sideEffects: None
    webhook.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: unchecked}, data: {a: b}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: checked, labels: {checked: 'true'}}, data: {a: b}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: &version |
      {
        "clientVersion": {
          "major": "1",
          "minor": "34",
          "gitVersion": "v1.34.0",
          "gitCommit": "f28b4c9efbca5c5c0af716d9f2d5702667ee8a45",
          "gitTreeState": "clean",
          "buildDate": "2025-08-27T10:17:33Z",
          "goVersion": "go1.24.6",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.7.1"
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b",
              "c": "d"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:a": {},
                              "f:c": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-13>"
                  }
              ],
              "name": "fine-ignored",
              "namespace": "shop",
              "resourceVersion": "<resource-version-1>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.touched-created <tmp>/MERGED-2/v1.ConfigMap.shop.touched-created
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.touched-created
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.touched-created
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-18>"
      +  name: touched-created
      +  namespace: shop
      +  uid: <uid-2>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.touched-shown-field <tmp>/MERGED-2/v1.ConfigMap.shop.touched-shown-field
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.touched-shown-field
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.touched-shown-field
      @@ -1,11 +1,11 @@
       apiVersion: v1
       data:
         a: b
      -  c: d
      +  c: new
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-13>"
         name: touched-shown-field
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-3>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "fine-untouched",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "fine-key-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "fine-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "touched-stated-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "touched-by-own-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "touched-shown-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "fine-key-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-8>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "touched-stated-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-9>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b",
              "c": "other"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-13>",
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply",
                      "time": "<time-step-13>"
                  },
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:c": {}
                          }
                      },
                      "manager": "other",
                      "operation": "Apply",
                      "time": "<time-step-18>"
                  }
              ],
              "name": "fine-ignored",
              "namespace": "shop",
              "resourceVersion": "<resource-version-10>",
              "uid": "<uid-1>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "fine-untouched",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-4>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d",
                      "e": "f"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:e": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "fine-key-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-11>",
                      "uid": "<uid-5>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "fine-ignored",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-10>",
                      "uid": "<uid-1>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "touched-stated-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-12>",
                      "uid": "<uid-6>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "d",
                      "e": "f"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {},
                                      "f:c": {},
                                      "f:e": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "touched-by-own-manager",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-13>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b",
                      "c": "other"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:c": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "touched-shown-field",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-14>",
                      "uid": "<uid-3>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "e": "Zg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:e": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "fine-key-added",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-15>",
                      "uid": "<uid-8>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Zg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "touched-stated-key",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-16>",
                      "uid": "<uid-9>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "e": "f"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-18>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:e": {}
                                  }
                              },
                              "manager": "other",
                              "operation": "Apply",
                              "time": "<time-step-18>"
                          }
                      ],
                      "name": "touched-created",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-17>",
                      "uid": "<uid-11>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- deploy: takeover
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.nothing-in-common <tmp>/MERGED-4/v1.ConfigMap.shop.nothing-in-common
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.nothing-in-common
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.nothing-in-common
      @@ -1,10 +1,11 @@
       apiVersion: v1
       data:
      +  a: b
         c: d
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-14>"
         name: nothing-in-common
         namespace: shop
         resourceVersion: "<resource-version-18>"
         uid: <uid-12>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "chart": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:chart": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "same",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-19>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "c": "d"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:c": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "nothing-in-common",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-18>",
                      "uid": "<uid-12>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "name": "no-managed-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-20>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "strings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-21>",
                      "uid": "<uid-15>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":81,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "defaults",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-22>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "ports": [
                          {
                              "name": "a",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          },
                          {
                              "name": "b",
                              "port": 81,
                              "protocol": "TCP",
                              "targetPort": 81
                          }
                      ],
                      "publishNotReadyAddresses": true,
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/same serverside-applied
      configmap/nothing-in-common serverside-applied
      configmap/no-managed-fields serverside-applied
      secret/strings serverside-applied
      service/defaults serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "chart": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:chart": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "same",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-23>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  }
                              },
                              "manager": "before-first-apply",
                              "operation": "Update",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "no-managed-fields",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-24>",
                      "uid": "<uid-14>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg==",
                      "c": "ZA=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {},
                                      "f:c": {}
                                  },
                                  "f:type": {}
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "strings",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-25>",
                      "uid": "<uid-15>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:ports": {
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {}
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:spec": {
                                      "f:clusterIP": {},
                                      "f:internalTrafficPolicy": {},
                                      "f:ports": {
                                          ".": {},
                                          "k:{\"port\":80,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          },
                                          "k:{\"port\":81,\"protocol\":\"TCP\"}": {
                                              ".": {},
                                              "f:name": {},
                                              "f:port": {},
                                              "f:protocol": {},
                                              "f:targetPort": {}
                                          }
                                      },
                                      "f:publishNotReadyAddresses": {},
                                      "f:sessionAffinity": {},
                                      "f:type": {}
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "defaults",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-26>",
                      "uid": "<uid-16>"
                  },
                  "spec": {
                      "clusterIP": "None",
                      "clusterIPs": [
                          "None"
                      ],
                      "internalTrafficPolicy": "Cluster",
                      "ipFamilies": [
                          "IPv4",
                          "IPv6"
                      ],
                      "ipFamilyPolicy": "RequireDualStack",
                      "ports": [
                          {
                              "name": "a",
                              "port": 80,
                              "protocol": "TCP",
                              "targetPort": 80
                          },
                          {
                              "name": "b",
                              "port": 81,
                              "protocol": "TCP",
                              "targetPort": 81
                          }
                      ],
                      "publishNotReadyAddresses": true,
                      "sessionAffinity": "None",
                      "type": "ClusterIP"
                  },
                  "status": {
                      "loadBalancer": {}
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (Conflict): Operation cannot be fulfilled on configmaps "same": the object has been modified; please apply your changes to the latest version and try again
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/no-managed-fields patched
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      secret/strings patched
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      service/defaults patched
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "data": {
              "a": "b"
          },
          "kind": "ConfigMap",
          "metadata": {
              "creationTimestamp": "<time-step-14>",
              "labels": {
                  "by": "hand",
                  "chart": "web"
              },
              "managedFields": [
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              "f:a": {}
                          }
                      },
                      "manager": "kubectl",
                      "operation": "Apply"
                  },
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:data": {
                              ".": {},
                              "f:a": {}
                          },
                          "f:metadata": {
                              "f:labels": {
                                  ".": {},
                                  "f:chart": {}
                              }
                          }
                      },
                      "manager": "helm",
                      "operation": "Update",
                      "time": "<time-step-14>"
                  },
                  {
                      "apiVersion": "v1",
                      "fieldsType": "FieldsV1",
                      "fieldsV1": {
                          "f:metadata": {
                              "f:labels": {
                                  "f:by": {}
                              }
                          }
                      },
                      "manager": "kubectl-label",
                      "operation": "Update",
                      "time": "<time-step-19>"
                  }
              ],
              "name": "same",
              "namespace": "shop",
              "resourceVersion": "<resource-version-27>",
              "uid": "<uid-13>"
          }
      }
  - run: kubectl patch --namespace=shop --type=json --patch-file <tmp>/patch.json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/same patched
- deploy: half
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-023e4fb270801dd5 --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.first <tmp>/MERGED-6/v1.ConfigMap.default.first
      --- <tmp>/LIVE-5/v1.ConfigMap.default.first
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.first
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-20>"
      +  name: first
      +  namespace: default
      +  uid: <uid-17>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.last <tmp>/MERGED-6/v1.ConfigMap.default.last
      --- <tmp>/LIVE-5/v1.ConfigMap.default.last
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.last
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-20>"
      +  name: last
      +  namespace: default
      +  uid: <uid-18>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.sluiceway-023e4fb270801dd5 <tmp>/MERGED-6/v1.ConfigMap.default.sluiceway-023e4fb270801dd5
      --- <tmp>/LIVE-5/v1.ConfigMap.default.sluiceway-023e4fb270801dd5
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.sluiceway-023e4fb270801dd5
      @@ -0,0 +1,18 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"first"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"last"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"twin"}
      +    {"apiVersion":"v1","kind":"ConfigMap","namespace":"shop","name":"twin"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: half.yaml
      +  creationTimestamp: "<time-step-20>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-023e4fb270801dd5
      +  namespace: default
      +  resourceVersion: "<resource-version-28>"
      +  uid: <uid-19>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.default.twin <tmp>/MERGED-6/v1.ConfigMap.default.twin
      --- <tmp>/LIVE-5/v1.ConfigMap.default.twin
      +++ <tmp>/MERGED-6/v1.ConfigMap.default.twin
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-20>"
      +  name: twin
      +  namespace: default
      +  uid: <uid-20>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.twin <tmp>/MERGED-6/v1.ConfigMap.shop.twin
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.twin
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.twin
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-20>"
      +  name: twin
      +  namespace: shop
      +  uid: <uid-21>
  - run: kubectl get --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      configmap/twin serverside-applied
      configmap/first serverside-applied
    stderr: |
      Error from server (Forbidden): configmaps "twin" is forbidden: exceeded quota: cap, requested: count/configmaps=1, used: count/configmaps=2, limited: count/configmaps=2
      Error from server (Forbidden): configmaps "last" is forbidden: exceeded quota: cap, requested: count/configmaps=1, used: count/configmaps=2, limited: count/configmaps=2
      Error from server (Forbidden): configmaps "sluiceway-023e4fb270801dd5" is forbidden: exceeded quota: cap, requested: count/configmaps=1, used: count/configmaps=2, limited: count/configmaps=2
- deploy: webhook-comes-up
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-261f2e65fe9647f2 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop --force-conflicts -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      Error from server (InternalError): Internal error occurred: failed calling webhook "down.example.com": failed to call webhook: Post "https://absent.shop.svc:443/?timeout=10s": service "absent" not found
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmap sluiceway-261f2e65fe9647f2 --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop --force-conflicts -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.checked <tmp>/MERGED-8/v1.ConfigMap.shop.checked
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.checked
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.checked
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  labels:
      +    checked: "true"
      +  name: checked
      +  namespace: shop
      +  uid: <uid-22>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-261f2e65fe9647f2 <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-261f2e65fe9647f2
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.sluiceway-261f2e65fe9647f2
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.sluiceway-261f2e65fe9647f2
      @@ -0,0 +1,16 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"checked"}
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"unchecked"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: webhook.yaml
      +  creationTimestamp: "<time-step-21>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-261f2e65fe9647f2
      +  namespace: shop
      +  resourceVersion: "<resource-version-28>"
      +  uid: <uid-23>
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.unchecked <tmp>/MERGED-8/v1.ConfigMap.shop.unchecked
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.unchecked
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.unchecked
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-21>"
      +  name: unchecked
      +  namespace: shop
      +  uid: <uid-24>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --namespace=shop --force-conflicts -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      configmap/unchecked serverside-applied
      configmap/sluiceway-261f2e65fe9647f2 serverside-applied
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl apply --server-side --namespace=shop --force-conflicts -f <tmp>/part.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/checked serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
- deploy: denied-after-the-apply
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.unread <tmp>/MERGED-10/v1.ConfigMap.shop.unread
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.unread
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.unread
      @@ -1,12 +1,13 @@
       apiVersion: v1
       data:
         a: b
      +  c: d
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-14>"
         labels:
           chart: web
         name: unread
         namespace: shop
         resourceVersion: "<resource-version-29>"
         uid: <uid-25>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-14>",
                      "labels": {
                          "chart": "web"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:labels": {
                                          ".": {},
                                          "f:chart": {}
                                      }
                                  }
                              },
                              "manager": "helm",
                              "operation": "Update",
                              "time": "<time-step-14>"
                          }
                      ],
                      "name": "unread",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-29>",
                      "uid": "<uid-25>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/unread serverside-applied
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: &get-2 |
      Error from server (Forbidden): configmaps "unread" is forbidden: User "ann" cannot get resource "configmaps" in API group "" in the namespace "shop"
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: *get-2
- deploy: deleted-after-the-apply
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-11/batch.v1.Job.shop.deletes-itself <tmp>/MERGED-12/batch.v1.Job.shop.deletes-itself
      --- <tmp>/LIVE-11/batch.v1.Job.shop.deletes-itself
      +++ <tmp>/MERGED-12/batch.v1.Job.shop.deletes-itself
      @@ -0,0 +1,46 @@
      +apiVersion: batch/v1
      +kind: Job
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  generation: 1
      +  labels:
      +    batch.kubernetes.io/controller-uid: <uid-26>
      +    batch.kubernetes.io/job-name: deletes-itself
      +    controller-uid: <uid-26>
      +    job-name: deletes-itself
      +  name: deletes-itself
      +  namespace: shop
      +  uid: <uid-26>
      +spec:
      +  backoffLimit: 6
      +  completionMode: NonIndexed
      +  completions: 1
      +  manualSelector: false
      +  parallelism: 1
      +  podReplacementPolicy: TerminatingOrFailed
      +  selector:
      +    matchLabels:
      +      batch.kubernetes.io/controller-uid: <uid-26>
      +  suspend: true
      +  template:
      +    metadata:
      +      labels:
      +        batch.kubernetes.io/controller-uid: <uid-26>
      +        batch.kubernetes.io/job-name: deletes-itself
      +        controller-uid: <uid-26>
      +        job-name: deletes-itself
      +    spec:
      +      containers:
      +      - image: web:1
      +        imagePullPolicy: IfNotPresent
      +        name: main
      +        resources: {}
      +        terminationMessagePath: /dev/termination-log
      +        terminationMessagePolicy: File
      +      dnsPolicy: ClusterFirst
      +      restartPolicy: Never
      +      schedulerName: default-scheduler
      +      securityContext: {}
      +      terminationGracePeriodSeconds: 30
      +  ttlSecondsAfterFinished: 0
      +status: {}
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.deleted-at-once <tmp>/MERGED-12/v1.ConfigMap.shop.deleted-at-once
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.deleted-at-once
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.deleted-at-once
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  name: deleted-at-once
      +  namespace: shop
      +  uid: <uid-27>
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.held-at-once <tmp>/MERGED-12/v1.ConfigMap.shop.held-at-once
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.held-at-once
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.held-at-once
      @@ -0,0 +1,11 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  finalizers:
      +  - example.com/hold
      +  name: held-at-once
      +  namespace: shop
      +  uid: <uid-28>
      diff -N -U1000000 <tmp>/LIVE-11/v1.ConfigMap.shop.stays <tmp>/MERGED-12/v1.ConfigMap.shop.stays
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.stays
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.stays
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-23>"
      +  name: stays
      +  namespace: shop
      +  uid: <uid-29>
    stderr: &diff-2 |
      Warning: Detected changes to resource terminating which is currently being deleted.
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-13>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-16>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-13>"
                          }
                      ],
                      "name": "terminating",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-30>",
                      "uid": "<uid-30>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "ca.crt": "<certificate-1>"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
                      },
                      "creationTimestamp": "<time-step-0>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      ".": {},
                                      "f:ca.crt": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          ".": {},
                                          "f:kubernetes.io/description": {}
                                      }
                                  }
                              },
                              "manager": "kube-controller-manager",
                              "operation": "Update",
                              "time": "<time-step-0>"
                          }
                      ],
                      "name": "kube-root-ca.crt",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl apply --server-side --namespace=shop -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      configmap/deleted-at-once serverside-applied
      configmap/stays serverside-applied
      configmap/held-at-once serverside-applied
      configmap/terminating serverside-applied
      job.batch/deletes-itself serverside-applied
    stderr: *diff-2
  - run: kubectl get --namespace=shop '--output=jsonpath={.metadata.deletionTimestamp}{.items[*].metadata.deletionTimestamp}' -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error from server (NotFound): configmaps "deleted-at-once" not found
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <tmp>/alone.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-23>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-31>",
                      "uid": "<uid-31>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "b"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-23>",
                      "deletionGracePeriodSeconds": 0,
                      "deletionTimestamp": "<time-step-23>",
                      "finalizers": [
                          "example.com/hold"
                      ],
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:a": {}
                                  },
                                  "f:metadata": {
                                      "f:finalizers": {
                                          "v:\"example.com/hold\"": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-23>"
                          }
                      ],
                      "name": "held-at-once",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-32>",
                      "uid": "<uid-32>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
