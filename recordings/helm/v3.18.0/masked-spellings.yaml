format: 2
scenario: masked-spellings
description: A chart fails with the values of a Secret and of a values file in every spelling that is masked, one to a line, and with near misses that stay readable. Other charts fail with values of several lines. The word `hide` must reach no log.
repository: octo-org/shop
cluster: local
versions: {helm: v3.18.0, helm-diff: v3.15.11, server: v1.34.4}
digest: sha256:e63d7fddaed93bfe244e63dde9de4f84d39cebb6c786298725a6b0c680e77e83
scenario_digest: sha256:ca36287e3f1c4224f916c1c055ab7522
steps:
- preview: preview
  files:
    charts/base/Chart.yaml: |
      apiVersion: v2
      name: base
      description: What every part of the shop has.
      version: 1.0.0
    charts/base/templates/base.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-base
      data:
        owner: {{ .Values.owner | quote }}
    charts/base/values.yaml: |
      owner: CANARY-base-owner
    charts/queue/Chart.yaml: |
      apiVersion: v2
      name: queue
      description: The queue that a worker reads from.
      version: 1.0.0
      dependencies:
        - name: base
          version: 1.0.0
          repository: file://../base
    charts/queue/templates/queue.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-queue
      data:
        address: {{ .Values.address | quote }}
        length: {{ .Values.length | quote }}
    charts/queue/values.yaml: |
      length: 100
      address: CANARY-queue-address
    charts/web/Chart.yaml: |
      apiVersion: v2
      name: web
      description: The shop's web server.
      version: 1.0.0
      appVersion: 1.29.1
    charts/web/templates/_labels.tpl: |
      {{- define "web.labels" -}}
      app.kubernetes.io/name: {{ .Chart.Name }}
      app.kubernetes.io/instance: {{ .Release.Name }}
      {{- end }}
    charts/web/templates/credentials.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: {{ .Release.Name }}-credentials
        labels:
          {{- include "web.labels" . | nindent 4 }}
      type: Opaque
      data:
        password: {{ .Values.credentials.password | b64enc }}
        token: {{ .Values.credentials.token | b64enc }}
    charts/web/templates/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
        labels:
          {{- include "web.labels" . | nindent 4 }}
      spec:
        replicas: {{ .Values.replicas }}
        selector:
          matchLabels:
            {{- include "web.labels" . | nindent 6 }}
        template:
          metadata:
            labels:
              {{- include "web.labels" . | nindent 8 }}
          spec:
            containers:
              - name: web
                image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
                ports:
                  - name: http
                    containerPort: 80
                env:
                  - name: GREETING
                    valueFrom:
                      configMapKeyRef:
                        name: {{ .Release.Name }}-settings
                        key: greeting
                  - name: BANNER
                    value: {{ .Values.banner | quote }}
                  - name: PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: {{ .Release.Name }}-credentials
                        key: password
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
    charts/web/templates/released.yaml: |
      {{- /* A hook: helm makes it anew after each install and upgrade, and removes it once it is there. */ -}}
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-released
        labels:
          {{- include "web.labels" . | nindent 4 }}
        annotations:
          helm.sh/hook: post-install,post-upgrade
          helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
      data:
        version: {{ .Chart.AppVersion | quote }}
        banner: {{ .Values.banner | quote }}
    charts/web/templates/service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: {{ .Release.Name }}
        labels:
          {{- include "web.labels" . | nindent 4 }}
        annotations:
          example.com/note: {{ .Values.note | quote }}
      spec:
        selector:
          {{- include "web.labels" . | nindent 4 }}
        ports:
          - name: http
            port: {{ .Values.port }}
            targetPort: http
    charts/web/templates/settings.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Release.Name }}-settings
        labels:
          {{- include "web.labels" . | nindent 4 }}
      data:
        greeting: {{ .Values.greeting | quote }}
        log-level: {{ .Values.logLevel }}
        page.html: |
          {{- .Values.page | nindent 4 }}
    charts/web/values-shop.yaml: |
      # What the shop sets, on top of values.yaml.
      replicas: 2
      logLevel: info
      greeting: hello from CANARY-settings-greeting
      page: |
        <h1>CANARY-settings-page</h1>
        <p>A value of several lines.</p>
      banner: CANARY-web-banner
      note: CANARY-service-note
      credentials:
        password: CANARY-credentials-password
        token: CANARY-credentials-token
    charts/web/values.yaml: |
      replicas: 1
      image:
        repository: docker.io/library/nginx
        tag: 1.29.1
      port: 80
      logLevel: warn
      greeting: hello from CANARY-values-greeting
      page: <h1>CANARY-values-page</h1>
      banner: CANARY-values-banner
      note: CANARY-values-note
      credentials:
        password: CANARY-credentials-default
        token: CANARY-credentials-default
    charts/worker/Chart.yaml: |
      apiVersion: v2
      name: worker
      description: Does what the web server leaves for later.
      version: 1.0.0
      appVersion: 1.29.1
      dependencies:
        - name: queue
          version: 1.0.0
          repository: file://../queue
    charts/worker/templates/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
        labels:
          app.kubernetes.io/instance: {{ .Release.Name }}
      spec:
        replicas: {{ .Values.replicas }}
        selector:
          matchLabels:
            app.kubernetes.io/instance: {{ .Release.Name }}
        template:
          metadata:
            labels:
              app.kubernetes.io/instance: {{ .Release.Name }}
          spec:
            containers:
              - name: worker
                image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
                env:
                  - name: BANNER
                    value: {{ .Values.banner | quote }}
                  - name: QUEUE
                    valueFrom:
                      configMapKeyRef:
                        name: {{ .Release.Name }}-queue
                        key: address
    charts/worker/values.yaml: |
      replicas: 1
      image:
        repository: docker.io/library/nginx
        tag: 1.29.1
      banner: CANARY-worker-banner
      queue:
        length: 10
    escaped/Chart.yaml: |-
      {apiVersion: v2, name: escaped, version: 1.0.0}
    escaped/error.txt: |2

      stays [\"hide\"] hide
      hide
    escaped/templates/fail.yaml: |
      {{ fail (.Files.Get "error.txt") }}
    secrets/Chart.yaml: |-
      {apiVersion: v2, name: secrets, version: 1.0.0}
    secrets/templates/objects.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a-real-secret-name}
      data:
        hard: Q0FOQVJZLW1haWwnIlw8IH7DqQEff8KAwp/CoOKAi++7v++/vu+/v/CQgIDwn5iA86CAgXo=
        delete: Q0FOQVJZLW1haWx/ZGVsZXRl
      stringData:
        angle: "CANARY-mail<angle"
        quote: "CANARY-mail\"<quote"
        backslash: "CANARY-mail\\backslash"
        lines: "CANARY-mail-one\n  CANARY-mail-two\nab\n"
        short-lines: "ab\ncd\nef"
        padded: " CANARY-mail-padded\n"
        short-padded: "  xyz  "
        four: "wxyz"
        three: "abc"
        encoded: "open???>>>~sesame"
        plus: "plus+sign/and"
        plus-and-space: "one+two three"
        spaced: "two words/here"
        left: "overlap-middle"
        right: "middle-end"
        inner: "lap-mid"
        around-a-gap: "before [\"inside\"] after"
        escape: "colour\u001b[31mless"
        in-a-name: "real-secret"
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: front-store-back}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: the-front-store-back-room}
    secrets/values.yaml: |
      maybe: 'may???>>>~be!'
      lineEnd: "with-a-line-end\n"
      words: [text, note, text-2, note9, front, store, back, back-door, room]
    sluiceway.yaml: |
      stacks:
      - path: secrets
        tool: helm
        options:
          release: secrets
          namespace: shop
          chart: ./
      - path: spellings
        tool: helm
        options:
          release: spellings
          namespace: shop
          chart: ./
      - path: warning-of-lines
        tool: helm
        options:
          release: warning-of-lines
          namespace: shop
          chart: ./
      - path: unclosed
        tool: helm
        options:
          release: unclosed
          namespace: shop
          chart: ./
      - path: escaped
        tool: helm
        options:
          release: escaped
          namespace: shop
          chart: ./
      - path: values-clash
        tool: helm
        options:
          release: values-clash
          namespace: shop
          chart: ./
          valuesFiles:
          - given.yaml
    spellings/Chart.yaml: |-
      {apiVersion: v2, name: spellings, version: 1.0.0}
    spellings/error.txt: "\
      \n\
      plain -> CANARY-mail'\"\\< ~é\u0001\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      quotes doubled -> CANARY-mail''\"\\< ~é\u0001\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON -> CANARY-mail'\\\"\\\\< ~é\\u0001\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON of Go -> CANARY-mail'\\\"\\\\\\u003c ~é\\u0001\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON in ASCII -> CANARY-mail'\\\"\\\\< ~\\u00e9\\u0001\\u001f\\u007f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff\\ud800\\udc00\\ud83d\\ude00\\udb40\\udc01z |\n\
      Go-quoted -> CANARY-mail'\\\"\\\\< ~é\\x01\\x1f\\x7f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff𐀀😀\\U000e0001z |\n\
      JSON in JSON -> CANARY-mail'\\\\\\\"\\\\\\\\< ~é\\\\u0001\\\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON of Go, Go-quoted -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~é\\\\u0001\\\\u001f\\x7f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff𐀀😀\\U000e0001z |\n\
      quotes doubled, in YAML -> CANARY-mail''\\\"\\\\< ~é\\x01\\x1F\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      JSON in JSON in YAML -> CANARY-mail'\\\\\\\\\\\\\\\"\\\\\\\\\\\\\\\\< ~é\\\\\\\\u0001\\\\\\\\u001f\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      Go-quoted in YAML -> CANARY-mail'\\\\\\\"\\\\\\\\< ~é\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff\\U00010000\\U0001F600\\\\U000e0001z |\n\
      Go-quoted in JSON of Go -> CANARY-mail'\\\\\\\"\\\\\\\\\\u003c ~é\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff𐀀😀\\\\U000e0001z |\n\
      Go-quoted twice -> CANARY-mail'\\\\\\\"\\\\\\\\< ~é\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff𐀀😀\\\\U000e0001z |\n\
      JSON of Go in JSON -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~é\\\\u0001\\\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      YAML -> CANARY-mail'\\\"\\\\< ~é\\x01\\x1F\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      JSON of Go in YAML -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~é\\\\u0001\\\\u001f\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      YAML in ASCII -> CANARY-mail'\\\"\\\\< ~\\xE9\\x01\\x1F\\x7F\\x80\\x9F\\_\\u200B\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      only a backslash to quote -> CANARY-mail\\\\u003cangle |\n\
      only a quote to quote -> CANARY-mail\\\\\\\"\\u003cquote |\n\
      only a control to quote -> CANARY-mail\\x7fdelete |\n\
      backslash escaped three times -> CANARY-mail\\\\\\\\\\\\\\\\backslash |\n\
      one line -> CANARY-mail-two |\n\
      all lines in JSON -> CANARY-mail-one\\n  CANARY-mail-two\\nab\\n |\n\
      short lines in JSON -> ab\\ncd\\nef |\n\
      padded, in base64 -> IENBTkFSWS1tYWlsLXBhZGRlZAo= |\n\
      stripped, within base64 -> dTpDQU5BUlktbWFpbC1wYWRkZWRAaG9zdA== |\n\
      padded, in JSON ->  CANARY-mail-padded\\n |\n\
      short but for its padding, stays ->   xyz  ICB4eXogIA== |\n\
      three stay -> abc YWJj eGFiY3g= YWJjYWJj |\n\
      four go -> wxyz |\n\
      four within base64 -> dXd4eXp1dQ== |\n\
      its colour removed -> colourless |\n\
      overlapping -> overlap-middle-end |\n\
      adjacent -> wxyzwxyz |\n\
      around what the sieve finds -> before [\"inside\"] after |\n\
      percent -> a%20b=two%20words%2Fhere&after |\n\
      percent after two bytes -> %C3%A9%FFtwo words%2Fhere%C3%A9 |\n\
      percent twice -> two%2520words%252Fhere |\n\
      percent three times, stays -> two%252520words%25252Fhere |\n\
      plus for space -> two+words/here |\n\
      plus and percent -> two+words%2Fhere |\n\
      plus for space beside an encoded plus -> one%2Btwo+three |\n\
      run behind another -> YQ==b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      plus as itself -> plus+sign%2Fand |\n\
      two in one run -> d3h5ei4ud3h5ei4u next |\n\
      runs that touch -> dXd4eXp1dQ==d3h5enV1 |\n\
      a run that only starts the same -> d3h5 b3Blbj8/Pz4+Pn5zZXNhbWU= |\n\
      within base64 at 0 -> dXV1b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      within base64 for URLs at 0 -> dXV1b3Blbj8_Pz4-Pn5zZXNhbWVAaG9zdA== |\n\
      first letter differs at 0, stays -> dXV1A3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      last letter differs at 0, stays -> dXV1b3Blbj8/Pz4+Pn5zZXNhbAVAaG9zdA== |\n\
      within base64 at 1 -> dXV1dW9wZW4/Pz8+Pj5+c2VzYW1lQGhvc3Q= |\n\
      within base64 for URLs at 1 -> dXV1dW9wZW4_Pz8-Pj5-c2VzYW1lQGhvc3Q= |\n\
      first letter differs at 1, stays -> dXV1dWAwZW4/Pz8+Pj5+c2VzYW1lQGhvc3Q= |\n\
      last letter differs at 1, stays -> dXV1dW9wZW4/Pz8+Pj5+c2VzYW1AQGhvc3Q= |\n\
      within base64 at 2 -> dXV1dXVvcGVuPz8/Pj4+fnNlc2FtZUBob3N0 |\n\
      within base64 for URLs at 2 -> dXV1dXVvcGVuPz8_Pj4-fnNlc2FtZUBob3N0 |\n\
      first letter differs at 2, stays -> dXV1dXVAcGVuPz8/Pj4+fnNlc2FtZUBob3N0 |\n\
      last letter differs at 2, stays -> dXV1dXVvcGVuPz8/Pj4+fnNlc2FtAUBob3N0 |\n\
      maybe -> may???>>>~be! |\n\
      maybe in base64 -> bWF5Pz8/Pj4+fmJlIQ== |\n\
      maybe unpadded -> bWF5Pz8/Pj4+fmJlIQ |\n\
      maybe for URLs -> bWF5Pz8_Pj4-fmJlIQ== |\n\
      maybe stripped in base64 -> d2l0aC1hLWxpbmUtZW5k |\n\
      maybe with its line end in base64 -> d2l0aC1hLWxpbmUtZW5kCg== |\n\
      maybe within base64, stays -> dW1heT8/Pz4+Pn5iZSF1 |\n\
      maybe percent-encoded, stays -> may%3F??>>>~be! |\n\
      word -> text text. |\n\
      word that ends a longer one, stays -> context |\n\
      word that starts a longer one, stays -> texture |\n\
      no plain word in a longer one -> xtext-2x |\n\
      words joined -> textnote |\n\
      word after an escape -> \\ntext \\u003ctext %2Ftext |\n\
      word after a long colour -> [38;2;255;255;255;1;4;5mtext |\n\
      word after a longer one, stays -> [38;2;255;255;255;1;4;53mtext |\n\
      word before one letter, stays -> texts |\n\
      word that starts as a plain one -> xnote9x |\n\
      in names, stays -> front-store-back front-store-back |\n\
      beside a name -> front front-store-back back |\n\
      longer than a name -> front-store-back-door |\n\
      in a name that holds another, stays -> the-front-store-back-room |\n\
      real secret in a name -> a-real-secret-name |\n\
      text at the start of a line\n\
      atext at the start of a line stays\n\
      b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== at the start of a line\n\
      two words%2Fhere at the start of a line\n\
      at the end of a line wxyz\n\
      percent at the end two words%2Fhere\n\
      login https://name:hide@example.com |\n\
      cut wxyz then unknown anchor 'hide wxyz\n\
      cannot unmarshal !!str `hide\n\
      overlapping a cut middle-endunknown anchor 'hide\n"
    spellings/templates/fail.yaml: |
      {{ fail (.Files.Get "error.txt") }}
    unclosed/Chart.yaml: |-
      {apiVersion: v2, name: unclosed, version: 1.0.0}
    unclosed/error.txt: |2

      stays {"a": ["hide"
      hide
    unclosed/templates/fail.yaml: |
      {{ fail (.Files.Get "error.txt") }}
    values-clash/Chart.yaml: |-
      {apiVersion: v2, name: values-clash, version: 1.0.0}
    values-clash/given.yaml: |
      port: CANARY-mail-port
      limits: {cpu: 1}
    values-clash/templates/object.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: clash}}
    values-clash/values.yaml: |
      port: {number: 1}
      limits: |
        CANARY-mail-first)
        CANARY-mail-second
    warning-of-lines/Chart.yaml: |-
      {apiVersion: v2, name: warning-of-lines, version: 1.0.0}
    warning-of-lines/error.txt: |2

      Ignoring non-table value (hide)
      hide, since a line of the value may end with a bracket
      Error: stays
      Ignoring non-table value (hide
      Error: hide
      hide)
      hide
      coalesce.go:1: stays
      level=WARN msg="Invalid value: \"hide\": hide"
      level=WARN msg="ends with its line [\"hide\"] hide"
      Warning: ends with its line map[hide] hide
      Invalid value: "hide": said again as hide and as hidehide
      Invalid value: "abc": abc stays
      Invalid value: 1234567: 23456 stays
      Invalid value: "hide", then [1,2] and Invalid value: because of a rule, then {"a": 1} stays
      Invalid value: v1.Key{Name:"hide", List:[]string{"}"}} stays
      @@ -1,2 +1,2 @@
        "Context": "hide",
      - "Image": "hide",
      + hide

       && stays
      - stays: the diff is over
      Invalid value: -hide
      hide
    warning-of-lines/templates/fail.yaml: |
      {{ fail (.Files.Get "error.txt") }}
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: |-
      v3.18.0
  - run: helm version --short
    in: <root>/escaped
    env: {TMPDIR: <tmp>}
    stdout: &version |
      v3.18.0
  - run: "helm get all escaped --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/escaped
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm template escaped ./ --namespace=shop --validate --dry-run=server
    in: <root>/escaped
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (escaped/templates/fail.yaml:1:3): 
      stays [\"hide\"] hide
      hide


      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all secrets --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template secrets ./ --namespace=shop --validate --dry-run=server
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: secrets/templates/objects.yaml
      apiVersion: v1
      kind: Secret
      metadata: {name: a-real-secret-name}
      data:
        hard: Q0FOQVJZLW1haWwnIlw8IH7DqQEff8KAwp/CoOKAi++7v++/vu+/v/CQgIDwn5iA86CAgXo=
        delete: Q0FOQVJZLW1haWx/ZGVsZXRl
      stringData:
        angle: "CANARY-mail<angle"
        quote: "CANARY-mail\"<quote"
        backslash: "CANARY-mail\\backslash"
        lines: "CANARY-mail-one\n  CANARY-mail-two\nab\n"
        short-lines: "ab\ncd\nef"
        padded: " CANARY-mail-padded\n"
        short-padded: "  xyz  "
        four: "wxyz"
        three: "abc"
        encoded: "open???>>>~sesame"
        plus: "plus+sign/and"
        plus-and-space: "one+two three"
        spaced: "two words/here"
        left: "overlap-middle"
        right: "middle-end"
        inner: "lap-mid"
        around-a-gap: "before [\"inside\"] after"
        escape: "colour\u001b[31mless"
        in-a-name: "real-secret"
      ---
      # Source: secrets/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: front-store-back}
      ---
      # Source: secrets/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: the-front-store-back-room}
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/secrets
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-20>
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
          {"name":["v1","Secret","shop","a-real-secret-name"],"object":{}}
          {"name":["v1","ConfigMap","shop","front-store-back"],"object":{}}
          {"name":["v1","ConfigMap","shop","the-front-store-back-room"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/spellings
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all spellings --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/spellings
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template spellings ./ --namespace=shop --validate --dry-run=server
    in: <root>/spellings
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: "\
      Error: execution error at (spellings/templates/fail.yaml:1:3): \n\
      plain -> CANARY-mail'\"\\< ~é\u0001\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      quotes doubled -> CANARY-mail''\"\\< ~é\u0001\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON -> CANARY-mail'\\\"\\\\< ~é\\u0001\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON of Go -> CANARY-mail'\\\"\\\\\\u003c ~é\\u0001\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON in ASCII -> CANARY-mail'\\\"\\\\< ~\\u00e9\\u0001\\u001f\\u007f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff\\ud800\\udc00\\ud83d\\ude00\\udb40\\udc01z |\n\
      Go-quoted -> CANARY-mail'\\\"\\\\< ~é\\x01\\x1f\\x7f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff𐀀😀\\U000e0001z |\n\
      JSON in JSON -> CANARY-mail'\\\\\\\"\\\\\\\\< ~é\\\\u0001\\\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      JSON of Go, Go-quoted -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~é\\\\u0001\\\\u001f\\x7f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff𐀀😀\\U000e0001z |\n\
      quotes doubled, in YAML -> CANARY-mail''\\\"\\\\< ~é\\x01\\x1F\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      JSON in JSON in YAML -> CANARY-mail'\\\\\\\\\\\\\\\"\\\\\\\\\\\\\\\\< ~é\\\\\\\\u0001\\\\\\\\u001f\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      Go-quoted in YAML -> CANARY-mail'\\\\\\\"\\\\\\\\< ~é\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff\\U00010000\\U0001F600\\\\U000e0001z |\n\
      Go-quoted in JSON of Go -> CANARY-mail'\\\\\\\"\\\\\\\\\\u003c ~é\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff𐀀😀\\\\U000e0001z |\n\
      Go-quoted twice -> CANARY-mail'\\\\\\\"\\\\\\\\< ~é\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff𐀀😀\\\\U000e0001z |\n\
      JSON of Go in JSON -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~é\\\\u0001\\\\u001f\u007f\u0080\u009f ​\ufeff\ufffe\uffff𐀀😀󠀁z |\n\
      YAML -> CANARY-mail'\\\"\\\\< ~é\\x01\\x1F\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      JSON of Go in YAML -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~é\\\\u0001\\\\u001f\\x7F\\x80\\x9F ​\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      YAML in ASCII -> CANARY-mail'\\\"\\\\< ~\\xE9\\x01\\x1F\\x7F\\x80\\x9F\\_\\u200B\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      only a backslash to quote -> CANARY-mail\\\\u003cangle |\n\
      only a quote to quote -> CANARY-mail\\\\\\\"\\u003cquote |\n\
      only a control to quote -> CANARY-mail\\x7fdelete |\n\
      backslash escaped three times -> CANARY-mail\\\\\\\\\\\\\\\\backslash |\n\
      one line -> CANARY-mail-two |\n\
      all lines in JSON -> CANARY-mail-one\\n  CANARY-mail-two\\nab\\n |\n\
      short lines in JSON -> ab\\ncd\\nef |\n\
      padded, in base64 -> IENBTkFSWS1tYWlsLXBhZGRlZAo= |\n\
      stripped, within base64 -> dTpDQU5BUlktbWFpbC1wYWRkZWRAaG9zdA== |\n\
      padded, in JSON ->  CANARY-mail-padded\\n |\n\
      short but for its padding, stays ->   xyz  ICB4eXogIA== |\n\
      three stay -> abc YWJj eGFiY3g= YWJjYWJj |\n\
      four go -> wxyz |\n\
      four within base64 -> dXd4eXp1dQ== |\n\
      its colour removed -> colourless |\n\
      overlapping -> overlap-middle-end |\n\
      adjacent -> wxyzwxyz |\n\
      around what the sieve finds -> before [\"inside\"] after |\n\
      percent -> a%20b=two%20words%2Fhere&after |\n\
      percent after two bytes -> %C3%A9%FFtwo words%2Fhere%C3%A9 |\n\
      percent twice -> two%2520words%252Fhere |\n\
      percent three times, stays -> two%252520words%25252Fhere |\n\
      plus for space -> two+words/here |\n\
      plus and percent -> two+words%2Fhere |\n\
      plus for space beside an encoded plus -> one%2Btwo+three |\n\
      run behind another -> YQ==b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      plus as itself -> plus+sign%2Fand |\n\
      two in one run -> d3h5ei4ud3h5ei4u next |\n\
      runs that touch -> dXd4eXp1dQ==d3h5enV1 |\n\
      a run that only starts the same -> d3h5 b3Blbj8/Pz4+Pn5zZXNhbWU= |\n\
      within base64 at 0 -> dXV1b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      within base64 for URLs at 0 -> dXV1b3Blbj8_Pz4-Pn5zZXNhbWVAaG9zdA== |\n\
      first letter differs at 0, stays -> dXV1A3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      last letter differs at 0, stays -> dXV1b3Blbj8/Pz4+Pn5zZXNhbAVAaG9zdA== |\n\
      within base64 at 1 -> dXV1dW9wZW4/Pz8+Pj5+c2VzYW1lQGhvc3Q= |\n\
      within base64 for URLs at 1 -> dXV1dW9wZW4_Pz8-Pj5-c2VzYW1lQGhvc3Q= |\n\
      first letter differs at 1, stays -> dXV1dWAwZW4/Pz8+Pj5+c2VzYW1lQGhvc3Q= |\n\
      last letter differs at 1, stays -> dXV1dW9wZW4/Pz8+Pj5+c2VzYW1AQGhvc3Q= |\n\
      within base64 at 2 -> dXV1dXVvcGVuPz8/Pj4+fnNlc2FtZUBob3N0 |\n\
      within base64 for URLs at 2 -> dXV1dXVvcGVuPz8_Pj4-fnNlc2FtZUBob3N0 |\n\
      first letter differs at 2, stays -> dXV1dXVAcGVuPz8/Pj4+fnNlc2FtZUBob3N0 |\n\
      last letter differs at 2, stays -> dXV1dXVvcGVuPz8/Pj4+fnNlc2FtAUBob3N0 |\n\
      maybe -> may???>>>~be! |\n\
      maybe in base64 -> bWF5Pz8/Pj4+fmJlIQ== |\n\
      maybe unpadded -> bWF5Pz8/Pj4+fmJlIQ |\n\
      maybe for URLs -> bWF5Pz8_Pj4-fmJlIQ== |\n\
      maybe stripped in base64 -> d2l0aC1hLWxpbmUtZW5k |\n\
      maybe with its line end in base64 -> d2l0aC1hLWxpbmUtZW5kCg== |\n\
      maybe within base64, stays -> dW1heT8/Pz4+Pn5iZSF1 |\n\
      maybe percent-encoded, stays -> may%3F??>>>~be! |\n\
      word -> text text. |\n\
      word that ends a longer one, stays -> context |\n\
      word that starts a longer one, stays -> texture |\n\
      no plain word in a longer one -> xtext-2x |\n\
      words joined -> textnote |\n\
      word after an escape -> \\ntext \\u003ctext %2Ftext |\n\
      word after a long colour -> [38;2;255;255;255;1;4;5mtext |\n\
      word after a longer one, stays -> [38;2;255;255;255;1;4;53mtext |\n\
      word before one letter, stays -> texts |\n\
      word that starts as a plain one -> xnote9x |\n\
      in names, stays -> front-store-back front-store-back |\n\
      beside a name -> front front-store-back back |\n\
      longer than a name -> front-store-back-door |\n\
      in a name that holds another, stays -> the-front-store-back-room |\n\
      real secret in a name -> a-real-secret-name |\n\
      text at the start of a line\n\
      atext at the start of a line stays\n\
      b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== at the start of a line\n\
      two words%2Fhere at the start of a line\n\
      at the end of a line wxyz\n\
      percent at the end two words%2Fhere\n\
      login https://name:hide@example.com |\n\
      cut wxyz then unknown anchor 'hide wxyz\n\
      cannot unmarshal !!str `hide\n\
      overlapping a cut middle-endunknown anchor 'hide\n\
      \n\
      \n\
      Use --debug flag to render out invalid YAML\n"
  - run: helm version --short
    in: <root>/unclosed
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all unclosed --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/unclosed
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template unclosed ./ --namespace=shop --validate --dry-run=server
    in: <root>/unclosed
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (unclosed/templates/fail.yaml:1:3): 
      stays {"a": ["hide"
      hide


      Use --debug flag to render out invalid YAML
  - run: helm version --short
    in: <root>/values-clash
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all values-clash --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/values-clash
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template values-clash ./ --namespace=shop --validate --dry-run=server --values=given.yaml
    in: <root>/values-clash
    env: {TMPDIR: <tmp>}
    stdout: |
      ---
      # Source: values-clash/templates/object.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: clash}}
    stderr: |
      coalesce.go:237: warning: skipped value for values-clash.limits: Not a table.
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/values-clash
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-20>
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
          {"name":["v1","ConfigMap","shop","clash"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}
      MANIFEST:

  - run: helm version --short
    in: <root>/warning-of-lines
    env: {TMPDIR: <tmp>}
    stdout: *version
  - run: "helm get all warning-of-lines --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/warning-of-lines
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm template warning-of-lines ./ --namespace=shop --validate --dry-run=server
    in: <root>/warning-of-lines
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: |
      Error: execution error at (warning-of-lines/templates/fail.yaml:1:3): 
      Ignoring non-table value (hide)
      hide, since a line of the value may end with a bracket
      Error: stays
      Ignoring non-table value (hide
      Error: hide
      hide)
      hide
      coalesce.go:1: stays
      level=WARN msg="Invalid value: \"hide\": hide"
      level=WARN msg="ends with its line [\"hide\"] hide"
      Warning: ends with its line map[hide] hide
      Invalid value: "hide": said again as hide and as hidehide
      Invalid value: "abc": abc stays
      Invalid value: 1234567: 23456 stays
      Invalid value: "hide", then [1,2] and Invalid value: because of a rule, then {"a": 1} stays
      Invalid value: v1.Key{Name:"hide", List:[]string{"}"}} stays
      @@ -1,2 +1,2 @@
        "Context": "hide",
      - "Image": "hide",
      + hide

       && stays
      - stays: the diff is over
      Invalid value: -hide
      hide


      Use --debug flag to render out invalid YAML
