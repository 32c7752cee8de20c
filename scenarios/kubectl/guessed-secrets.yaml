description: >-
  What --values takes for a secret by its name or its form, how it finds copies of known secrets, and how rows and the
  diff are masked. No word that starts with `hide-` may be in a row or the diff, and each `show-` must be.
example: kubernetes-basic
repository: octo-org/shop
values: true
showValues: ['data.listed-*', 'template.spec.containers[*].env[*].value']
stacks:
  - {path: guessed.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: changed.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: plain.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: printed.yaml, tool: kubectl, options: {namespace: shop}}
steps:
  - write: guessed.yaml
    text: |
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

  # The stack has a secret, so a string that is removed may have become one.
  - write: changed.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: for-rows}
      stringData: {value: hide-value, item: hide_item, address: in-address, key: secret.key, rest: pre***post, short: ' q7 ', digits: '8080'}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: changed}
      data:
        listed-both: a hide-value
        listed-removed: a hide-value
        listed-long: x------------------------ a ------------------------ hide-value
        listed-masked-twice: old
        was-empty: ""
        becomes-known: hide-219
        checksum: 4a1b2c3d
        removed: hide-220
        removed-address: 10.0.0.0/8
        removed-document: '{"verbs": ["get", "get-hide-221"], "cpu": "100m", "other": "100m", "in": ["10.0.0.0/8", "10.0.0.0/8hide-222"], "pin": 135790}'
        keys: '{"hide-223": 1, "kept": 1}'
        items: '[{"name": "hide-224", "a": 1}]'
        list: '["hide-225", "kept"]'
        beside-guess: '{"password": "hide-226", "other": "hide-227"}'
        beside-comment: "other: hide-228\n# hide-value\n"
        lines: "kept = 1\nhide-229 = 2\nsame = show-230\n"
        lines-with-known: "kept = 1\nsame = hide-231\n"
      ---
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: in-address}
      template: {spec: {containers: [{name: a, image: a, env: [{name: hide_item, value: old}, {name: in-address, value: old}, {name: '8080', value: old}]}, {name: b, image: b}]}}
      ---
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: drifts}
      template: {spec: {containers: [{name: a, image: a, env: [{name: hide_item, value: coded}]}]}}
  # This stack has no secret, so only a new reference to one hides an old string.
  - write: plain.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: no-reference}
      data: {removed: show-232, refers-already: 'show-233 $(A)'}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: gets-reference}
      data: {removed: hide-234, url: hide-235, document: '{"a": ["hide-236"]}'}
  - {write: printed.yaml, text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: printed}}'}
  - {deploy: arranged, stack: changed.yaml}
  - {deploy: arranged, stack: plain.yaml}
  - write: changed.yaml
    text: |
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
  - write: plain.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: no-reference}
      data: {refers-already: 'show-241 $(A)'}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: gets-reference}
      data: {url: $(URL), document: '{"a": [{"secretRef": "a"}]}'}
  - {preview: recorded, name: guessed, stack: guessed.yaml}
  - {preview: recorded, name: plain, stack: plain.yaml}
  - {preview: recorded, name: changed, stack: changed.yaml}
  # A colleague now owns the item that is named like a secret.
  - outside: [kubectl, patch, podtemplate, drifts, --namespace=shop, --field-manager=colleague, --type=json, --patch, '[{"op": "replace", "path": "/template/spec/containers/0/env/0/value", "value": "a hide-value"}]']
  - {drift: recorded, stack: changed.yaml}
  - write: colleague.yaml
    text: |
      apiVersion: v1
      kind: PodTemplate
      metadata: {name: in-address}
      template: {spec: {containers: [{name: a, env: [{name: hide_item, value: theirs}, {name: in-address, value: theirs}]}]}}
  - outside: [kubectl, apply, --server-side, --force-conflicts, --field-manager=colleague, --namespace=shop, -f, colleague.yaml]
  # Notes name the items that stay because the colleague owns them.
  - {edit: changed.yaml, old: '{name: hide_item, value: new}, {name: in-address, value: new}, ', new: ''}
  - {deploy: recorded, name: conflict, stack: changed.yaml}

  # The diff folds a string at the first space after column 80.
  - write: printed.yaml
    text: |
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
  - {diff: recorded, stack: printed.yaml}
