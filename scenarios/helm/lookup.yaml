description: A template renders what it finds in the cluster. Someone changes that, and the row shows it.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - path: charts/web
    tool: helm
    options: {release: web, namespace: shop, chart: ./, valuesFiles: [values-shop.yaml]}
steps:
  - outside: [kubectl, create, configmap, team, --namespace=shop, --from-literal=name=CANARY-first-team]
  - write: charts/web/templates/team.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-team
      data:
        {{- with lookup "v1" "ConfigMap" .Release.Namespace "team" }}
        team: {{ .data.name | quote }}
        {{- end }}
        networks: {{ .Capabilities.APIVersions.Has "networking.k8s.io/v1" | quote }}
  - deploy: arranged
  - preview: recorded
    name: before
  - outside:
      - kubectl
      - patch
      - configmap
      - team
      - --namespace=shop
      - --type=merge
      - '--patch={"data":{"name":"CANARY-second-team"}}'
  - preview: recorded
    name: after
