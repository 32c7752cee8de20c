format: 2
scenario: set-and-sops
description: Values come from `set` and from files that SOPS encrypted, and a chart from a repository. Encrypting a file again moves no hash.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:904d94a0eea52d327c12470e7d71468c3a9b07fad279bc6a137728633a126311
scenario_digest: sha256:2bb45a869405b82a776b656fb05e59b0
steps:
- preview: preview
  files:
    app/Chart.yaml: |-
      {apiVersion: v2, name: app, version: 1.0.0}
    app/plain.yaml: |
      image: {name: web, tag: latest}
      ports: [1, 2, 3]
      apiToken: CANARY-secret-plain
    app/secrets.yaml: |
      database:
          password: ENC[AES256_GCM,data:gzTtIot6zLiD1qgMhr8zsqqRMw==,iv:mVGF/4VfaFUX490bS0qmdqL/S1bc9+Y+Zz4zPa+fQgc=,tag:VYWMWTbkyXVZcyK2rnu1tQ==,type:str]
          pin: ENC[AES256_GCM,data:0cUJnnPnOg==,iv:6YpNzlJVk5qI1aMs3fsX+MEZvbcvmI9IQgxaAokPxWg=,tag:HXtPU5C4YD0aC8enoHgSlg==,type:int]
          tls: ENC[AES256_GCM,data:wwt2Bg==,iv:V2w2FfsGSiKRdHd0E1iQe0y1I8PNbX/46h8+Gsl7h40=,tag:q7OxfV56Dz+tXcDirn7dCg==,type:bool]
          host_plain: db.example
      keys:
          - ENC[AES256_GCM,data:XkyPseUYrWkBaEaN2HkzBVM=,iv:Xq+027mqUDNKvZUpind2gkuqY4FBIWfrSnwyOaZwoRw=,tag:lTlmK21QHjDXq8hCtw25sA==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBnWXNMRGJyVUtmMDVTcXVT
                  RngwaStMTUpOUzZpd0ZRZFB4eHNUMUVVaTIwCnZFNU8zSWVrZkRqUStHUElpdWNS
                  amdBMHRzc1pRVVY2aFRvMm5PT0RkWjAKLS0tIDJtV0xCbXhkTjZxZ3c5ZXhZZmdW
                  MnEwYWxRd09GT1crS3ZNOFBremZhR0UKtIf6Lz9zZ86CRaM8B7psDUITvzyPV2N7
                  2AwTE9WTnxbS2yLhkXp2+eyBxixhkSlA65XGeah+C5PiuGwvVmSqxw==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e
          lastmodified: "2026-12-26T15:57:34Z"
          mac: ENC[AES256_GCM,data:gODn78kkJRDYfUjwUkRiSTrRbcvT29HiLbOlkmUfKADtbjAH8rrTVoGb87F3q/4urEm7QkvhrdyLHVGEEuPTbduNWo3J5xDatyMcpGB2Ggd++4k8MOAg7xsQUxk/1tJGSbWRDjCP7HuJgeMc4yiAei+wfYoba5qVLVNilKRmJ1w=,iv:w52UXtefJVYI7iR2T+OnOKb7FITH8ofjqgEsTj5//IU=,tag:gRimeu7es9o73hVm9YygZA==,type:str]
          unencrypted_suffix: _plain
          version: 3.13.1
    app/templates/objects.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, labels: {{ toJson .Values.labels }} }
      data:
        image: "{{ .Values.image.name }}:{{ .Values.image.tag }}"
        text: {{ toJson (index .Values "my-chart" "text") }}
        numbers: "{{ .Values.limit }} {{ .Values.small }} {{ .Values.ports }}"
        host: "{{ .Values.database.host_plain }} {{ .Values.database.tls }}"
        {{- range $key, $value := dict "a" .Values.database.password "b" .Values.database.pin "c" (first .Values.keys) "d" .Values.token "e" .Values.mail "f" .Values.apiToken "g" .Values.adminPassword }}
        {{ $key }}: "copy of {{ $value }}"
        {{- end }}
    app/text.enc: |
      {
      	"data": "ENC[AES256_GCM,data:sT9nEq5azNbuCw==,iv:410Xxe9sB30E317c8HkzGTcqdxM0Zu/rD9uGGu6dh4A=,tag:xcvN0of4Fc4s6JRJXP0q2Q==,type:str]",
      	"sops": {
      		"age": [
      			{
      				"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBKTW9jWUhSdkxOVSs2UmZ4\nK3N5cXdjbFdsMzQ4WWpIcTZvWDNXK0dDSkM4CmtlaVlyZ3hvYTlPZHo0MWNoZmhZ\nZE5TZndyZW91dy83bzNScUFlUVQyQkUKLS0tIFpMaXJvRncvRzM1clhjWFdBQ3lU\nZVk0SnJEWi9ZMTJoTTYxWkFMQnUvNkEK4Izhgb8VOYv0nlHFIQz6nXMpuG+Dl5nn\nZsxpQ47X2pgiIk+eYl7cxPCVx3U5LmZOU9ZzwmzQmZr8UU72TqE5DA==\n-----END AGE ENCRYPTED FILE-----\n",
      				"recipient": "age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e"
      			}
      		],
      		"lastmodified": "2026-12-26T15:57:35Z",
      		"mac": "ENC[AES256_GCM,data:eDq7wD11Cz6liZswihLces7JDOpTLqGBAyy1DAkrP+jV1f8LqBYXzOalEhJTirCTGN5YhVNHE+ZPPNcKG5qxJR+MQmBl6Kh1iZA9w3683YMVNnhg/mS8i86VKUqMfkRQ7isbs6Qu840+F8p81VXFR7e7nA6ELEMvPqNDF5dOGKM=,iv:5Fx3A6Yzheb2n90f2Db84d39eFmN0NCSa2kOYjzjxrw=,tag:MePtrFbHKTd1zPT6DYh2QA==,type:str]",
      		"version": "3.13.1"
      	}
      }
    app/values.yaml: |-
      adminPassword: CANARY-secret-default
    app/whole.enc: |
      {
      	"data": "ENC[AES256_GCM,data:zWYRAFVV4wAHG4+l8w6G+x23INzApy4307b1,iv:Z+1z2fV5q9QA/8AWMiY3qL6N6huimOwWnRPabWoZ7HI=,tag:CCkbZiSw+6zFjUGNJwJRIw==,type:str]",
      	"sops": {
      		"age": [
      			{
      				"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBqSXZEOURmYVFxZHhZU01F\nMDFRK0Z1VVkrL25ZVWg1L3VNSTN5a1V5cUJZCm5heVRaeEIxcW1LMStRTytlYzBn\nZnpSZzZXWlN3V0RZQTZVamkrUWk5WU0KLS0tIFBmNk1HOFVLSTNNemR1cXJQb3F1\nUnU3bnNTY3U4dndMTWdUUUdGUExHVmcKf7qM+UcLBGAmF7/58SiF8K5GdQz5kGeR\nA3OZLgxPNMyZ/Hw+vGA2v74A4mvzKI4Mkahlb7P+psOJnqNYRHLN2Q==\n-----END AGE ENCRYPTED FILE-----\n",
      				"recipient": "age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e"
      			}
      		],
      		"lastmodified": "2026-12-26T15:57:35Z",
      		"mac": "ENC[AES256_GCM,data:13oWOpf6t0urwLZvMUTYk+55kvzm0VLe5NropwkYfTH1JfTyRKPqTCbzVjWzEvK841n4YhRahmBktTZLzJgKwXzGvYx8PA4eFEEPbOEaKzjn59rI9l6UUyEYIlwCy6yhhMmhW8fppni6Itx0bPv16hGMndFZGgxjX0qT0NW4sak=,iv:saFwUGS4g0rpeSCYZWcFoSbe4lyWYjsqiLuYuSm4NJs=,tag:Fr0VrhBS9Xlqrq8eriw/QA==,type:str]",
      		"version": "3.13.1"
      	}
      }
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
    published/Chart.yaml: |-
      {apiVersion: v2, name: published, version: 1.0.0}
    published/templates/objects.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ .Release.Name }} }
    random/Chart.yaml: |-
      {apiVersion: v2, name: random, version: 1.0.0}
    random/secrets.yaml: |
      database:
          password: ENC[AES256_GCM,data:gzTtIot6zLiD1qgMhr8zsqqRMw==,iv:mVGF/4VfaFUX490bS0qmdqL/S1bc9+Y+Zz4zPa+fQgc=,tag:VYWMWTbkyXVZcyK2rnu1tQ==,type:str]
          pin: ENC[AES256_GCM,data:0cUJnnPnOg==,iv:6YpNzlJVk5qI1aMs3fsX+MEZvbcvmI9IQgxaAokPxWg=,tag:HXtPU5C4YD0aC8enoHgSlg==,type:int]
          tls: ENC[AES256_GCM,data:wwt2Bg==,iv:V2w2FfsGSiKRdHd0E1iQe0y1I8PNbX/46h8+Gsl7h40=,tag:q7OxfV56Dz+tXcDirn7dCg==,type:bool]
          host_plain: db.example
      keys:
          - ENC[AES256_GCM,data:XkyPseUYrWkBaEaN2HkzBVM=,iv:Xq+027mqUDNKvZUpind2gkuqY4FBIWfrSnwyOaZwoRw=,tag:lTlmK21QHjDXq8hCtw25sA==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBnWXNMRGJyVUtmMDVTcXVT
                  RngwaStMTUpOUzZpd0ZRZFB4eHNUMUVVaTIwCnZFNU8zSWVrZkRqUStHUElpdWNS
                  amdBMHRzc1pRVVY2aFRvMm5PT0RkWjAKLS0tIDJtV0xCbXhkTjZxZ3c5ZXhZZmdW
                  MnEwYWxRd09GT1crS3ZNOFBremZhR0UKtIf6Lz9zZ86CRaM8B7psDUITvzyPV2N7
                  2AwTE9WTnxbS2yLhkXp2+eyBxixhkSlA65XGeah+C5PiuGwvVmSqxw==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e
          lastmodified: "2026-12-26T15:57:34Z"
          mac: ENC[AES256_GCM,data:gODn78kkJRDYfUjwUkRiSTrRbcvT29HiLbOlkmUfKADtbjAH8rrTVoGb87F3q/4urEm7QkvhrdyLHVGEEuPTbduNWo3J5xDatyMcpGB2Ggd++4k8MOAg7xsQUxk/1tJGSbWRDjCP7HuJgeMc4yiAei+wfYoba5qVLVNilKRmJ1w=,iv:w52UXtefJVYI7iR2T+OnOKb7FITH8ofjqgEsTj5//IU=,tag:gRimeu7es9o73hVm9YygZA==,type:str]
          unencrypted_suffix: _plain
          version: 3.13.1
    random/templates/objects.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: random}
      data: {uid: "{{ uuidv4 }}", file: "{{ .Files.Get "none" }}"}
    sluiceway.yaml: |
      stacks:
      - path: app
        tool: helm
        options:
          release: app
          namespace: shop
          chart: ./
          valuesFiles:
          - plain.yaml
          - secrets.yaml
          - whole.enc
          wait: false
        set:
          image.tag:
            env: TAG
          labels["example.com/team"]: shop
          my-chart.text: '"quoted" {{ .Release.Name }} ${HOME}

            second line 😀'
          limit: 1234567
          small: 42
          ports:
            value:
            - 80
            - 443
          mail:
            env: MAIL
            secret: true
      - path: random
        tool: helm
        options:
          release: random
          namespace: shop
          chart: ./
          valuesFiles:
          - secrets.yaml
        set:
          tag:
            env: TAG
      - path: app
        name: missing-file
        tool: helm
        options:
          release: a
          namespace: shop
          chart: ./
          valuesFiles:
          - generated.yaml
      - path: app
        name: through-a-list
        tool: helm
        options:
          release: f
          namespace: shop
          chart: ./
          valuesFiles:
          - plain.yaml
        set:
          ports.http: 80
      - path: app
        name: no-mapping
        tool: helm
        options:
          release: b
          namespace: shop
          chart: ./
          valuesFiles:
          - text.enc
      - path: app
        name: pulled
        tool: helm
        options:
          release: c
          namespace: shop
          repository: https://charts.test:8080
          chart: published
          version: 1.0.0
      - path: app
        name: pulled-too
        tool: helm
        options:
          release: d
          namespace: shop
          repository: https://charts.test:8080
          chart: published
          version: 1.0.0
      - path: app
        name: unpublished
        tool: helm
        options:
          release: e
          namespace: shop
          repository: https://charts.test:8080
          chart: published
          version: 2.0.0
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm pull published --repo=https://charts.test:8080 --version=1.0.0 --destination=<download>
    env: {HELM_REPOSITORY_CACHE: <download>/cache, HELM_REPOSITORY_CONFIG: <download>/repositories.yaml}
  - run: helm pull published --repo=https://charts.test:8080 --version=2.0.0 --destination=<download>
    env: {HELM_REPOSITORY_CACHE: <download>/cache, HELM_REPOSITORY_CONFIG: <download>/repositories.yaml}
    exit: 1
    stderr: |
      Error: chart "published" version "2.0.0" not found in https://charts.test:8080 repository
  - run: sops decrypt --input-type=yaml --output-type=yaml ./app/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt |
      database:
          password: CANARY-secret-first
          pin: 7654321
          tls: true
          host_plain: db.example
      keys:
          - CANARY-secret-key
  - run: sops decrypt --input-type=binary --output-type=binary ./app/whole.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-2 |
      token: CANARY-secret-whole
  - run: helm version --short
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all app --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template app ./ --namespace=shop --dry-run=server --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/values-2.yaml --values=<tmp>/set.yaml
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: app/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, labels: {"example.com/team":"shop"} }
      data:
        image: "web:1e10"
        text: "\"quoted\" {{ .Release.Name }} ${HOME}\nsecond line 😀"
        numbers: "1.234567e+06 42 [80 443]"
        host: "db.example true"
        a: "copy of CANARY-secret-first"
        b: "copy of 7.654321e+06"
        c: "copy of CANARY-secret-key"
        d: "copy of CANARY-secret-whole"
        e: "copy of CANARY-secret-mail"
        f: "copy of CANARY-secret-plain"
        g: "copy of CANARY-secret-default"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all a --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template a ./ --namespace=shop --dry-run=server --values=generated.yaml
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: open generated.yaml: no such file or directory
  - run: sops decrypt --input-type=binary --output-type=binary ./app/text.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: |
      just text
  - run: helm version --short
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all c --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show chart published --version=1.0.0
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: &show |+
      apiVersion: v2
      name: published
      version: 1.0.0

  - run: helm show crds published --version=1.0.0
    in: <root>/app
    env: {TMPDIR: <tmp>}
  - run: helm template c published --namespace=shop --version=1.0.0 --dry-run=server
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: &template-2 |
      ---
      # Source: published/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: c }
  - run: helm template c published --namespace=shop --version=1.0.0 --disable-openapi-validation --dry-run=server --skip-schema-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *template-2
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","c"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm version --short
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all d --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show chart published --version=1.0.0
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *show
  - run: helm show crds published --version=1.0.0
    in: <root>/app
    env: {TMPDIR: <tmp>}
  - run: helm template d published --namespace=shop --version=1.0.0 --dry-run=server
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: &template-3 |
      ---
      # Source: published/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: d }
  - run: helm template d published --namespace=shop --version=1.0.0 --disable-openapi-validation --dry-run=server --skip-schema-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *template-3
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","d"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

  - run: sops decrypt --input-type=yaml --output-type=yaml ./random/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: helm version --short
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all random --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/random
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template random ./ --namespace=shop --dry-run=server --values=<tmp>/values-0.yaml --values=<tmp>/set.yaml
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: random/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: random}
      data: {uid: "<uid-3>", file: ""}
  - run: helm template random ./ --namespace=shop --disable-openapi-validation --dry-run=server --values=<tmp>/values-0.yaml --values=<tmp>/set.yaml --skip-schema-validation
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: random/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: random}
      data: {uid: "<uid-4>", file: ""}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-14>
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
          {"name":["v1","ConfigMap","shop","random"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

- deploy: deploy
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: sops decrypt --input-type=yaml --output-type=yaml ./app/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: sops decrypt --input-type=binary --output-type=binary ./app/whole.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-2
  - run: helm version --short
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all app --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template app ./ --namespace=shop --dry-run=server --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/values-2.yaml --values=<tmp>/set.yaml
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-15>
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
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

  - run: sops decrypt --input-type=yaml --output-type=yaml ./app/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: sops decrypt --input-type=binary --output-type=binary ./app/whole.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-2
  - run: helm template app ./ --namespace=shop --disable-openapi-validation --dry-run=server --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/values-2.yaml --values=<tmp>/set.yaml
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm history app --namespace=shop --output=json
    in: <root>/app
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-15>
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
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}

      MANIFEST:

  - run: helm version '--template={{.Version}}'
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: helm upgrade app ./ --namespace=shop --install --reset-values --hide-notes --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/values-2.yaml --values=<tmp>/set.yaml --skip-crds
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |
      Release "app" does not exist. Installing it now.
      NAME: app
      LAST DEPLOYED: <time-step-15>
      NAMESPACE: shop
      STATUS: deployed
      REVISION: 1
      DESCRIPTION: Install complete
      TEST SUITE: None
  - run: helm history app --namespace=shop --output=json
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |
      [{"revision":1,"updated":"<time-step-15>","status":"deployed","chart":"app-1.0.0","app_version":"","description":"Install complete"}]
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-15>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"a":"copy of CANARY-secret-first","b":"copy of 7.654321e+06","c":"copy of CANARY-secret-key","d":"copy of CANARY-secret-whole","e":"copy of CANARY-secret-mail","f":"copy of CANARY-secret-plain","g":"copy of CANARY-secret-default","host":"db.example true","image":"web:1e10","numbers":"1.234567e+06 42 [80 443]","text":"\"quoted\" {{ .Release.Name }} ${HOME}\nsecond line 😀"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"app","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm","example.com/team":"shop"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{},"f:c":{},"f:d":{},"f:e":{},"f:f":{},"f:g":{},"f:host":{},"f:image":{},"f:numbers":{},"f:text":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:example.com/team":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"settings","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}

      MANIFEST:

- preview: encrypted-again
  files:
    random/secrets.yaml: |
      database:
          password: ENC[AES256_GCM,data:dx6dQzhOSRk0vqjnHaSHrj4UCQ==,iv:shEX8huaivnx746EvVW6SNbW9wfCDNmxGyO9X+A7eJ4=,tag:wE0HWrGPEknOiHKiPoiHKg==,type:str]
          pin: ENC[AES256_GCM,data:Jfeg5QudzQ==,iv:x/S+UKAcSfuUrmjHBGDsUcn2Diex3qGdF+Joj1FaKkw=,tag:w7x96cZjyKmlQYq4XPLgpw==,type:int]
          tls: ENC[AES256_GCM,data:m7bOOQ==,iv:Zq8/X986EHrvbK/w9QsXHGXQKp0Vzn44my9EK0m+JLA=,tag:EM+dmuvyOC4JlwUDZACl2A==,type:bool]
          host_plain: db.example
      keys:
          - ENC[AES256_GCM,data:oUvLiLsoPthtMFGifr1klUQ=,iv:4zgqPlKyVEZ7hOs3pLuNPj/2Hj/F1iViWg8ChLP3ppA=,tag:C82a9BlGq7cn+aKXrt412w==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA2bVMyUkozWEt3MG4vWkFI
                  T2tyenNHMjlBQ0lDV0VxUlZ2WmFVdS9SY0RVCkhFRDBoeXN0anFiUVRVd0FFeWla
                  RUpJZkNIaUFZandwRXRLNys2Z0xHSFUKLS0tIEpzN3QxbDVMbXhqbXZnSSt2dGdY
                  VGlBTkhkamhwOTlLVE91aHVVTnBqU0EKY9tTIlbRt++9FIgsfqtNPvJhNddf4CZo
                  pd5KTC8verT+dpO5hHwVNZX1EtMu5uCtfcLyeZMB/zEX1NhSKaglnw==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e
          lastmodified: "2026-12-26T15:57:34Z"
          mac: ENC[AES256_GCM,data:xMXzaGu9vsno4ztOtO4Gj4x5jhiVApCTFbepZ3VMjLFsKtjGejgTl70jEcTKHsjgmX/4MnCNRhzUeL0JMsmyf/wba/xQ5YwquCdgF26IFTOEqj5TRMu5vuDkrBXedl9x/wU7cQiOmsQj0E3Wiju6Ps81OobSfdl4tLVKNgjnpeM=,iv:JHqO1qyiWSHLuDDNFFGSPz0lON9dbYv5YBAoyFzxJ7E=,tag:AwOdUCJY+IZxn0ky+YxDrA==,type:str]
          unencrypted_suffix: _plain
          version: 3.13.1
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: sops decrypt --input-type=yaml --output-type=yaml ./random/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: helm version --short
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all random --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/random
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template random ./ --namespace=shop --dry-run=server --values=<tmp>/values-0.yaml --values=<tmp>/set.yaml
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: random/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: random}
      data: {uid: "<uid-6>", file: ""}
  - run: helm template random ./ --namespace=shop --disable-openapi-validation --dry-run=server --values=<tmp>/values-0.yaml --values=<tmp>/set.yaml --skip-schema-validation
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: random/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: random}
      data: {uid: "<uid-7>", file: ""}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/random
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-17>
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
          {"name":["v1","ConfigMap","shop","random"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

- preview: changed
  files:
    app/secrets.yaml: |
      database:
          password: ENC[AES256_GCM,data:tBRlKCxm5E3kYWdB3Lgac8fpmWk=,iv:84yabz9nFXonc3sSsmcP0mkmLUQO/0FsN7LsmgPP1Pw=,tag:hWYcbzOajhyr8+cCyfmPOQ==,type:str]
          pin: ENC[AES256_GCM,data:ry7Boo6uIQ==,iv:dJ7ta9H2V1I1HMc9QSTOcv9DL+Fhf3diodY7eoiICqc=,tag:DOtvnSP1rWcjsCFwJ4tdfA==,type:int]
          tls: ENC[AES256_GCM,data:fwfIjw==,iv:AT++IfMIBwOKFQob135vePTq98uv5ajU7t7veWSiLXA=,tag:2+4vf5fz7EfIN6vM4dZPqA==,type:bool]
          host_plain: db.example
      keys:
          - ENC[AES256_GCM,data:8M70fM2x4TnVazUfwXsIoc4=,iv:agMqNymBSPbYeKiVwFkkShR6Ex1vNokyPp6RoFm/GHM=,tag:bdo79+lbfMLeXKMXviO1iw==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBQQlUrdnVTQ0NvTU5ZRGZJ
                  WURhQXlxWWJmbW9DS0UybnB3OW53aVkrOEU4CmIyaUswcDBMV2pwWTAwUTg2RkJn
                  R3pwR0Z2RHprWXMveTFxK3Y2ZURNK0UKLS0tIFVwc0pvTWFEdlFVbTFJMjRKd0Yw
                  VE1BK1QvR0IrVnBDbDEzMGpzclBmaDAKns8tZn/xbrgmbaSbtle1OlBPTrNBQN8/
                  zh9MVHGyEI6DU8Z1lcAqr3yLoKk9SUyjumetKB2ood0Ngfqh63E4xg==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1m5hgzk2ht7nz3046y597vfytg8785006gxuelfj5qrluycr0epjqxjea2e
          lastmodified: "2026-12-26T15:57:34Z"
          mac: ENC[AES256_GCM,data:O62tBKRbFdBc/93n5uYgHBDiOiYNqZdcxVClkCheLuw1H9VI/n4/YxNQHilaNV03fQYsU/BFnqm6rQUt8Z4oH7DMVm62NNvu1OAMD+54ss6C3j9bFNFoxAtkN1rBtFYDNcqhHjO5SxZZzt9RBZHD+X91/rZhGAA2ovCBzTLng2g=,iv:H5rOkCiw2ezGdVe4Z+Gbe6+SKVq+nXZFLMfTk+YFcA4=,tag:S2/X2VOYqJvG0DXMzyosQA==,type:str]
          unencrypted_suffix: _plain
          version: 3.13.1
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: sops decrypt --input-type=yaml --output-type=yaml ./app/secrets.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: |
      database:
          password: CANARY-secret-second
          pin: 7654321
          tls: true
          host_plain: db.example
      keys:
          - CANARY-secret-key
  - run: sops decrypt --input-type=binary --output-type=binary ./app/whole.enc
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-2
  - run: helm version --short
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all app --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      deployed 1 { ? "apiToken": , ? "database": { ? "host_plain": , ? "password": , ? "pin": , ? "tls": ,  }, ? "image": { ? "name": , ? "tag": ,  }, ? "keys": , ? "labels": { ? "example.com/team": ,  }, ? "limit": , ? "mail": , ? "my-chart": { ? "text": ,  }, ? "ports": , ? "small": , ? "token": ,  }
      ---
      ---
      # Source: app/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, labels: {"example.com/team":"shop"} }
      data:
        image: "web:1e10"
        text: "\"quoted\" {{ .Release.Name }} ${HOME}\nsecond line 😀"
        numbers: "1.234567e+06 42 [80 443]"
        host: "db.example true"
        a: "copy of CANARY-secret-first"
        b: "copy of 7.654321e+06"
        c: "copy of CANARY-secret-key"
        d: "copy of CANARY-secret-whole"
        e: "copy of CANARY-secret-mail"
        f: "copy of CANARY-secret-plain"
        g: "copy of CANARY-secret-default"


  - run: helm template app ./ --namespace=shop --is-upgrade --dry-run=server --values=plain.yaml --values=<tmp>/values-1.yaml --values=<tmp>/values-2.yaml --values=<tmp>/set.yaml
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: app/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, labels: {"example.com/team":"shop"} }
      data:
        image: "web:1234567"
        text: "\"quoted\" {{ .Release.Name }} ${HOME}\nsecond line 😀"
        numbers: "1.234567e+06 42 [80 443]"
        host: "db.example true"
        a: "copy of CANARY-secret-second"
        b: "copy of 7.654321e+06"
        c: "copy of CANARY-secret-key"
        d: "copy of CANARY-secret-whole"
        e: "copy of CANARY-secret-mail"
        f: "copy of CANARY-secret-plain"
        g: "copy of CANARY-secret-default"
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/app
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-19>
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
          {"name":["v1","ConfigMap","shop","settings"],"object":{"apiVersion":"v1","data":{"a":"copy of CANARY-secret-first","b":"copy of 7.654321e+06","c":"copy of CANARY-secret-key","d":"copy of CANARY-secret-whole","e":"copy of CANARY-secret-mail","f":"copy of CANARY-secret-plain","g":"copy of CANARY-secret-default","host":"db.example true","image":"web:1e10","numbers":"1.234567e+06 42 [80 443]","text":"\"quoted\" {{ .Release.Name }} ${HOME}\nsecond line 😀"},"kind":"ConfigMap","metadata":{"annotations":{"meta.helm.sh/release-name":"app","meta.helm.sh/release-namespace":"shop"},"creationTimestamp":"<time-step-15>","labels":{"app.kubernetes.io/managed-by":"Helm","example.com/team":"shop"},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:a":{},"f:b":{},"f:c":{},"f:d":{},"f:e":{},"f:f":{},"f:g":{},"f:host":{},"f:image":{},"f:numbers":{},"f:text":{}},"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{},"f:meta.helm.sh/release-namespace":{}},"f:labels":{"f:app.kubernetes.io/managed-by":{},"f:example.com/team":{}}}},"manager":"helm","operation":"Apply","time":"<time-step-15>"}],"name":"settings","namespace":"shop","uid":"<uid-5>"}}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","Secret","shop","sh.helm.release.v1.app.v2"],"object":{}}

      MANIFEST:

