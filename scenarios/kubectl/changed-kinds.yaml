description: >-
  Each stack brings a definition that the cluster has in another form, or a namespace that it lacks. What can't be
  checked in the preview is checked between the stages of the deploy.
example: kubernetes-basic
repository: octo-org/shop
showInputs: true
steps:
  - write: deployed.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - &kind
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gears.example.com}
        spec: &spec
          group: example.com
          scope: Namespaced
          names: {kind: Gear, plural: gears}
          versions:
            - &v1 {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, color: {type: string}}}}}}}
      - {<<: *kind, metadata: {name: cogs.example.com}, spec: {<<: *spec, names: {kind: Cog, plural: cogs}, versions: [{<<: *v1, name: v1beta1, storage: false}, *v1]}}
  - write: objects.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: gets-default}, spec: {size: 1}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: states-it}, spec: {size: 1, color: red}}
      - {apiVersion: example.com/v1beta1, kind: Cog, metadata: {name: old-version}, spec: {size: 1}}
  - write: client-side.yaml
    text: |
      {apiVersion: example.com/v1, kind: Gear, metadata: {name: client-side}, spec: {size: 1, color: red}}
  - outside: [kubectl, apply, --server-side, --validate=false, --field-manager=shop, -f, deployed.yaml]
  - outside: [kubectl, apply, --server-side, --validate=false, --field-manager=shop, -nshop, -f, objects.yaml]
  - outside: [kubectl, apply, --validate=false, -nshop, -f, client-side.yaml]
  - outside: [kubectl, patch, gear/gets-default, -nshop, --type=merge, '-p={"spec": {"size": 2}}']
  - remove: objects.yaml

  # The server would refuse the nulls named refused, and that of spec.status.
  - write: nulls.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: levers.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Lever, plural: levers}
          versions:
            - name: v1
              served: true
              storage: true
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    refusedAtTheTop: {type: string}
                    status: {type: object}
                    spec:
                      type: object
                      properties:
                        status: {type: string}
                        nullable: {type: string, nullable: true}
                        defaulted: {type: string, default: a}
                        untyped: {x-kubernetes-int-or-string: true}
                        map: {type: object, additionalProperties: {type: string}}
      - apiVersion: example.com/v1
        kind: Lever
        metadata: {name: a}
        refusedAtTheTop: null
        status: null
        spec: {status: null, nullable: null, defaulted: null, untyped: null, map: {refused: null}}
  - write: null-for-a-live-map.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, color: {type: string}}}, new: {type: string}}}}}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: states-it}, spec: null, new: null}
  - write: field-dropped.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}}}}}}}]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: new}, spec: {color: red}}
  - write: version-not-defined.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: levers.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      - {apiVersion: example.com/v2, kind: Lever, metadata: {name: a}}
  # Nothing is missing, so stages would not help.
  - edit: deployed.yaml
    old: "*v1]}}\n"
    new: |
      *v1]}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: invalid name}}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: nulls.yaml, tool: kubectl, options: {namespace: shop}}
        - {path: null-for-a-live-map.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
        - {path: field-dropped.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
        - {path: version-not-defined.yaml, tool: kubectl, options: {namespace: shop}}
        - {path: deployed.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
  - preview: recorded

  # The diff succeeds, but the new default changes two of the Gears. The definition of Cog stays as it is.
  - edit: deployed.yaml
    old: "- {apiVersion: example.com/v1, kind: Gear, metadata: {name: invalid name}}\n"
    new: |
      - {apiVersion: example.com/v1beta1, kind: Cog, metadata: {name: old-version}, spec: {size: 1}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: states-it}, spec: {size: 1, color: red}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: gets-default}, spec: {size: 1}}
      - {apiVersion: example.com/v1, kind: Gear, metadata: {name: client-side}, spec: {size: 1}}
  - edit: deployed.yaml
    old: "    - &v1 {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, color: {type: string}}}}}}}\n"
    new: "    - &v1 {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, color: {type: string, default: grey}}}}}}}\n"
  - edit: deployed.yaml
    old: "versions: [{<<: *v1, name: v1beta1, storage: false}, *v1]"
    new: "versions: [{name: v1beta1, served: true, storage: false, schema: &old {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, color: {type: string}}}}}}}, {<<: *v1, schema: *old}]"
  - write: version-dropped.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: cogs.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Cog, plural: cogs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}, new: {type: string}}}}}}}]}}
      - {apiVersion: example.com/v1, kind: Cog, metadata: {name: old-version}, spec: {size: 1, new: a}}
  # Only the server checks a maximum. It is asked five times, because it may still use an old schema.
  - write: violates-new-kind.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: levers.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Lever, plural: levers}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, maximum: 1}}}}}]}}
      - {apiVersion: example.com/v1, kind: Lever, metadata: {name: a}, size: 2}
  - write: account-never-comes.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: new}}
      - {apiVersion: v1, kind: Pod, metadata: {name: a, namespace: new}, spec: {serviceAccountName: missing, containers: [{name: a, image: a}]}}
  - write: sluiceway.yaml
    text: |
      stacks:
        - {path: deployed.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop, wait: true}}
        - {path: version-dropped.yaml, tool: kubectl, options: {namespace: shop, fieldManager: shop}}
        - {path: violates-new-kind.yaml, tool: kubectl, options: {namespace: shop}}
        - {path: account-never-comes.yaml, tool: kubectl}
  - {deploy: recorded, repair_drift: true}
