format: 2
scenario: sops-decrypted
description: Files that the real sops encrypted, for a throwaway key, are decrypted as manifests and as each input of a kustomization. Objects that an operator decrypts stay as they are.
repository: octo-org/shop
cluster: local
versions: {kubectl: v1.37.1, server: v1.37.2}
digest: sha256:a22182eba415c31d5a5384aa5d1712e90ed36701b67ff131f3917819319ce3d7
scenario_digest: sha256:5e904d3709b1467ba38afff9382b356a
steps:
- preview: preview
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
    base/kustomization.yaml: |
      resources: [secret.yaml]
    base/secret.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
          name: of-base
      stringData:
          password: ENC[AES256_GCM,data:r2F3ARpjbPE1aV1JZK9LFFJt,iv:+f6KubD/wV1j7gYYK58B0K7mnWvPb7uJ3As07WfMldQ=,tag:dy2EGwtEATPMBEK6btmQIg==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBlSE1LcDlWVWVGNEd3bUhN
                  QTY1TlMwLzgyeVdMdGQySFF5UkZZVUp2eWgwCkZIZ3MvWHRzRm5PdElIbU04WjdF
                  M29DTVAzWU5abmpoOHU5c3N0YUdLOWsKLS0tIGIrQUEyaGRENGlGS0hxNVlDSEl1
                  cVI5REVOcTcyK2E3RUt6eEZnbVR6LzAKackPGgZt375bcS8QswYUK0/YzFNZIaal
                  JUfUj9FvO+IoS81UzeQbvJnl88zE4XoyMsyP9dg25PNjmLHdkrrmzw==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          encrypted_regex: ^stringData$
          lastmodified: "2026-12-26T15:55:38Z"
          mac: ENC[AES256_GCM,data:nzcmNWLYwTbFwhjppR/83W5JoMRtfz7lONrXA5Gp7Kk5/WOOu6G33WMe3QwgTeN1u5fX/BSfhJW3tE6rQ7S/Wipk8GuSp96L489EQX/KUtu9AYSBct32DSyUgsziabXd4i94eEMNjptSF/VipIPd1u7d1nH1IhZTZyW2Fdl4Lfs=,iv:S3EB7p81DrG5sxGnV40a23TjDCWdpacLmU5JMxLVIlM=,tag:alhklghIDbQ190BJQ0hXeQ==,type:str]
          version: 3.13.1
    custom/gear.yaml: |
      apiVersion: example.com/v1
      kind: Gear
      metadata:
          name: one
      spec:
          word: ENC[AES256_GCM,data:CcwkrzSkcJFTesuzn+sRv8Fc,iv:W4CMeL66tMXWFvRnyH0M++i6lX41i0NSXjTXg1YNI1k=,tag:TH8AmheBpZG54KNSPeVCkg==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBzS0xlMzQvSWpuWE9scmxm
                  TEw2ZnYwQ0k5OHY4NEFyRGxFNTMxMVQzWEJjCkIxeHVSMHJSaVMvN3BJOHF2T1hY
                  TkdwUkg5Ull3WG1OTkpjQlpMakFINmsKLS0tIHRTZWJiU2RYVnN3Q3ZOcVFWVFlS
                  cXJ0dndkZGRIOGxqZ3dJZFI0ZjBRbDAKLkxt9fjcZU/R+sm0+FEe1Sblry55Xj+G
                  0JKM7efHJC26ebj4ouL2n/I/xp6piia8reC8F7mXgyOuPrEwW+Oacw==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          encrypted_regex: ^spec$
          lastmodified: "2026-12-26T15:55:38Z"
          mac: ENC[AES256_GCM,data:ubIgcNVw6MG79qYLH0Vuhf4Zfztf84Ni3aXqi2O1D8xm8HDQgYDNTixJ1gn+/lukxH0fDZueucezH68B/7OiM2mdz3aQLlXRsZya4a7CxuvkgKSaTTYdo8dCG00GTjCj7eY2nG2YyEniNl6g2sUpDBEKDD9f6XYNwe6iLnyMxOk=,iv:22sbpKFWH3CDBIo2aRj57gvlWWhzXwxvU4cKyui3nRM=,tag:fsdJfTTXkXLMh5CyuH+Kvg==,type:str]
          version: 3.13.1
    custom/mixed.yaml: |
      apiVersion: example.com/v1
      kind: SopsSecret
      metadata:
          name: one
      spec:
          word: ENC[AES256_GCM,data:RCUMrkBdOcuocRr4m+5xh0UCv/zPvA==,iv:WcptC19VWqmAnl5/LI0qHH3sDxYcAOZodpcBzham59U=,tag:iJSUJv6h3dnZ3fzioOsZJw==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjQUx6MTZxNjNPUVFHU1Rz
                  ZTlPWlhYTzZTZWxwRUtFdGJ3TklsZjBaUUFJCi9KVDlrQ1Q0ak5TblhaWkJoUVZG
                  VDhHKzlnWTZnTDdWVWhDRzM4NVJIM0kKLS0tIDdhTUhDZXBkWmJ0c0tGbVduUjND
                  MVVwSTJ4NmhYN1FIM2owYzNwc3BoTGcKDwsauatEem+OIvbCMRokuAX65DmWm1MX
                  Vdaqr1JX63WdNI8nKUimi2zT6lDgZN9Bv/wXLLCzB6C7kJ3PD4smcA==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          encrypted_regex: ^(spec|stringData)$
          lastmodified: "2026-12-26T15:55:38Z"
          mac: ENC[AES256_GCM,data:G8w4/hjaic+TAP+D/oitVzIf3yyN9Oa6Qz4MrV/NV0NPA4nPWp9q7YhG7zYp3jyx++DBs64lrmaSpVKnTeh1o2XIjCzYOy8uRL9TanXnJLd5l7vo6OJsjRjHzRxnT7uRs6ToO4gN4rGZ8JfeQn1KcTxJQkbtLVJoESFMCgBJSEM=,iv:+Y/bQXxZM8OOSnnVOOeZJh8iEppIWTapMCSDcMQiFjg=,tag:K3KYjRNFo+F+kn7mwMGsNA==,type:str]
          version: 3.13.1
      ---
      apiVersion: v1
      kind: Secret
      metadata:
          name: beside
      stringData:
          password: ENC[AES256_GCM,data:LJFFWT+MNlDbk4R1dTAnAuHSuBU=,iv:TyfV327vem0Se99TDkQL7MvQRQQNP4RpMAC/eAuf/CA=,tag:iQudzIf9CphCwH2tmnaH7Q==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjQUx6MTZxNjNPUVFHU1Rz
                  ZTlPWlhYTzZTZWxwRUtFdGJ3TklsZjBaUUFJCi9KVDlrQ1Q0ak5TblhaWkJoUVZG
                  VDhHKzlnWTZnTDdWVWhDRzM4NVJIM0kKLS0tIDdhTUhDZXBkWmJ0c0tGbVduUjND
                  MVVwSTJ4NmhYN1FIM2owYzNwc3BoTGcKDwsauatEem+OIvbCMRokuAX65DmWm1MX
                  Vdaqr1JX63WdNI8nKUimi2zT6lDgZN9Bv/wXLLCzB6C7kJ3PD4smcA==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          encrypted_regex: ^(spec|stringData)$
          lastmodified: "2026-12-26T15:55:38Z"
          mac: ENC[AES256_GCM,data:G8w4/hjaic+TAP+D/oitVzIf3yyN9Oa6Qz4MrV/NV0NPA4nPWp9q7YhG7zYp3jyx++DBs64lrmaSpVKnTeh1o2XIjCzYOy8uRL9TanXnJLd5l7vo6OJsjRjHzRxnT7uRs6ToO4gN4rGZ8JfeQn1KcTxJQkbtLVJoESFMCgBJSEM=,iv:+Y/bQXxZM8OOSnnVOOeZJh8iEppIWTapMCSDcMQiFjg=,tag:K3KYjRNFo+F+kn7mwMGsNA==,type:str]
          version: 3.13.1
    kinds.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {word: {type: string}}}}}}}]}}
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: sopssecrets.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: SopsSecret, plural: sopssecrets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
    overlay/db.env: |
      PASSWORD=ENC[AES256_GCM,data:vLw/LrFxvEgPCGXaTJJKgq8=,iv:SDqVxfVmLvSePKN/HemJWu02kCErOc1e7uHerfreqBw=,tag:+typys1s2IbaTSuTotIKuA==,type:str]
      TAG=ENC[AES256_GCM,data:1yDqstIj,iv:7Zs8sPIAVLtaoX/QcvxLHgkjp0Rrt4YiBkTdN6CsqCU=,tag:yoNXZQXIKq7ZDMVk/RZ8rQ==,type:str]
      sops_age__list_0__map_enc=-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBwSVc1VmhBOFBRam54ZXlU\nZENYSVgzOWNaODdKczUxc2RwenQrSkVJNVRJClBMbEVDdi9HTXdvb1k2ZytMaTVD\nTjlZR3J2amVoYmhJYjhESEd2aWwvamcKLS0tIGpaVUplWkVvL25PcEVCSTlJaWV3\nSXZ5TnBDY2hzRWZoZUxUSVJOUk9iZDQK+TjS5YqsEo8QC4IzV5XJGrNGEmfcC0cT\n0B+VnSAWl0AjBbSNbReOFH/nZSjk5GcY9NfB/zZB6O2vUvjw1KlQmg==\n-----END AGE ENCRYPTED FILE-----\n
      sops_age__list_0__map_recipient=age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
      sops_lastmodified=2026-12-26T15:55:38Z
      sops_mac=ENC[AES256_GCM,data:sZbyQ/6MSNHzSc2brK4Z8VyJLkavmqHzb5VR+7otktoxLQB4szLlP0qzmfq/cq24MRtbMZ479vjXzU5s3YkIrKU73N2fuCe6VBI401ZDRkfM/aVPOB6B51raX/Vt/Xz+kgDapNWhn1Gm1mjlPMXFRamkscOkV2QjHJfZJ1+gCWA=,iv:y7fyjMJc0f66xUWHUqXf4DFoVLarItE44TZ6BVRzIT0=,tag:U2haiZMAPaGhvs0ZkZJwBQ==,type:str]
      sops_unencrypted_suffix=_unencrypted
      sops_version=3.13.1
    overlay/kustomization.yaml: |
      resources: [../base]
      patches: [{path: patch.yaml}]
      secretGenerator: [{name: generated, envs: [db.env], files: [key=tls.key]}]
    overlay/patch.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
          name: of-base
      stringData:
          password: ENC[AES256_GCM,data:oiG2Ba5TeAYkVGO0L52hL4I0gQ==,iv:FXm5GgITHffGsXZPx8gU/vdG9qzF3m4GdkZYKnswbr4=,tag:Gq2ZKdtVmkhoBDzaDAd5jQ==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBhMCt4cjhScWdDdlo4QWsz
                  ZkU3a2RTTWI0OENYNzczSmpHZjVqWVBPUlFVCmpLSmlIc29KdFBGcW5yR2tyU01l
                  bkRHdXUrbnlSbXJmQ2xicEFOaDlrc2sKLS0tIEJHSk14VVppOG5DSithemZjWG1S
                  UUk0dC9KZHZQdDB6VUVQckJUT0dVQ3MKq5vYCaJM9FlxygXzDsXr1Hk5ffWuW1sP
                  oXiaVOG1kNqpRGGx7Lt1tkyoHx2hiNMsLo6MDyhecklboADo4iQNYQ==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          encrypted_regex: ^stringData$
          lastmodified: "2026-12-26T15:55:38Z"
          mac: ENC[AES256_GCM,data:z6vV2yo2usIU+6SKRyKwVnyK+2qxuhZArFNy/cG5bHGmg0Ja7jNVCJsTACPX8Wcd0IkociZqYfFQP9zxNDDtooU1iXUSD5Sn7+c/Q5ltRjfQ1oYV/1QES2TF2ovvYWFnZ7tlp0xfcN/3Lci04TPdNRVRKdEEuHjAA17PNbrQz4k=,iv:m/6W5ZVhSAphEfaRTbJltEJZn7fsjIFC9K6Ec/19tJI=,tag:5Wx6QszmdlBJ5XwY6TyC6Q==,type:str]
          version: 3.13.1
    overlay/tls.key: |
      {
        "data": "ENC[AES256_GCM,data:n/vn2TqhHAzusKGr8h65a5tO0Q==,iv:or+ICBRH3XoTYkp+ZaU5+y4aIrCPuQEYK0kbZNENLUc=,tag:e41TWRJAq+FTcEGKorGoNg==,type:str]",
        "sops": {
          "age": [
            {
              "enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAyMjJDSFBpMHpqQzJ4dGlE\ndjlNQlkyTm9Ha2oxNENRd3dBaDMrSzdqOW5rCkhHR1NsZTkwT0VKaFRtQm9EbDRV\naGx5Q2J4Y2NxRzJpVXprZDJVd2dxSUUKLS0tIDQrY3ZtZVR1NExlOHdmQnRPRXJm\na2NzU1VtbG12NWVmZEpXQUhjSVZaRVEK/g+Xc1w/AoC1eF4qpDIDBKHUt30qqGKJ\nGoa6M5dX9uuJv7BPcRgAjwyImQ7rqtnSZFGX6k7Pyuk3ipFHpJZRBA==\n-----END AGE ENCRYPTED FILE-----\n",
              "recipient": "age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0"
            }
          ],
          "lastmodified": "2026-12-26T15:55:38Z",
          "mac": "ENC[AES256_GCM,data:4qPzn2Uj36B/4e1nfxWaHj4gVHs3d2NWuuF3UnQ3jViT3tiNKD77I/84tq3NpaC2AqKH3iABpyuLT1987nP/+QdOiROPacd0bReCsnhkkCuN+gez/4U6alcI8jxDf98na5yFdnLwyAx0AKRuBx7Jbmn4Q9eslXpInc/vR9Xv8eU=,iv:Ou8vIbrMhbqoekG9q+k2c+AkG8EeUyxigdSxr7xQ+3g=,tag:7EclOukPyBniItb4izOijA==,type:str]",
          "version": "3.13.1"
        }
      }
    pruning.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
    sluiceway.yaml: |
      stacks:
      - path: whole.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: overlay
        tool: kubectl
        options:
          namespace: shop
        set:
          TAG:
            env: TAG
      - path: custom
        tool: kubectl
        options:
          namespace: shop
      - path: tampered.yaml
        tool: kubectl
        options:
          namespace: shop
      - path: pruning.yaml
        tool: kubectl
        options:
          namespace: shop
          prune: true
    tampered.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
          name: forged
      stringData:
          password: ENC[AES256_GCM,data:Nnrd4FLvvX5I8tlWyOHEUOqkN8fuiA==,iv:kSyzIAAbuoYUEhBIeOd06tObeLi5Eo9Xkt5HlmzYxNw=,tag:zrE7PEBXp+gJYxG8O/5pzg==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA4SW85NkhTN1h0QTNJMHBw
                  QTUvVGFEeklFQnFGUmI2YjVlSzEvSFVQY1RZCnMxdUllKytCKzcrVjZ5U2RRVlAr
                  cmpZbHcrVDdVN2dzUnVUdG8zRFQ5bVUKLS0tIFNRRmpadlBPTnUxVWczdW9zakdR
                  OHRPdkpCUGpUNzd0SjhMUVNFMWwvVEEKj3+53VMBQYUWi+CJPoBlwtrrdQqLctOV
                  ocM+R8nm2Hlz/bxqUgQEAUlrK2OlvFMlYnPWd6K2ZjdOM0c9Cy4XOw==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          encrypted_regex: ^stringData$
          lastmodified: "2026-12-26T15:55:39Z"
          mac: ENC[AES256_GCM,data:l/TJUcGcCqvWWPpO/xl3YVVv0xCfvjg6wWqo005tv1EVpNxgTLJDhWXnXrkuPRdfAMGPy9juNPlPvyb6iTTvcet5G84SZN9uhYJys/pFo1MsKN13ZFQhKJprtC76ezumrAW6qPLupvAmaAnTeP2WXHC1UTZn4RruC/SSJczQhHw=,iv:vASe5AqLCPcb5LT8ne8MZS4fry878wpGhXGk4C1IiAY=,tag:wydiByYbu1LZZcjb4O451w==,type:str]
          version: 3.13.1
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
    whole.yaml: |
      apiVersion: ENC[AES256_GCM,data:VIc=,iv:3IYYRFzFQCqQ6esnMY/uPEa0Que+M/Ax40jY0pWb77w=,tag:FNojneXzvy1WjiWcEQuRuw==,type:str]
      kind: ENC[AES256_GCM,data:8PNO+eIC,iv:NhuTl88WYs/oxUcHajLKWwjka7BPvFu3dNT73+EZI2o=,tag:k3bKFlOG75n3YGHv33lWgA==,type:str]
      metadata:
          name: ENC[AES256_GCM,data:Q8vPG/Uhsed5ig==,iv:cMpLasESw228m1oHRzI34CwSQ3V9kGFC6Gim+gcx3zw=,tag:yIkiSA15hLzAcmlrmTUXsw==,type:str]
      stringData:
          password: ENC[AES256_GCM,data:tSD1Emit+8/xJglrkEfpBQ9j3g==,iv:7TZmqt0fUT3wS5cTsYLZYG/duhR22Fv4kM8mNIbFu0o=,tag:96YxSdNaHWcUIgGQdUGXiw==,type:str]
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA4b1VzOU1OOW4zNTdLem8v
                  R3hWVWN2RjVMZnJjUklWVFdZZVJXcWJWUXhrCjFyY2wyaXUyVDRuWE5rVDhSb05O
                  dlFRN0I1Q0Nkdnpramc0elF5OE1xKzQKLS0tIE4yenRXSERaWnFkcjlRMWEreTN0
                  YmhVeEtWVmQxdytKYzRRaFVBK1EyZmsKMJKS5pzwEYe0hlNDGJcZn/+HnBSc1VEj
                  alQRNNi1RnLoGrTwUpHLo0fP4CNMByX6cs1aR4IWSVMuOm5og2HXaA==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
          lastmodified: "2026-12-26T15:55:38Z"
          mac: ENC[AES256_GCM,data:/JUPQbRQIdsudnGMKvRo/D4rdiEcmgJwUM5ZtLLQfDwgbhILqlacUbEkiQgOvX4xKVMalwuh6LUx6pn+BVnr4Lgg6I14PxlLRXWlWDctLoSHzEGGPNNYH7OA592gBV68MJVWhq6Zc5PByE8/TqtVQAkvMsgSTipKENOoKa+t828=,iv:D1n5goZD6ZIlzKpFLSsYqMAR1oG+MxPbPIqxGMGGyEc=,tag:RpH7FF9GvBn5HYEqaQXjqw==,type:str]
          unencrypted_suffix: _unencrypted
          version: 3.13.1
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
  - run: sops decrypt --input-type=yaml --output-type=yaml ./custom/mixed.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: |
      apiVersion: example.com/v1
      kind: SopsSecret
      metadata:
          name: one
      spec:
          word: CANARY-secret-operator
      ---
      apiVersion: v1
      kind: Secret
      metadata:
          name: beside
      stringData:
          password: CANARY-secret-beside
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/custom
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 2
    stderr: |
      Error from server: failed to create typed patch object (shop/one; example.com/v1, Kind=Gear): .sops: field not declared in schema
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/custom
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
                      "resourceVersion": "<resource-version-1>",
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: sops decrypt --input-type=yaml --output-type=yaml ./custom/gear.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: |
      apiVersion: example.com/v1
      kind: Gear
      metadata:
          name: one
      spec:
          word: CANARY-secret-gear
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/custom
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.Gear.shop.one <tmp>/MERGED-2/example.com.v1.Gear.shop.one
      --- <tmp>/LIVE-1/example.com.v1.Gear.shop.one
      +++ <tmp>/MERGED-2/example.com.v1.Gear.shop.one
      @@ -0,0 +1,10 @@
      +apiVersion: example.com/v1
      +kind: Gear
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  generation: 1
      +  name: one
      +  namespace: shop
      +  uid: <uid-2>
      +spec:
      +  word: CANARY-secret-gear
      diff -N -U1000000 <tmp>/LIVE-1/example.com.v1.SopsSecret.shop.one <tmp>/MERGED-2/example.com.v1.SopsSecret.shop.one
      --- <tmp>/LIVE-1/example.com.v1.SopsSecret.shop.one
      +++ <tmp>/MERGED-2/example.com.v1.SopsSecret.shop.one
      @@ -0,0 +1,25 @@
      +apiVersion: example.com/v1
      +kind: SopsSecret
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  generation: 1
      +  name: one
      +  namespace: shop
      +  uid: <uid-3>
      +sops:
      +  age:
      +  - enc: |
      +      -----BEGIN AGE ENCRYPTED FILE-----
      +      YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjQUx6MTZxNjNPUVFHU1Rz
      +      ZTlPWlhYTzZTZWxwRUtFdGJ3TklsZjBaUUFJCi9KVDlrQ1Q0ak5TblhaWkJoUVZG
      +      VDhHKzlnWTZnTDdWVWhDRzM4NVJIM0kKLS0tIDdhTUhDZXBkWmJ0c0tGbVduUjND
      +      MVVwSTJ4NmhYN1FIM2owYzNwc3BoTGcKDwsauatEem+OIvbCMRokuAX65DmWm1MX
      +      Vdaqr1JX63WdNI8nKUimi2zT6lDgZN9Bv/wXLLCzB6C7kJ3PD4smcA==
      +      -----END AGE ENCRYPTED FILE-----
      +    recipient: age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
      +  encrypted_regex: ^(spec|stringData)$
      +  lastmodified: "2026-12-26T15:55:38Z"
      +  mac: ENC[AES256_GCM,data:G8w4/hjaic+TAP+D/oitVzIf3yyN9Oa6Qz4MrV/NV0NPA4nPWp9q7YhG7zYp3jyx++DBs64lrmaSpVKnTeh1o2XIjCzYOy8uRL9TanXnJLd5l7vo6OJsjRjHzRxnT7uRs6ToO4gN4rGZ8JfeQn1KcTxJQkbtLVJoESFMCgBJSEM=,iv:+Y/bQXxZM8OOSnnVOOeZJh8iEppIWTapMCSDcMQiFjg=,tag:K3KYjRNFo+F+kn7mwMGsNA==,type:str]
      +  version: 3.13.1
      +spec:
      +  word: ENC[AES256_GCM,data:RCUMrkBdOcuocRr4m+5xh0UCv/zPvA==,iv:WcptC19VWqmAnl5/LI0qHH3sDxYcAOZodpcBzham59U=,tag:iJSUJv6h3dnZ3fzioOsZJw==,type:str]
      diff -N -U1000000 <tmp>/LIVE-1/v1.Secret.shop.beside <tmp>/MERGED-2/v1.Secret.shop.beside
      --- <tmp>/LIVE-1/v1.Secret.shop.beside
      +++ <tmp>/MERGED-2/v1.Secret.shop.beside
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  password: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  name: beside
      +  namespace: shop
      +  uid: <uid-4>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/custom
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: sops decrypt --input-type=yaml --output-type=yaml ./base/secret.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt |
      apiVersion: v1
      kind: Secret
      metadata:
          name: of-base
      stringData:
          password: CANARY-secret-base
  - run: sops decrypt --input-type=yaml --output-type=yaml ./overlay/patch.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-2 |
      apiVersion: v1
      kind: Secret
      metadata:
          name: of-base
      stringData:
          password: CANARY-secret-patch
  - run: sops decrypt --input-type=dotenv --output-type=dotenv ./overlay/db.env
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-3 |
      PASSWORD=CANARY-secret-env
      TAG=${TAG}
  - run: sops decrypt --input-type=binary --output-type=binary ./overlay/tls.key
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-4 |
      CANARY-secret-file
  - run: kubectl kustomize .
    in: <root>/overlay
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &kustomize |
      apiVersion: v1
      data:
        PASSWORD: Q0FOQVJZLXNlY3JldC1lbnY=
        TAG: MTIzNDU2Nw==
        key: Q0FOQVJZLXNlY3JldC1maWxlCg==
      kind: Secret
      metadata:
        name: generated-dgt4f6k4md
      type: Opaque
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: of-base
      stringData:
        password: CANARY-secret-patch
  - run: kubectl diff --server-side --namespace=shop -f <set>
    in: <root>/overlay
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.generated-dgt4f6k4md <tmp>/MERGED-4/v1.Secret.shop.generated-dgt4f6k4md
      --- <tmp>/LIVE-3/v1.Secret.shop.generated-dgt4f6k4md
      +++ <tmp>/MERGED-4/v1.Secret.shop.generated-dgt4f6k4md
      @@ -1 +1,12 @@
      -null
      +apiVersion: v1
      +data:
      +  PASSWORD: '***'
      +  TAG: '***'
      +  key: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  name: generated-dgt4f6k4md
      +  namespace: shop
      +  uid: <uid-5>
      +type: Opaque
      diff -N -U1000000 <tmp>/LIVE-3/v1.Secret.shop.of-base <tmp>/MERGED-4/v1.Secret.shop.of-base
      --- <tmp>/LIVE-3/v1.Secret.shop.of-base
      +++ <tmp>/MERGED-4/v1.Secret.shop.of-base
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  password: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  name: of-base
      +  namespace: shop
      +  uid: <uid-6>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    in: <root>/overlay
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: kubectl get configmap sluiceway-1facb4ed5f236c8d --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d
      @@ -0,0 +1,15 @@
      +apiVersion: v1
      +data:
      +  objects: |
      +    {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
      +kind: ConfigMap
      +metadata:
      +  annotations:
      +    sluiceway.dev/stack: pruning.yaml
      +  creationTimestamp: "<time-step-14>"
      +  labels:
      +    app.kubernetes.io/managed-by: sluiceway
      +  name: sluiceway-1facb4ed5f236c8d
      +  namespace: shop
      +  resourceVersion: "<resource-version-2>"
      +  uid: <uid-7>
      diff -N -U1000000 <tmp>/LIVE-5/v1.ConfigMap.shop.stays <tmp>/MERGED-6/v1.ConfigMap.shop.stays
      --- <tmp>/LIVE-5/v1.ConfigMap.shop.stays
      +++ <tmp>/MERGED-6/v1.ConfigMap.shop.stays
      @@ -0,0 +1,9 @@
      +apiVersion: v1
      +data:
      +  a: b
      +kind: ConfigMap
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  name: stays
      +  namespace: shop
      +  uid: <uid-8>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
  - run: sops decrypt --input-type=yaml --output-type=yaml ./tampered.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    exit: 51
    stderr: |
      MAC mismatch. File has 1F3DC5279BF89EFBEB0C77581D497CBB4508BE094AC3102F4049B682B4A07A551B1C069C078605276A0361EC492F0518BE08F5F0BB888F59AC9CAC1986533B22, computed C0DA812C930E0FE510F05247A591A52FEC723DE8B74185A3BE322C4F0267ACEA7E883C00FC84133FB492BF1552F9ACCA29C64DE2D96DC648A2ADA2F1EC274810
  - run: sops decrypt --input-type=yaml --output-type=yaml ./whole.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-5 |
      apiVersion: v1
      kind: Secret
      metadata:
          name: moved-here
      stringData:
          password: CANARY-secret-whole
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-7/v1.Secret.shop.moved-here <tmp>/MERGED-8/v1.Secret.shop.moved-here
      --- <tmp>/LIVE-7/v1.Secret.shop.moved-here
      +++ <tmp>/MERGED-8/v1.Secret.shop.moved-here
      @@ -1 +1,10 @@
      -null
      +apiVersion: v1
      +data:
      +  password: '***'
      +kind: Secret
      +metadata:
      +  creationTimestamp: "<time-step-14>"
      +  name: moved-here
      +  namespace: shop
      +  uid: <uid-9>
      +type: Opaque
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get
- preview: no-key
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: sops decrypt --input-type=yaml --output-type=yaml ./whole.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    exit: 128
    stderr: |
      Failed to get the data key required to decrypt the SOPS file.

      Group 0: FAILED
        age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0: FAILED
          - | failed to load age identities. Errors while loading age
            | identities: failed to open file: open
            | /dev/null/.config/sops/age/keys.txt: not a directory. Did
            | not find keys in locations 'SOPS_AGE_SSH_PRIVATE_KEY_FILE',
            | 'SOPS_AGE_SSH_PRIVATE_KEY_CMD', '/dev/null/.ssh/id_ed25519',
            | '/dev/null/.ssh/id_rsa', 'SOPS_AGE_KEY_FILE',
            | 'SOPS_AGE_KEY_CMD', and 'SOPS_AGE_KEY'.

      Recovery failed because no master key was able to decrypt the file. In
      order for SOPS to recover the file, at least one key has to be successful,
      but none were.
- preview: neighbours
  files:
    custom/mixed.yaml: null
    tampered.yaml: |
      # Emptied, so it declares nothing.
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-1facb4ed5f236c8d --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-2 |
      {
          "apiVersion": "v1",
          "data": {
              "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"moved-here\"}\n"
          },
          "kind": "ConfigMap",
          "metadata": {
              "annotations": {
                  "sluiceway.dev/stack": "pruning.yaml"
              },
              "creationTimestamp": "<time-step-19>",
              "labels": {
                  "app.kubernetes.io/managed-by": "sluiceway"
              },
              "name": "sluiceway-1facb4ed5f236c8d",
              "namespace": "shop",
              "resourceVersion": "<resource-version-3>",
              "uid": "<uid-10>"
          }
      }
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-3 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "a": "Yg=="
                  },
                  "kind": "Secret",
                  "metadata": {
                      "creationTimestamp": "<time-step-19>",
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
                          }
                      ],
                      "name": "goes",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-4>",
                      "uid": "<uid-11>"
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
                      "creationTimestamp": "<time-step-19>",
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
                          }
                      ],
                      "name": "moved-here",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-5>",
                      "uid": "<uid-12>"
                  },
                  "type": "Opaque"
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-4 |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"moved-here\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "pruning.yaml"
                      },
                      "creationTimestamp": "<time-step-19>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "name": "sluiceway-1facb4ed5f236c8d",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-10>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  - run: sops decrypt --input-type=yaml --output-type=yaml ./base/secret.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: sops decrypt --input-type=yaml --output-type=yaml ./overlay/patch.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-2
  - run: sops decrypt --input-type=dotenv --output-type=dotenv ./overlay/db.env
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-3
  - run: sops decrypt --input-type=binary --output-type=binary ./overlay/tls.key
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-4
  - run: kubectl kustomize .
    in: <root>/overlay
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *kustomize
  - run: sops decrypt --input-type=yaml --output-type=yaml ./whole.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-5
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
    exit: 1
    stdout: |
      diff -N -U1000000 <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d
      --- <tmp>/LIVE-9/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d
      +++ <tmp>/MERGED-10/v1.ConfigMap.shop.sluiceway-1facb4ed5f236c8d
      @@ -1,17 +1,18 @@
       apiVersion: v1
       data:
         objects: |
           {"apiVersion":"v1","kind":"ConfigMap","name":"stays"}
           {"apiVersion":"v1","kind":"Secret","name":"goes"}
           {"apiVersion":"v1","kind":"Secret","name":"moved-here"}
       kind: ConfigMap
       metadata:
         annotations:
      +    sluiceway.dev/leaving: 0e57417b9d36b9c5
           sluiceway.dev/stack: pruning.yaml
         creationTimestamp: "<time-step-19>"
         labels:
           app.kubernetes.io/managed-by: sluiceway
         name: sluiceway-1facb4ed5f236c8d
         namespace: shop
         resourceVersion: "<resource-version-3>"
         uid: <uid-10>
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: &get-5 |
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
                      "creationTimestamp": "<time-step-19>",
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
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "stays",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-6>",
                      "uid": "<uid-13>"
                  }
              },
              {
                  "apiVersion": "v1",
                  "data": {
                      "objects": "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"name\":\"stays\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"goes\"}\n{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"moved-here\"}\n"
                  },
                  "kind": "ConfigMap",
                  "metadata": {
                      "annotations": {
                          "sluiceway.dev/stack": "pruning.yaml"
                      },
                      "creationTimestamp": "<time-step-19>",
                      "labels": {
                          "app.kubernetes.io/managed-by": "sluiceway"
                      },
                      "managedFields": [
                          {
                              "apiVersion": "v1",
                              "fieldsType": "FieldsV1",
                              "fieldsV1": {
                                  "f:data": {
                                      "f:objects": {}
                                  },
                                  "f:metadata": {
                                      "f:annotations": {
                                          "f:sluiceway.dev/stack": {}
                                      },
                                      "f:labels": {
                                          "f:app.kubernetes.io/managed-by": {}
                                      }
                                  }
                              },
                              "manager": "kubectl",
                              "operation": "Apply",
                              "time": "<time-step-19>"
                          }
                      ],
                      "name": "sluiceway-1facb4ed5f236c8d",
                      "namespace": "shop",
                      "resourceVersion": "<resource-version-3>",
                      "uid": "<uid-10>"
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
                      "uid": "<uid-1>"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
- preview: neighbour-without-setting
  commands:
  - run: kubectl version --client --output=json
    env: {KUBERC: 'off'}
    stdout: *version
  - run: kubectl get configmap sluiceway-1facb4ed5f236c8d --namespace=shop --ignore-not-found --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-2
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <prune>
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-3
  - run: kubectl get configmaps --namespace=shop --selector=app.kubernetes.io/managed-by=sluiceway --output=json
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-4
  - run: sops decrypt --input-type=yaml --output-type=yaml ./whole.yaml
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-5
  - run: kubectl diff --server-side --namespace=shop -f <set>
    env: {KUBECTL_EXTERNAL_DIFF: diff -N -U1000000, KUBERC: 'off', TMPDIR: <tmp>}
  - run: kubectl get --namespace=shop --ignore-not-found --show-managed-fields --output=json -f <set> -f <tmp>/key.yaml
    env: {KUBERC: 'off', TMPDIR: <tmp>}
    stdout: *get-5
