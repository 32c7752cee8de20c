format: 2
scenario: guessed-secrets
description: What --values takes for a secret by its name or its form, how it finds copies of known secrets, and how rows and the diff are masked. No word that starts with `hide-` may be in a row or the diff, and each `show-` must be.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:5b18bd2cabe244776780464835742bf7a0cf52085cfa93622af5430a176efe9f
scenario_digest: sha256:7e51ffb38b40336cb45ffa0efe400724
steps:
- preview: guessed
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
    changed.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: for-rows}
      stringData: {value: hide-value, item: hide_item, address: in-address, key: secret.key, rest: pre***post, short: ' q7 ', digits: '8080'}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed}
      data:
        listed-both: b hide-value
        listed-added: b hide-value
        listed-long: x------------------------ b ------------------------ hide-value
        listed-masked-twice: prehide-valuepost
        was-empty: hide-value
        becomes-known: hide-value
        checksum: 5a1b2c3d
        keys: '{"a-hide-value": 1, "kept": 2}'
        items: '[{"name": "a-hide-value", "a": 1}]'
        list: '["kept", "hide-value"]'
        beside-guess: '{"password": "hide-237", "other": "show-238"}'
        beside-comment: "other: show-239\n# hide-value\n"
        short: a q7 b
        lines: "kept = 1\nsame = show-240\n"
        lines-with-known: "kept = 1\nsame = hide-value\n"
        secret.key: a key is no value
      ---
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: in-address}
      template: {spec: {containers: [{name: a, image: a, env: [{name: hide_item, value: new}, {name: in-address, value: new}, {name: '8080', value: new}]}, {name: b, image: b, env: [{name: hide_item, value: new}]}]}}
      ---
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: drifts}
      template: {spec: {containers: [{name: a, image: a, env: [{name: hide_item, value: coded}]}]}}
    guessed.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: in-texts}
      data:
        upper-case: RUN PASSWORD=hide-100 show-101
        prose: password show-102
        more-prose: 'the token: below and the token: ${T}'
        last-key: "a b: [\npasswords:\n"
        last-line: "a b: [\ntokens:\n- hide-103"
        spaces-at-the-end: "a b: [\r\nTOKEN=hide-spaced  \r\ntokens:\r\n  a: 'hide-104' \r\nsecret: |\r\n  hide-105\r\n\r\n  hide-106\r\n"
        no-prose: 'the token: hide-no-prose'
        short-guesses: run token=desk token=z9y8 token=table
        found-twice: run checksum=87c568e037a5fa50b1bc911e8ee19a77c4dd3c22bce9932f86fdd8a216afe168
        script: |
          a line that is no YAML: [
          export DB_PASSWORD=hide-107 hide-108
          run --password hide-109 --user show-110
          run --password --show-111
          exec ["--token", "hide-112"]
          define("API_KEY", "hide-113"); show-114
          set name: DB_TOKEN, value: hide-115 hide-116
          requirepass hide-117
          json "secret": 12345, "pw": 1.5, "token": hide-118, "other": show-119
          json "pass": "67890", "pwd": 1.2.3
          run pin_password=54321 password=$(VARIABLE) token=true;
          run password="""hide-120

            hide-121""" show-122
          get /page?token=hide-123&page=show-124&secret=hide-125&last=show-126
          open Server=show-127;Password=hide-128 hide-129;User=show-130
          run CHECKSUM="0a1b2c3d" cache_key=show-131 color=1a1b2c3d
          run token=plainword
          passwords:
            alice: hide-132
            key: show-133
            path: show-134
            retries: 3
            unset: null
            - hide-135
              deeper: show-136
          tokens:
          - hide-137
          other: show-138
          people:
            alice: show-139
            secrets:
          less: show-140
            private_key: |
             hide-141

             hide-142
            after: show-143
          run token: |
           hide-144
          after show-145 all
        forms: |
          -----BEGIN EC PRIVATE KEY-----hide-146-----END EC PRIVATE KEY-----
          AGE-SECRET-KEY-hide_age
          user $2a$hide.crypt.hide.crypt.hide
          user {SHA}hide/sha/hide/sha/hide
          send Authorization: Digest hide-147
          curl -u me:hide-148 show-149
          curl -u me:$TOKEN show-150
          mysql -u me -phide-151 show-152
          jdbc:oracle:thin:me/hide-153@show-154
          machine a login me password hide-155 show-156
          use password:hide-157, show-158
          send Bearer hide-159
          send Basic hide0basic
          send Bearer token-based requests, or Bearer credentials.
          me:hide-160@tcp(show-161)
          create user identified by 'hide-162' show-163
          <password>hide-164</password>
          ssh://git@show-165
          https://hide-166-as-user@show-167
          https://me:hide-in-url@show-168
          https://me:${PASSWORD}@show-169
          https://show-170:8080/a@b
          1f40fc92da241694750979ee6cf582f2d5d7d28e18335de05abc54d0560e0f53 and sha256:5267768822ee624d48fce15ec5ca79cbd602cb7f4c2157a516556991f22ef8c7
        copies: hide-in-url, below, plainword, 0a1b2c3d, hide-in-secret-url, hide-too-deep, show-too-deep, hide-marked
        more-copies: hide-spaced, hide-no-prose, auto, desk, desks, xz9y8x, tables
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: by-names, labels: null}
      data:
        password_file_old: show-171
        password_old_file: show-172
        password_old_file_backup: hide-173
        password_old_path_new_backup: hide-174
        token_file_password: hide-175
        role_secret_id: hide-176
        password: ${VARIABLE}
        existingSecret: show-177
        password.xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: show-178
        url-with-password: postgres://me:hide-in-secret-url@db
        my.last-applied-configuration: hide-179
        CHECKSUM-of-release: 2a1b2c3d
        longer-digest: sha256:48fb10b15f3d44a09dc82d02b06581e0c0c69478c9fd2cf8f9093659019a16870
        HASH-of-image: sha256:acc28db2beb7b42baa1cb0243d401ccb4e3fce44d7b02879a52799aadff54152
        pinned-digest: sha256:48fb10b15f3d44a09dc82d02b06581e0c0c69478c9fd2cf8f9093659019a1687
        commit: 19f142b018f307bfdf1c7009d15a29417c96d867
        release: 507b553b106b1b9963b7affb34e5ed14bc1160bbdea24c094405b306
        account-id: fcd8780493d9d11d29031b928a9da358
        other-id: 2241bc8fc70705b42efead371fd4982c5ba69917
        etag: W/0a1b2c
        etag-in-prose: 0a1b2c3d show-180
        anything: 2af8a9104b3f64ed640d8c7e298d2d48
        not-only-hex: f10127742e07a7705735572f823574b8-show
        auth: bWU6aGlkZS1hdXRo
        not-auth: bWU6b3RoZXI=
        with-nul: "a\0é"
        binary: H0D8ktokFpR1CXnubPWC8tXX0o4YM13gWrxU0FYOD1MChgxlK/CNVgJSql50IQVG82n7u86MEs/HlXsmUv6adVJndogi7mJNSPzhXsXKecvWAst/TCFXpRZVaZHyLvjHte97GNH/QcWTcO+whYZR1EqTbBG3sUTEjw==
        fewest-characters: /ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm
        too-few-characters: /ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll
        long-text: VGhlIHF1aWNrIGJyb3duIGZveCBqdW1wcyBvdmVyIHRoZSBsYXp5IGRvZywgYW5kIHRoZW4gMTIgQklHIFpFQlJBUyB2ZXggbXkgam9sbHkgcXVhcnR6IHNwaGlueCB3aXRoIDM0NSB3YWx0emVzPyBZZXMsIGFsbCBkYXkgbG9uZyE=
        binary-and-more: H0D8ktokFpR1CXnubPWC8tXX0o4YM13gWrxU0FYOD1MChgxlK/CNVgJSql50IQVG82n7u86MEs/HlXsmUv6adVJndogi7mJNSPzhXsXKecvWAst/TCFXpRZVaZHyLvjHte97GNH/QcWTcO+whYZR1EqTbBG3sUTEjw== show-181
        deepest: '{"a":[[[[[[[[[[[[[[[[[[[[[[[[[[[{"b": "show-deepest"}]]]]]]]]]]]]]]]]]]]]]]]]]]]}'
        too-deep: '{"a":[[[[[[[[[[[[[[[[[[[[[[[[[[[[{"password": "hide-too-deep", "other": "show-too-deep", "token": "auto", "tokens": 5}]]]]]]]]]]]]]]]]]]]]]]]]]]]]}'
        tree: |
          {"token.example.com/owner": "show-182", "kapp.k14s.io/original": "hide-183", "unset": null, "auth": "basic",
           "passwords": {"alice": "hide-184", "group": {"bob": "show-185", "Value": "hide-186"}, "Values": {"carol": "hide-187"}, "data": {"dave": "hide-188"},
             "stringData": {"erin": "hide-189"}, "path": "show-190", "user": "show-191", "username": "show-192", "login": "show-193", "email": "show-194", "maxTokens": "show-195", "1": "hide-196"},
           "plain": {"value": "show-197"},
           "secrets": [{"key": "show-198", "name": "a"}, {"key": "show-199", "path": "a"}, {"key": "show-200", "secretName": "a"}, {"key": "hide-201"}],
           "external": {"secretKey": "show-202", "remoteRef": {}},
           "pairs": [{"name": "TOKEN", "value": "hide-203"}, {"Name": "TOKEN", "Value": "hide-204"}, {"key": "TOKEN", "value": "hide-205"},
             {"Key": "TOKEN", "Value": "hide-206"}, {"ParameterName": "TOKEN", "ParameterValue": "hide-207"}, {"TagKey": "TOKEN", "TagValue": "hide-208"},
             {"name": "TOKEN", "other": "show-209"}, {"name": 1, "key": "TOKEN", "value": "hide-210"}, {"name": "HASH", "value": "3a1b2c3d"}],
           "args": ["--password", "hide-marked", "--token", "--show-211", "password", "show-212", "--port", "show-213", "--token", 5, "show-214", "--token=true", "show-215"]}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: known}
      stringData:
        short: ab
        padded: " xy\n"
        digit: "7"
        two-digits: "42"
        three-digits: "911"
        number: "864200"
        word: lamp
        longer-word: chair
        switch: "false"
        padded-switch: "null\n"
        with-sign: ab+
        dash: -hide-dash
        bell: "hide-\abell"
        accent: hide-é
        signs: "--"
        long: hide-known
        spaces: hide1 hide2 hide3
        document: '{"id": "hide-id", "pin": 1}'
        quoted: hide"quote
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: copies}
      data:
        whole: " 7 "
        words: ab cab xy, 7 of 42 -- 911, lamp lamps chairs false null, ab+ c, hide-bell
        spaces-around: ' hide-known '
        percent: '%68ide-known'
        percent-three-times: 'chai%252572 chai%2572'
        after-hex: run 87c568e037a5fa50b1bc911e8ee19a77c4dd3c22bce9932f86fdd8a216afe168-hide-dash
        encoded-short: a YWI= b
        numbers: '[7, 42, 911, 864200, 18642001, false]'
        encoded-guess: a cGFzc3dvcmQ9aGlkZS1vbmNl b
        encoded-twice: a Y0dGemMzZHZjbVE5YUdsa1pTMTBkMmxqWlE9PQ== b
        encoded-three-times: a WTBkR2VtTXpaSFpqYlZFNVl6Sm9kbVI1TVRCaFNFcHdXVEpWUFE9PQ== b
        encoded-digest: a Y2hlY2tzdW09NmExYjJjM2Q= b
        touching: hide-knownhide-known and 87c568e037a5fa50b1bc911e8ee19a77c4dd3c22bce9932f86fdd8a216afe168-hide-known and token=x-hide-known-y
        wrapped: |
          a line first
            before hide1
             hide2 hide3 after
            before hide-\
             known after
            hide1
            hide2 hide3
            next:
            bG9naW4gd2l0aCBw
            YXNzd29yZD1oaWRlLXdyYXBwZWQtYmFzZTY0IHBsZWFzZQ==
        document: '[{"id": "hide-id", "pin": 1}, "hide-known", "show-216"]'
        document-with-escapes: '{"a": "hide\"quote", "b": "show-217", "c": "hide-é", "key-hide-known": 1, "key-ab": 2, "key-lamp": 3, "711c22448e721e5491d8245b49425aa861f1fc4a15287f0735e203799b65cffe": 4}'
        document-with-comment: "a: show-218\n# hide-known\n"
    plain.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: no-reference}
      data: {refers-already: 'show-241 $(A)'}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: gets-reference}
      data: {url: $(URL), document: '{"a": [{"secretRef": "a"}]}'}
    printed.yaml: |-
      {apiVersion: v1, kind: ConfigMap, metadata: {name: printed}}
    sluiceway.yaml: |
      stacks:
      - path: guessed.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: changed.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: plain.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: printed.yaml
        tool: kubectl
        options:
          namespace: shop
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
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: &version |
      {
        "clientVersion": {
          "major": "1",
          "minor": "37",
          "gitVersion": "v1.37.1",
          "gitCommit": "f78e722310e50bcaca9276be22276d9e91d91308",
          "gitTreeState": "clean",
          "buildDate": "2026-09-23T17:10:04Z",
          "goVersion": "go1.26.8",
          "compiler": "gc",
          "platform": "linux/amd64"
        },
        "kustomizeVersion": "v5.8.1"
      }
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.by-names <tmp>/MERGED-2/v1.ConfigMap.shop.by-names
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.by-names
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.by-names
      @@ -0,0 +1,54 @@
      +apiVersion: v1
      +data:
      +  CHECKSUM-of-release: 2a1b2c3d
      +  HASH-of-image: sha256:acc28db2beb7b42baa1cb0243d401ccb4e3fce44d7b02879a52799aadff54152
      +  account-id: fcd8780493d9d11d29031b928a9da358
      +  anything: 2af8a9104b3f64ed640d8c7e298d2d48
      +  auth: bWU6aGlkZS1hdXRo
      +  binary: H0D8ktokFpR1CXnubPWC8tXX0o4YM13gWrxU0FYOD1MChgxlK/CNVgJSql50IQVG82n7u86MEs/HlXsmUv6adVJndogi7mJNSPzhXsXKecvWAst/TCFXpRZVaZHyLvjHte97GNH/QcWTcO+whYZR1EqTbBG3sUTEjw==
      +  binary-and-more: H0D8ktokFpR1CXnubPWC8tXX0o4YM13gWrxU0FYOD1MChgxlK/CNVgJSql50IQVG82n7u86MEs/HlXsmUv6adVJndogi7mJNSPzhXsXKecvWAst/TCFXpRZVaZHyLvjHte97GNH/QcWTcO+whYZR1EqTbBG3sUTEjw==
      +    show-181
      +  commit: 19f142b018f307bfdf1c7009d15a29417c96d867
      +  deepest: '{"a":[[[[[[[[[[[[[[[[[[[[[[[[[[[{"b": "show-deepest"}]]]]]]]]]]]]]]]]]]]]]]]]]]]}'
      +  etag: W/0a1b2c
      +  etag-in-prose: 0a1b2c3d show-180
      +  existingSecret: show-177
      +  fewest-characters: /ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklm
      +  long-text: VGhlIHF1aWNrIGJyb3duIGZveCBqdW1wcyBvdmVyIHRoZSBsYXp5IGRvZywgYW5kIHRoZW4gMTIgQklHIFpFQlJBUyB2ZXggbXkgam9sbHkgcXVhcnR6IHNwaGlueCB3aXRoIDM0NSB3YWx0emVzPyBZZXMsIGFsbCBkYXkgbG9uZyE=
      +  longer-digest: sha256:48fb10b15f3d44a09dc82d02b06581e0c0c69478c9fd2cf8f9093659019a16870
      +  my.last-applied-configuration: hide-179
      +  not-auth: bWU6b3RoZXI=
      +  not-only-hex: f10127742e07a7705735572f823574b8-show
      +  other-id: 2241bc8fc70705b42efead371fd4982c5ba69917
      +  password: ${VARIABLE}
      +  password.xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: show-178
      +  password_file_old: show-171
      +  password_old_file: show-172
      +  password_old_file_backup: hide-173
      +  password_old_path_new_backup: hide-174
      +  pinned-digest: sha256:48fb10b15f3d44a09dc82d02b06581e0c0c69478c9fd2cf8f9093659019a1687
      +  release: 507b553b106b1b9963b7affb34e5ed14bc1160bbdea24c094405b306
      +  role_secret_id: hide-176
      +  token_file_password: hide-175
      +  too-deep: '{"a":[[[[[[[[[[[[[[[[[[[[[[[[[[[[{"password": "hide-too-deep", "other":
      +    "show-too-deep", "token": "auto", "tokens": 5}]]]]]]]]]]]]]]]]]]]]]]]]]]]]}'
      +  too-few-characters: /ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll/ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijkll
      +  tree: |
      +    {"token.example.com/owner": "show-182", "kapp.k14s.io/original": "hide-183", "unset": null, "auth": "basic",
      +     "passwords": {"alice": "hide-184", "group": {"bob": "show-185", "Value": "hide-186"}, "Values": {"carol": "hide-187"}, "data": {"dave": "hide-188"},
      +       "stringData": {"erin": "hide-189"}, "path": "show-190", "user": "show-191", "username": "show-192", "login": "show-193", "email": "show-194", "maxTokens": "show-195", "1": "hide-196"},
      +     "plain": {"value": "show-197"},
      +     "secrets": [{"key": "show-198", "name": "a"}, {"key": "show-199", "path": "a"}, {"key": "show-200", "secretName": "a"}, {"key": "hide-201"}],
      +     "external": {"secretKey": "show-202", "remoteRef": {}},
      +     "pairs": [{"name": "TOKEN", "value": "hide-203"}, {"Name": "TOKEN", "Value": "hide-204"}, {"key": "TOKEN", "value": "hide-205"},
      +       {"Key": "TOKEN", "Value": "hide-206"}, {"ParameterName": "TOKEN", "ParameterValue": "hide-207"}, {"TagKey": "TOKEN", "TagValue": "hide-208"},
      +       {"name": "TOKEN", "other": "show-209"}, {"name": 1, "key": "TOKEN", "value": "hide-210"}, {"name": "HASH", "value": "3a1b2c3d"}],
      +     "args": ["--password", "hide-marked", "--token", "--show-211", "password", "show-212", "--port", "show-213", "--token", 5, "show-214", "--token=true", "show-215"]}
      +  url-with-password: postgres://me:hide-in-secret-url@db
      +  with-nul: "a\0é"
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: by-names
      +  namespace: shop
      +  uid: <uid-1>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.copies <tmp>/MERGED-2/v1.ConfigMap.shop.copies
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.copies
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.copies
      @@ -0,0 +1,41 @@
      +apiVersion: v1
      +data:
      +  after-hex: run 87c568e037a5fa50b1bc911e8ee19a77c4dd3c22bce9932f86fdd8a216afe168-hide-dash
      +  document: '[{"id": "hide-id", "pin": 1}, "hide-known", "show-216"]'
      +  document-with-comment: |
      +    a: show-218
      +    # hide-known
      +  document-with-escapes: '{"a": "hide\"quote", "b": "show-217", "c": "hide-é", "key-hide-known":
      +    1, "key-ab": 2, "key-lamp": 3, "711c22448e721e5491d8245b49425aa861f1fc4a15287f0735e203799b65cffe":
      +    4}'
      +  encoded-digest: a Y2hlY2tzdW09NmExYjJjM2Q= b
      +  encoded-guess: a cGFzc3dvcmQ9aGlkZS1vbmNl b
      +  encoded-short: a YWI= b
      +  encoded-three-times: a WTBkR2VtTXpaSFpqYlZFNVl6Sm9kbVI1TVRCaFNFcHdXVEpWUFE9PQ==
      +    b
      +  encoded-twice: a Y0dGemMzZHZjbVE5YUdsa1pTMTBkMmxqWlE9PQ== b
      +  numbers: '[7, 42, 911, 864200, 18642001, false]'
      +  percent: '%68ide-known'
      +  percent-three-times: chai%252572 chai%2572
      +  spaces-around: ' hide-known '
      +  touching: hide-knownhide-known and 87c568e037a5fa50b1bc911e8ee19a77c4dd3c22bce9932f86fdd8a216afe168-hide-known
      +    and token=x-hide-known-y
      +  whole: ' 7 '
      +  words: ab cab xy, 7 of 42 -- 911, lamp lamps chairs false null, ab+ c, hide-bell
      +  wrapped: |
      +    a line first
      +      before hide1
      +       hide2 hide3 after
      +      before hide-\
      +       known after
      +      hide1
      +      hide2 hide3
      +      next:
      +      bG9naW4gd2l0aCBw
      +      YXNzd29yZD1oaWRlLXdyYXBwZWQtYmFzZTY0IHBsZWFzZQ==
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: copies
      +  namespace: shop
      +  uid: <uid-2>
      diff -N -U1000000 <tmp>/LIVE-1/v1.ConfigMap.shop.in-texts <tmp>/MERGED-2/v1.ConfigMap.shop.in-texts
      --- <tmp>/LIVE-1/v1.ConfigMap.shop.in-texts
      +++ <tmp>/MERGED-2/v1.ConfigMap.shop.in-texts
      @@ -0,0 +1,92 @@
      +apiVersion: v1
      +data:
      +  copies: hide-in-url, below, plainword, 0a1b2c3d, hide-in-secret-url, hide-too-deep,
      +    show-too-deep, hide-marked
      +  forms: |
      +    -----BEGIN EC PRIVATE KEY-----hide-146-----END EC PRIVATE KEY-----
      +    AGE-SECRET-KEY-hide_age
      +    user $2a$hide.crypt.hide.crypt.hide
      +    user {SHA}hide/sha/hide/sha/hide
      +    send Authorization: Digest hide-147
      +    curl -u me:hide-148 show-149
      +    curl -u me:$TOKEN show-150
      +    mysql -u me -phide-151 show-152
      +    jdbc:oracle:thin:me/hide-153@show-154
      +    machine a login me password hide-155 show-156
      +    use password:hide-157, show-158
      +    send Bearer hide-159
      +    send Basic hide0basic
      +    send Bearer token-based requests, or Bearer credentials.
      +    me:hide-160@tcp(show-161)
      +    create user identified by 'hide-162' show-163
      +    <password>hide-164</password>
      +    ssh://git@show-165
      +    https://hide-166-as-user@show-167
      +    https://me:hide-in-url@show-168
      +    https://me:${PASSWORD}@show-169
      +    https://show-170:8080/a@b
      +    1f40fc92da241694750979ee6cf582f2d5d7d28e18335de05abc54d0560e0f53 and sha256:5267768822ee624d48fce15ec5ca79cbd602cb7f4c2157a516556991f22ef8c7
      +  found-twice: run checksum=87c568e037a5fa50b1bc911e8ee19a77c4dd3c22bce9932f86fdd8a216afe168
      +  last-key: |
      +    a b: [
      +    passwords:
      +  last-line: |-
      +    a b: [
      +    tokens:
      +    - hide-103
      +  more-copies: hide-spaced, hide-no-prose, auto, desk, desks, xz9y8x, tables
      +  more-prose: 'the token: below and the token: ${T}'
      +  no-prose: 'the token: hide-no-prose'
      +  prose: password show-102
      +  script: |
      +    a line that is no YAML: [
      +    export DB_PASSWORD=hide-107 hide-108
      +    run --password hide-109 --user show-110
      +    run --password --show-111
      +    exec ["--token", "hide-112"]
      +    define("API_KEY", "hide-113"); show-114
      +    set name: DB_TOKEN, value: hide-115 hide-116
      +    requirepass hide-117
      +    json "secret": 12345, "pw": 1.5, "token": hide-118, "other": show-119
      +    json "pass": "67890", "pwd": 1.2.3
      +    run pin_password=54321 password=$(VARIABLE) token=true;
      +    run password="""hide-120
      +
      +      hide-121""" show-122
      +    get /page?token=hide-123&page=show-124&secret=hide-125&last=show-126
      +    open Server=show-127;Password=hide-128 hide-129;User=show-130
      +    run CHECKSUM="0a1b2c3d" cache_key=show-131 color=1a1b2c3d
      +    run token=plainword
      +    passwords:
      +      alice: hide-132
      +      key: show-133
      +      path: show-134
      +      retries: 3
      +      unset: null
      +      - hide-135
      +        deeper: show-136
      +    tokens:
      +    - hide-137
      +    other: show-138
      +    people:
      +      alice: show-139
      +      secrets:
      +    less: show-140
      +      private_key: |
      +       hide-141
      +
      +       hide-142
      +      after: show-143
      +    run token: |
      +     hide-144
      +    after show-145 all
      +  short-guesses: run token=desk token=z9y8 token=table
      +  spaces-at-the-end: "a b: [\r\nTOKEN=hide-spaced  \r\ntokens:\r\n  a: 'hide-104'
      +    \r\nsecret: |\r\n  hide-105\r\n\r\n  hide-106\r\n"
      +  upper-case: RUN PASSWORD=hide-100 show-101
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: in-texts
      +  namespace: shop
      +  uid: <uid-3>
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.known <tmp>/MERGED-2/v1.Secret.shop.known
      --- <tmp>/LIVE-1/v1.Secret.shop.known
      +++ <tmp>/MERGED-2/v1.Secret.shop.known
      @@ -1 +1,28 @@
      -null
      +apiVersion: v1
      +data:
      +  accent: '***'
      +  bell: '***'
      +  dash: '***'
      +  digit: '***'
      +  document: '***'
      +  long: '***'
      +  longer-word: '***'
      +  number: '***'
      +  padded: '***'
      +  padded-switch: '***'
      +  quoted: '***'
      +  short: '***'
      +  signs: '***'
      +  spaces: '***'
      +  switch: '***'
      +  three-digits: '***'
      +  two-digits: '***'
      +  with-sign: '***'
      +  word: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-9>"
      +  name: known
      +  namespace: shop
      +  uid: <uid-4>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: plain
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.gets-reference <tmp>/MERGED-4/v1.ConfigMap.shop.gets-reference
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.gets-reference
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.gets-reference
      @@ -1,12 +1,11 @@
       apiVersion: v1
       data:
      -  document: '{"a": ["hide-236"]}'
      -  removed: hide-234
      -  url: hide-235
      +  document: '{"a": [{"secretRef": "a"}]}'
      +  url: $(URL)
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-6>"
         name: gets-reference
         namespace: shop
         resourceVersion: "<resource-version-2>"
         uid: <uid-6>
      diff -N -U1000000 <tmp>/LIVE-3/v1.ConfigMap.shop.no-reference <tmp>/MERGED-4/v1.ConfigMap.shop.no-reference
      --- <tmp>/LIVE-3/v1.ConfigMap.shop.no-reference
      +++ <tmp>/MERGED-4/v1.ConfigMap.shop.no-reference
      @@ -1,11 +1,10 @@
       apiVersion: v1
       data:
      -  refers-already: show-233 $(A)
      -  removed: show-232
      +  refers-already: show-241 $(A)
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-6>"
         name: no-reference
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-7>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "refers-already": "show-233 $(A)",
                      "removed": "show-232"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:refers-already": {},
                                      "f:removed": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "no-reference",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-7>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "document": "{\"a\": [\"hide-236\"]}",
                      "removed": "hide-234",
                      "url": "hide-235"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-6>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:document": {},
                                      "f:removed": {},
                                      "f:url": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-6>"
                          }
                      ],
                      "name": "gets-reference",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-2>",
                      "uid": "<uid-6>"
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: changed
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.changed <tmp>/MERGED-6/v1.ConfigMap.shop.changed
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.changed
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.changed
      @@ -1,34 +1,31 @@
       apiVersion: v1
       data:
      -  becomes-known: hide-219
      +  becomes-known: hide-value
         beside-comment: |
      -    other: hide-228
      +    other: show-239
           # hide-value
      -  beside-guess: '{"password": "hide-226", "other": "hide-227"}'
      -  checksum: 4a1b2c3d
      -  items: '[{"name": "hide-224", "a": 1}]'
      -  keys: '{"hide-223": 1, "kept": 1}'
      +  beside-guess: '{"password": "hide-237", "other": "show-238"}'
      +  checksum: 5a1b2c3d
      +  items: '[{"name": "a-hide-value", "a": 1}]'
      +  keys: '{"a-hide-value": 1, "kept": 2}'
         lines: |
           kept = 1
      -    hide-229 = 2
      -    same = show-230
      +    same = show-240
         lines-with-known: |
           kept = 1
      -    same = hide-231
      -  list: '["hide-225", "kept"]'
      -  listed-both: a hide-value
      -  listed-long: x------------------------ a ------------------------ hide-value
      -  listed-masked-twice: old
      -  listed-removed: a hide-value
      -  removed: hide-220
      -  removed-address: 10.0.0.0/8
      -  removed-document: '{"verbs": ["get", "get-hide-221"], "cpu": "100m", "other": "100m",
      -    "in": ["10.0.0.0/8", "10.0.0.0/8hide-222"], "pin": 135790}'
      -  was-empty: ""
      +    same = hide-value
      +  list: '["kept", "hide-value"]'
      +  listed-added: b hide-value
      +  listed-both: b hide-value
      +  listed-long: x------------------------ b ------------------------ hide-value
      +  listed-masked-twice: prehide-valuepost
      +  secret.key: a key is no value
      +  short: a q7 b
      +  was-empty: hide-value
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-8>
      diff -N -U1000000 <tmp>/LIVE-5/v1.PodTemplate.shop.in-address <tmp>/MERGED-6/v1.PodTemplate.shop.in-address
      --- <tmp>/LIVE-5/v1.PodTemplate.shop.in-address
      +++ <tmp>/MERGED-6/v1.PodTemplate.shop.in-address
      @@ -1,37 +1,40 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-5>"
      -  generation: 1
      +  generation: 2
         name: in-address
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-9>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: hide_item
      -        value: old
      +        value: new
             - name: in-address
      -        value: old
      +        value: new
             - name: "8080"
      -        value: old
      +        value: new
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
      -    - image: b
      +    - env:
      +      - name: hide_item
      +        value: new
      +      image: b
             imagePullPolicy: Always
             name: b
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "address": "aW4tYWRkcmVzcw==",
                      "digits": "ODA4MA==",
                      "item": "aGlkZV9pdGVt",
                      "key": "c2VjcmV0LmtleQ==",
                      "rest": "cHJlKioqcG9zdA==",
                      "short": "IHE3IA==",
                      "value": "aGlkZS12YWx1ZQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:address": {},
                                      "f:digits": {},
                                      "f:item": {},
                                      "f:key": {},
                                      "f:rest": {},
                                      "f:short": {},
                                      "f:value": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "for-rows",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-10>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "becomes-known": "hide-219",
                      "beside-comment": "other: hide-228\n# hide-value\n",
                      "beside-guess": "{\"password\": \"hide-226\", \"other\": \"hide-227\"}",
                      "checksum": "4a1b2c3d",
                      "items": "[{\"name\": \"hide-224\", \"a\": 1}]",
                      "keys": "{\"hide-223\": 1, \"kept\": 1}",
                      "lines": "kept = 1\nhide-229 = 2\nsame = show-230\n",
                      "lines-with-known": "kept = 1\nsame = hide-231\n",
                      "list": "[\"hide-225\", \"kept\"]",
                      "listed-both": "a hide-value",
                      "listed-long": "x------------------------ a ------------------------ hide-value",
                      "listed-masked-twice": "old",
                      "listed-removed": "a hide-value",
                      "removed": "hide-220",
                      "removed-address": "10.0.0.0/8",
                      "removed-document": "{\"verbs\": [\"get\", \"get-hide-221\"], \"cpu\": \"100m\", \"other\": \"100m\", \"in\": [\"10.0.0.0/8\", \"10.0.0.0/8hide-222\"], \"pin\": 135790}",
                      "was-empty": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:becomes-known": {},
                                      "f:beside-comment": {},
                                      "f:beside-guess": {},
                                      "f:checksum": {},
                                      "f:items": {},
                                      "f:keys": {},
                                      "f:lines": {},
                                      "f:lines-with-known": {},
                                      "f:list": {},
                                      "f:listed-both": {},
                                      "f:listed-long": {},
                                      "f:listed-masked-twice": {},
                                      "f:listed-removed": {},
                                      "f:removed": {},
                                      "f:removed-address": {},
                                      "f:removed-document": {},
                                      "f:was-empty": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"8080\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"in-address\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              },
                                              "k:{\"name\":\"b\"}": {
                                                  ".": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "in-address",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-9>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "hide_item",
                                          "value": "old"
                                      },
                                      {
                                          "name": "in-address",
                                          "value": "old"
                                      },
                                      {
                                          "name": "8080",
                                          "value": "old"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              },
                              {
                                  "image": "b",
                                  "imagePullPolicy": "Always",
                                  "name": "b",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "drifts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-7>",
                      "uid": "<uid-11>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "hide_item",
                                          "value": "coded"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- drift: drift
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: &diff |
      W diff.go:723] Object (/v1, Kind=PodTemplate: drifts) keeps changing, diffing without lock
      Error from server (Conflict): Apply failed with 1 conflict: conflict with "colleague" using v1: .template.spec.containers[name="a"].env[name="hide_item"].value
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "address": "aW4tYWRkcmVzcw==",
                      "digits": "ODA4MA==",
                      "item": "aGlkZV9pdGVt",
                      "key": "c2VjcmV0LmtleQ==",
                      "rest": "cHJlKioqcG9zdA==",
                      "short": "IHE3IA==",
                      "value": "aGlkZS12YWx1ZQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:address": {},
                                      "f:digits": {},
                                      "f:item": {},
                                      "f:key": {},
                                      "f:rest": {},
                                      "f:short": {},
                                      "f:value": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "for-rows",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-10>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "becomes-known": "hide-219",
                      "beside-comment": "other: hide-228\n# hide-value\n",
                      "beside-guess": "{\"password\": \"hide-226\", \"other\": \"hide-227\"}",
                      "checksum": "4a1b2c3d",
                      "items": "[{\"name\": \"hide-224\", \"a\": 1}]",
                      "keys": "{\"hide-223\": 1, \"kept\": 1}",
                      "lines": "kept = 1\nhide-229 = 2\nsame = show-230\n",
                      "lines-with-known": "kept = 1\nsame = hide-231\n",
                      "list": "[\"hide-225\", \"kept\"]",
                      "listed-both": "a hide-value",
                      "listed-long": "x------------------------ a ------------------------ hide-value",
                      "listed-masked-twice": "old",
                      "listed-removed": "a hide-value",
                      "removed": "hide-220",
                      "removed-address": "10.0.0.0/8",
                      "removed-document": "{\"verbs\": [\"get\", \"get-hide-221\"], \"cpu\": \"100m\", \"other\": \"100m\", \"in\": [\"10.0.0.0/8\", \"10.0.0.0/8hide-222\"], \"pin\": 135790}",
                      "was-empty": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:becomes-known": {},
                                      "f:beside-comment": {},
                                      "f:beside-guess": {},
                                      "f:checksum": {},
                                      "f:items": {},
                                      "f:keys": {},
                                      "f:lines": {},
                                      "f:lines-with-known": {},
                                      "f:list": {},
                                      "f:listed-both": {},
                                      "f:listed-long": {},
                                      "f:listed-masked-twice": {},
                                      "f:listed-removed": {},
                                      "f:removed": {},
                                      "f:removed-address": {},
                                      "f:removed-document": {},
                                      "f:was-empty": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 1,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"8080\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"in-address\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              },
                                              "k:{\"name\":\"b\"}": {
                                                  ".": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "in-address",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-9>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "hide_item",
                                          "value": "old"
                                      },
                                      {
                                          "name": "in-address",
                                          "value": "old"
                                      },
                                      {
                                          "name": "8080",
                                          "value": "old"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              },
                              {
                                  "image": "b",
                                  "imagePullPolicy": "Always",
                                  "name": "b",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  "f:env": {
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          "f:value": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Update",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "drifts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-11>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "hide_item",
                                          "value": "a hide-value"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.ConfigMap.shop.changed <tmp>/MERGED-8/v1.ConfigMap.shop.changed
      --- <tmp>/LIVE-7/v1.ConfigMap.shop.changed
      +++ <tmp>/MERGED-8/v1.ConfigMap.shop.changed
      @@ -1,59 +1,55 @@
       apiVersion: v1
       data:
      -  becomes-known: hide-219
      +  becomes-known: hide-value
         beside-comment: |
      -    other: hide-228
      +    other: show-239
           # hide-value
      -  beside-guess: '{"password": "hide-226", "other": "hide-227"}'
      -  checksum: 4a1b2c3d
      -  items: '[{"name": "hide-224", "a": 1}]'
      -  keys: '{"hide-223": 1, "kept": 1}'
      +  beside-guess: '{"password": "hide-237", "other": "show-238"}'
      +  checksum: 5a1b2c3d
      +  items: '[{"name": "a-hide-value", "a": 1}]'
      +  keys: '{"a-hide-value": 1, "kept": 2}'
         lines: |
           kept = 1
      -    hide-229 = 2
      -    same = show-230
      +    same = show-240
         lines-with-known: |
           kept = 1
      -    same = hide-231
      -  list: '["hide-225", "kept"]'
      -  listed-both: a hide-value
      -  listed-long: x------------------------ a ------------------------ hide-value
      -  listed-masked-twice: old
      -  listed-removed: a hide-value
      -  removed: hide-220
      -  removed-address: 10.0.0.0/8
      -  removed-document: '{"verbs": ["get", "get-hide-221"], "cpu": "100m", "other": "100m",
      -    "in": ["10.0.0.0/8", "10.0.0.0/8hide-222"], "pin": 135790}'
      -  was-empty: ""
      +    same = hide-value
      +  list: '["kept", "hide-value"]'
      +  listed-added: b hide-value
      +  listed-both: b hide-value
      +  listed-long: x------------------------ b ------------------------ hide-value
      +  listed-masked-twice: prehide-valuepost
      +  secret.key: a key is no value
      +  short: a q7 b
      +  was-empty: hide-value
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:becomes-known: {}
               f:beside-comment: {}
               f:beside-guess: {}
               f:checksum: {}
               f:items: {}
               f:keys: {}
               f:lines: {}
               f:lines-with-known: {}
               f:list: {}
      +        f:listed-added: {}
               f:listed-both: {}
               f:listed-long: {}
               f:listed-masked-twice: {}
      -        f:listed-removed: {}
      -        f:removed: {}
      -        f:removed-address: {}
      -        f:removed-document: {}
      +        f:secret.key: {}
      +        f:short: {}
               f:was-empty: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-5>"
      +    time: "<time-step-13>"
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-8>
      diff -N -U1000000 <tmp>/LIVE-7/v1.PodTemplate.shop.drifts <tmp>/MERGED-8/v1.PodTemplate.shop.drifts
      --- <tmp>/LIVE-7/v1.PodTemplate.shop.drifts
      +++ <tmp>/MERGED-8/v1.PodTemplate.shop.drifts
      @@ -1,58 +1,46 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-5>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:template:
               f:spec:
                 f:containers:
                   k:{"name":"a"}:
                     .: {}
                     f:env:
                       k:{"name":"hide_item"}:
                         .: {}
                         f:name: {}
      +                  f:value: {}
                     f:image: {}
                     f:name: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-5>"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:template:
      -        f:spec:
      -          f:containers:
      -            k:{"name":"a"}:
      -              f:env:
      -                k:{"name":"hide_item"}:
      -                  f:value: {}
      -    manager: colleague
      -    operation: Update
      -    time: "<time-step-12>"
      +    time: "<time-step-13>"
         name: drifts
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-11>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: hide_item
      -        value: a hide-value
      +        value: coded
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
      diff -N -U1000000 <tmp>/LIVE-7/v1.PodTemplate.shop.in-address <tmp>/MERGED-8/v1.PodTemplate.shop.in-address
      --- <tmp>/LIVE-7/v1.PodTemplate.shop.in-address
      +++ <tmp>/MERGED-8/v1.PodTemplate.shop.in-address
      @@ -1,68 +1,76 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-5>"
      -  generation: 1
      +  generation: 2
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:template:
               f:spec:
                 f:containers:
                   k:{"name":"a"}:
                     .: {}
                     f:env:
                       k:{"name":"8080"}:
                         .: {}
                         f:name: {}
                         f:value: {}
                       k:{"name":"hide_item"}:
                         .: {}
                         f:name: {}
                         f:value: {}
                       k:{"name":"in-address"}:
                         .: {}
                         f:name: {}
                         f:value: {}
                     f:image: {}
                     f:name: {}
                   k:{"name":"b"}:
                     .: {}
      +              f:env:
      +                k:{"name":"hide_item"}:
      +                  .: {}
      +                  f:name: {}
      +                  f:value: {}
                     f:image: {}
                     f:name: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-5>"
      +    time: "<time-step-13>"
         name: in-address
         namespace: shop
         resourceVersion: "<resource-version-5>"
         uid: <uid-9>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: hide_item
      -        value: old
      +        value: new
             - name: in-address
      -        value: old
      +        value: new
             - name: "8080"
      -        value: old
      +        value: new
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
      -    - image: b
      +    - env:
      +      - name: hide_item
      +        value: new
      +      image: b
             imagePullPolicy: Always
             name: b
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
- deploy: conflict
  files:
    changed.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: for-rows}
      stringData: {value: hide-value, item: hide_item, address: in-address, key: secret.key, rest: pre***post, short: ' q7 ', digits: '8080'}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed}
      data:
        listed-both: b hide-value
        listed-added: b hide-value
        listed-long: x------------------------ b ------------------------ hide-value
        listed-masked-twice: prehide-valuepost
        was-empty: hide-value
        becomes-known: hide-value
        checksum: 5a1b2c3d
        keys: '{"a-hide-value": 1, "kept": 2}'
        items: '[{"name": "a-hide-value", "a": 1}]'
        list: '["kept", "hide-value"]'
        beside-guess: '{"password": "hide-237", "other": "show-238"}'
        beside-comment: "other: show-239\n# hide-value\n"
        short: a q7 b
        lines: "kept = 1\nsame = show-240\n"
        lines-with-known: "kept = 1\nsame = hide-value\n"
        secret.key: a key is no value
      ---
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: in-address}
      template: {spec: {containers: [{name: a, image: a, env: [{name: '8080', value: new}]}, {name: b, image: b, env: [{name: hide_item, value: new}]}]}}
      ---
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: drifts}
      template: {spec: {containers: [{name: a, image: a, env: [{name: hide_item, value: coded}]}]}}
    colleague.yaml: |
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: in-address}
      template: {spec: {containers: [{name: a, env: [{name: hide_item, value: theirs}, {name: in-address, value: theirs}]}]}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: *diff
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "address": "aW4tYWRkcmVzcw==",
                      "digits": "ODA4MA==",
                      "item": "aGlkZV9pdGVt",
                      "key": "c2VjcmV0LmtleQ==",
                      "rest": "cHJlKioqcG9zdA==",
                      "short": "IHE3IA==",
                      "value": "aGlkZS12YWx1ZQ=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:stringData": {
                                      "f:address": {},
                                      "f:digits": {},
                                      "f:item": {},
                                      "f:key": {},
                                      "f:rest": {},
                                      "f:short": {},
                                      "f:value": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "for-rows",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-10>"
                  },
                  "type": "Opaque"
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "becomes-known": "hide-219",
                      "beside-comment": "other: hide-228\n# hide-value\n",
                      "beside-guess": "{\"password\": \"hide-226\", \"other\": \"hide-227\"}",
                      "checksum": "4a1b2c3d",
                      "items": "[{\"name\": \"hide-224\", \"a\": 1}]",
                      "keys": "{\"hide-223\": 1, \"kept\": 1}",
                      "lines": "kept = 1\nhide-229 = 2\nsame = show-230\n",
                      "lines-with-known": "kept = 1\nsame = hide-231\n",
                      "list": "[\"hide-225\", \"kept\"]",
                      "listed-both": "a hide-value",
                      "listed-long": "x------------------------ a ------------------------ hide-value",
                      "listed-masked-twice": "old",
                      "listed-removed": "a hide-value",
                      "removed": "hide-220",
                      "removed-address": "10.0.0.0/8",
                      "removed-document": "{\"verbs\": [\"get\", \"get-hide-221\"], \"cpu\": \"100m\", \"other\": \"100m\", \"in\": [\"10.0.0.0/8\", \"10.0.0.0/8hide-222\"], \"pin\": 135790}",
                      "was-empty": ""
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:becomes-known": {},
                                      "f:beside-comment": {},
                                      "f:beside-guess": {},
                                      "f:checksum": {},
                                      "f:items": {},
                                      "f:keys": {},
                                      "f:lines": {},
                                      "f:lines-with-known": {},
                                      "f:list": {},
                                      "f:listed-both": {},
                                      "f:listed-long": {},
                                      "f:listed-masked-twice": {},
                                      "f:listed-removed": {},
                                      "f:removed": {},
                                      "f:removed-address": {},
                                      "f:removed-document": {},
                                      "f:was-empty": {}
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          }
                      ],
                      "name": "changed",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-8>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"8080\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      },
                                                      "k:{\"name\":\"in-address\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              },
                                              "k:{\"name\":\"b\"}": {
                                                  ".": {},
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      },
                                                      "k:{\"name\":\"in-address\"}": {
                                                          ".": {},
                                                          "f:name": {},
                                                          "f:value": {}
                                                      }
                                                  },
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Apply",
                              "time": "<time-step-15>"
                          }
                      ],
                      "name": "in-address",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-9>",
                      "uid": "<uid-9>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "hide_item",
                                          "value": "theirs"
                                      },
                                      {
                                          "name": "in-address",
                                          "value": "theirs"
                                      },
                                      {
                                          "name": "8080",
                                          "value": "old"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              },
                              {
                                  "image": "b",
                                  "imagePullPolicy": "Always",
                                  "name": "b",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "PodTemplate",
                  "metadata": {
                      "creationTimestamp": "<time-step-5>",
                      "generation": 2,
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  ".": {},
                                                  "f:env": {
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          ".": {},
                                                          "f:name": {}
                                                      }
                                                  },
                                                  "f:image": {},
                                                  "f:name": {}
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-5>"
                          },
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:template": {
                                      "f:spec": {
                                          "f:containers": {
                                              "k:{\"name\":\"a\"}": {
                                                  "f:env": {
                                                      "k:{\"name\":\"hide_item\"}": {
                                                          "f:value": {}
                                                      }
                                                  }
                                              }
                                          }
                                      }
                                  }
                              },
                              "manager": "colleague",
                              "operation": "Update",
                              "time": "<time-step-12>"
                          }
                      ],
                      "name": "drifts",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-8>",
                      "uid": "<uid-11>"
                  },
                  "template": {
                      "metadata": {},
                      "spec": {
                          "containers": [
                              {
                                  "env": [
                                      {
                                          "name": "hide_item",
                                          "value": "a hide-value"
                                      }
                                  ],
                                  "image": "a",
                                  "imagePullPolicy": "Always",
                                  "name": "a",
                                  "resources": {},
                                  "terminationMessagePath": "/dev/termination-log",
                                  "terminationMessagePolicy": "File"
                              }
                          ],
                          "dnsPolicy": "ClusterFirst",
                          "restartPolicy": "Always",
                          "schedulerName": "default-scheduler",
                          "securityContext": {},
                          "terminationGracePeriodSeconds": 30
                      }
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-5>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl diff --server-side --namespace=shop --force-conflicts --show-managed-fields -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.changed <tmp>/MERGED-10/v1.ConfigMap.shop.changed
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.changed
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.changed
      @@ -1,59 +1,55 @@
       apiVersion: v1
       data:
      -  becomes-known: hide-219
      +  becomes-known: hide-value
         beside-comment: |
      -    other: hide-228
      +    other: show-239
           # hide-value
      -  beside-guess: '{"password": "hide-226", "other": "hide-227"}'
      -  checksum: 4a1b2c3d
      -  items: '[{"name": "hide-224", "a": 1}]'
      -  keys: '{"hide-223": 1, "kept": 1}'
      +  beside-guess: '{"password": "hide-237", "other": "show-238"}'
      +  checksum: 5a1b2c3d
      +  items: '[{"name": "a-hide-value", "a": 1}]'
      +  keys: '{"a-hide-value": 1, "kept": 2}'
         lines: |
           kept = 1
      -    hide-229 = 2
      -    same = show-230
      +    same = show-240
         lines-with-known: |
           kept = 1
      -    same = hide-231
      -  list: '["hide-225", "kept"]'
      -  listed-both: a hide-value
      -  listed-long: x------------------------ a ------------------------ hide-value
      -  listed-masked-twice: old
      -  listed-removed: a hide-value
      -  removed: hide-220
      -  removed-address: 10.0.0.0/8
      -  removed-document: '{"verbs": ["get", "get-hide-221"], "cpu": "100m", "other": "100m",
      -    "in": ["10.0.0.0/8", "10.0.0.0/8hide-222"], "pin": 135790}'
      -  was-empty: ""
      +    same = hide-value
      +  list: '["kept", "hide-value"]'
      +  listed-added: b hide-value
      +  listed-both: b hide-value
      +  listed-long: x------------------------ b ------------------------ hide-value
      +  listed-masked-twice: prehide-valuepost
      +  secret.key: a key is no value
      +  short: a q7 b
      +  was-empty: hide-value
       kind: ConfigMap
       metadata:
         creationTimestamp: "<time-step-5>"
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:data:
               f:becomes-known: {}
               f:beside-comment: {}
               f:beside-guess: {}
               f:checksum: {}
               f:items: {}
               f:keys: {}
               f:lines: {}
               f:lines-with-known: {}
               f:list: {}
      +        f:listed-added: {}
               f:listed-both: {}
               f:listed-long: {}
               f:listed-masked-twice: {}
      -        f:listed-removed: {}
      -        f:removed: {}
      -        f:removed-address: {}
      -        f:removed-document: {}
      +        f:secret.key: {}
      +        f:short: {}
               f:was-empty: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-5>"
      +    time: "<time-step-17>"
         name: changed
         namespace: shop
         resourceVersion: "<resource-version-4>"
         uid: <uid-8>
      diff -N -U1000000 <tmp>/LIVE-9/v1.PodTemplate.shop.drifts <tmp>/MERGED-10/v1.PodTemplate.shop.drifts
      --- <tmp>/LIVE-9/v1.PodTemplate.shop.drifts
      +++ <tmp>/MERGED-10/v1.PodTemplate.shop.drifts
      @@ -1,58 +1,46 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-5>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:template:
               f:spec:
                 f:containers:
                   k:{"name":"a"}:
                     .: {}
                     f:env:
                       k:{"name":"hide_item"}:
                         .: {}
                         f:name: {}
      +                  f:value: {}
                     f:image: {}
                     f:name: {}
           manager: kubectl
           operation: Apply
      -    time: "<time-step-5>"
      -  - apiVersion: v1
      -    fieldsType: FieldsV1
      -    fieldsV1:
      -      f:template:
      -        f:spec:
      -          f:containers:
      -            k:{"name":"a"}:
      -              f:env:
      -                k:{"name":"hide_item"}:
      -                  f:value: {}
      -    manager: colleague
      -    operation: Update
      -    time: "<time-step-12>"
      +    time: "<time-step-17>"
         name: drifts
         namespace: shop
         resourceVersion: "<resource-version-8>"
         uid: <uid-11>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: hide_item
      -        value: a hide-value
      +        value: coded
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
      diff -N -U1000000 <tmp>/LIVE-9/v1.PodTemplate.shop.in-address <tmp>/MERGED-10/v1.PodTemplate.shop.in-address
      --- <tmp>/LIVE-9/v1.PodTemplate.shop.in-address
      +++ <tmp>/MERGED-10/v1.PodTemplate.shop.in-address
      @@ -1,87 +1,89 @@
       apiVersion: v1
       kind: PodTemplate
       metadata:
         creationTimestamp: "<time-step-5>"
      -  generation: 2
      +  generation: 3
         managedFields:
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:template:
               f:spec:
                 f:containers:
                   k:{"name":"a"}:
                     .: {}
                     f:env:
      -                k:{"name":"8080"}:
      -                  .: {}
      -                  f:name: {}
      -                  f:value: {}
                       k:{"name":"hide_item"}:
                         .: {}
                         f:name: {}
      +                  f:value: {}
                       k:{"name":"in-address"}:
                         .: {}
                         f:name: {}
      -              f:image: {}
      -              f:name: {}
      -            k:{"name":"b"}:
      -              .: {}
      -              f:image: {}
      +                  f:value: {}
                     f:name: {}
      -    manager: kubectl
      +    manager: colleague
           operation: Apply
      -    time: "<time-step-5>"
      +    time: "<time-step-15>"
         - apiVersion: v1
           fieldsType: FieldsV1
           fieldsV1:
             f:template:
               f:spec:
                 f:containers:
                   k:{"name":"a"}:
                     .: {}
                     f:env:
      -                k:{"name":"hide_item"}:
      +                k:{"name":"8080"}:
                         .: {}
                         f:name: {}
                         f:value: {}
      -                k:{"name":"in-address"}:
      +              f:image: {}
      +              f:name: {}
      +            k:{"name":"b"}:
      +              .: {}
      +              f:env:
      +                k:{"name":"hide_item"}:
                         .: {}
                         f:name: {}
                         f:value: {}
      +              f:image: {}
                     f:name: {}
      -    manager: colleague
      +    manager: kubectl
           operation: Apply
      -    time: "<time-step-15>"
      +    time: "<time-step-17>"
         name: in-address
         namespace: shop
         resourceVersion: "<resource-version-9>"
         uid: <uid-9>
       template:
         metadata: {}
         spec:
           containers:
           - env:
             - name: hide_item
               value: theirs
             - name: in-address
               value: theirs
             - name: "8080"
      -        value: old
      +        value: new
             image: a
             imagePullPolicy: Always
             name: a
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
      -    - image: b
      +    - env:
      +      - name: hide_item
      +        value: new
      +      image: b
             imagePullPolicy: Always
             name: b
             resources: {}
             terminationMessagePath: /dev/termination-log
             terminationMessagePolicy: File
           dnsPolicy: ClusterFirst
           restartPolicy: Always
           schedulerName: default-scheduler
           securityContext: {}
           terminationGracePeriodSeconds: 30
- diff: diff
  files:
    printed.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: printed}
      stringData:
        folded: hide-first hide-00 hide-01 hide-02 hide-03 hide-04 hide-05 hide-06 hide-07 hide-08 hide-09 hide-10 hide-11 hide-12 hide-13 hide-14 hide-15 hide-16 hide-17 hide-18 hide-19 hide-20 hide-21 hide-last
        longer-ends: also-hide-first hide-last-too
        four: hide-start four
        three: hide-begin end
        lines: "hide-line one\nhide-line two"
        unused: not-folded because-absent
        twice: hide-twice-hide-twice
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: printed}
      data:
        with-prefix: 'hide-twice-hide-twice password=hide-first hide-00 hide-01 hide-02 hide-03 hide-04 hide-05 hide-06 hide-07 hide-08 hide-09 hide-10 hide-11 hide-12 hide-13 hide-14 hide-15 hide-16 hide-17 hide-18 hide-19 hide-20 hide-21 hide-last: show-242'
        longest-ends: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx x=also-hide-first hide-last-too, show-243
        short-end: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-- hide-start four show-244
        too-short-end: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx hide-begin end show-245
        ends-in-column-80: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx not-folded
        fourth: show-246
        overlaps: hide-twice-hide-twice-hide-twice
      ---
      # A secret that is too long for the masker's index.
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: long}, stringData: {long: &long hide-xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: long}, data: {copy: *long}}
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -u -N <tmp>/LIVE-11/v1.ConfigMap.shop.long <tmp>/MERGED-12/v1.ConfigMap.shop.long
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.long
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.long
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  copy: hide-xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: long
      +  namespace: shop
      +  uid: <uid-12>
      diff -u -N <tmp>/LIVE-11/v1.ConfigMap.shop.printed <tmp>/MERGED-12/v1.ConfigMap.shop.printed
      --- <tmp>/LIVE-11/v1.ConfigMap.shop.printed
      +++ <tmp>/MERGED-12/v1.ConfigMap.shop.printed
      @@ -0,0 +1,21 @@
      +apiVersion: v1
      +data:
      +  ends-in-column-80: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx not-folded
      +  fourth: show-246
      +  longest-ends: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx x=also-hide-first
      +    hide-last-too, show-243
      +  overlaps: hide-twice-hide-twice-hide-twice
      +  short-end: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-- hide-start
      +    four show-244
      +  too-short-end: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx hide-begin
      +    end show-245
      +  with-prefix: 'hide-twice-hide-twice password=hide-first hide-00 hide-01 hide-02
      +    hide-03 hide-04 hide-05 hide-06 hide-07 hide-08 hide-09 hide-10 hide-11 hide-12
      +    hide-13 hide-14 hide-15 hide-16 hide-17 hide-18 hide-19 hide-20 hide-21 hide-last:
      +    show-242'
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: printed
      +  namespace: shop
      +  uid: <uid-13>
      diff -u -N <tmp>/LIVE-11/v1.Secret.shop.long <tmp>/MERGED-12/v1.Secret.shop.long
      --- <tmp>/LIVE-11/v1.Secret.shop.long
      +++ <tmp>/MERGED-12/v1.Secret.shop.long
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  long: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: long
      +  namespace: shop
      +  uid: <uid-14>
      +type: Opaque
      diff -u -N <tmp>/LIVE-11/v1.Secret.shop.printed <tmp>/MERGED-12/v1.Secret.shop.printed
      --- <tmp>/LIVE-11/v1.Secret.shop.printed
      +++ <tmp>/MERGED-12/v1.Secret.shop.printed
      @@ -1 +1,16 @@
      -null
      +apiVersion: v1
      +data:
      +  folded: '***'
      +  four: '***'
      +  lines: '***'
      +  longer-ends: '***'
      +  three: '***'
      +  twice: '***'
      +  unused: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-19>"
      +  name: printed
      +  namespace: shop
      +  uid: <uid-15>
      +type: Opaque
