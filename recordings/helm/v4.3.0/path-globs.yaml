format: 2
scenario: path-globs
description: A glob matches the directories that have a chart, or values for a chart from elsewhere. The others are named "no-…".
repository: octo-org/shop
cluster: none
versions: {helm: v4.3.0, helm-diff: v3.15.11}
digest: sha256:5fcac533ec412ab3d64310ed2a0a3bb7f39eb93327801b709907ffe6770c4003
scenario_digest: sha256:6eaf5880e4c9dcd4ec4dc7c53969f8d8
steps:
- prepare: prepare
  files:
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/templates/_object.tpl: |
      {{- define "object" }}
      {{- $metadata := set (.metadata | default dict) "name" .name }}
      {{- range $key, $annotation := dict "hook" "helm.sh/hook" "deletePolicy" "helm.sh/hook-delete-policy" }}
      {{- with get $ $key }}{{ $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) $annotation .) }}{{ end }}
      {{- end }}
      {{- $kind := .kind | default "ConfigMap" }}
      {{- $versions := dict "DaemonSet" "apps/v1" "Deployment" "apps/v1" "StatefulSet" "apps/v1" "Job" "batch/v1" "Widget" "example.com/v1" }}
      {{- $object := set (omit . "name" "hook" "deletePolicy" "only") "metadata" $metadata }}
      {{- toYaml (set (set $object "kind" $kind) "apiVersion" (.apiVersion | default (get $versions $kind) | default "v1")) }}
      {{- end }}
    cases/templates/history.yaml: |
      {{- if eq .Release.Name "history" }}
      {{- range $release, $revisions := .Files.Get "revisions.yaml" | fromYaml }}
      {{- range $number, $revision := $revisions }}
      {{- $manifest := .manifest | default "" }}
      {{- $hooks := list }}
      {{- range .objects }}
      {{- if .hook }}
      {{- $hooks = append $hooks (dict "name" .name "events" (splitList "," .hook) "manifest" (include "object" .)) }}
      {{- else }}
      {{- $manifest = print $manifest "---\n" (include "object" .) "\n" }}
      {{- end }}
      {{- end }}
      {{- $status := .status | default "deployed" }}
      {{- $stored := dict "name" $release "namespace" $.Release.Namespace "version" (atoi $number) "manifest" $manifest "hooks" $hooks
        "info" (dict "status" $status "last_deployed" "2020-01-01T00:00:00Z") "config" .values "apply_method" (.method | default "ssa")
        "chart" (dict "metadata" (dict "apiVersion" "v2" "name" "cases" "version" "1.0.0")) }}
      ---
      apiVersion: v1
      kind: Secret
      type: helm.sh/release.v1
      metadata:
        name: sh.helm.release.v1.{{ $release }}.v{{ $number }}
        labels: {owner: helm, name: {{ $release }}, status: {{ $status }}, version: "{{ $number }}"}
      data:
        release: {{ ternary "damaged" (toJson $stored) (hasKey . "damaged") | b64enc | b64enc }}
      {{- end }}
      {{- end }}
      {{- end }}
    cases/templates/objects.yaml: |
      {{- $releases := tpl (.Files.Get "objects.yaml") . | fromYaml }}
      {{- with $releases.Error }}{{ fail . }}{{ end }}
      {{- range get $releases .Release.Name | default list }}
      {{- if ne (get . "only") (ternary "install" "upgrade" $.Release.IsUpgrade) }}
      ---
      {{ include "object" . }}
      {{- end }}
      {{- end }}
    charts/no-chart/values.yaml: |-
      {}
    charts/no-library/Chart.yaml: |
      apiVersion: v2
      name: web
      type: library
      version: 1.0.0
    charts/web/Chart.yaml: |
      apiVersion: v2
      name: web
      version: 1.0.0
    files/common.yaml: |-
      {}
    files/no-values/values/other.json: |-
      {}
    files/one-of-two/values/first.json: |-
      {}
    nested/no-chart/Chart.yaml: |
      apiVersion: v2
      name: web
      version: 1.0.0
    nested/web/chart/Chart.yaml: |
      apiVersion: v2
      name: web
      version: 1.0.0
    shared/long/README.md: |-
      Another file.
    shared/long/values.yaml: |-
      {}
    shared/no-values/README.md: |-
      Not a stack.
    shared/short/values.yml: |-
      {}
    sluiceway.yaml: |
      stacks:
      - path: charts/*
        tool: helm
        options:
          release: ${dir}
          namespace: shop
          chart: ./
      - path: nested/*
        tool: helm
        options:
          release: nested-${dir}
          namespace: shop
          chart: ./chart
      - path: shared/*
        tool: helm
        options:
          release: shared-${dir}
          namespace: shop
          chart: ../../cases
      - path: files/*
        tool: helm
        options:
          release: files-${dir}
          namespace: shop
          chart: ../../cases
          valuesFiles:
          - ../common.yaml
          - values/first.json
          - values/second.json
  commands: []
