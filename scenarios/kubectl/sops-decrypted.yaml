description: >-
  Files that the real sops encrypted, for a throwaway key, are decrypted as manifests and as each input of a
  kustomization. Objects that an operator decrypts stay as they are.
example: kubernetes-basic
repository: octo-org/shop
showInternals: true
showInputs: true
values: true
stacks:
  - {path: whole.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: overlay, tool: kubectl, options: {namespace: shop}, set: {TAG: {env: TAG}}}
  - {path: custom, tool: kubectl, options: {namespace: shop}}
  - {path: tampered.yaml, tool: kubectl, options: {namespace: shop}}
  - {path: pruning.yaml, tool: kubectl, options: {namespace: shop, prune: true}}
steps:
  # Even the kind and the name are encrypted.
  - write: whole.yaml
    text: |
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
  - write: base/kustomization.yaml
    text: |
      resources: [secret.yaml]
  - write: base/secret.yaml
    text: |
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
  - write: overlay/kustomization.yaml
    text: |
      resources: [../base]
      patches: [{path: patch.yaml}]
      secretGenerator: [{name: generated, envs: [db.env], files: [key=tls.key]}]
  - write: overlay/patch.yaml
    text: |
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
  - write: overlay/db.env
    text: |
      PASSWORD=ENC[AES256_GCM,data:vLw/LrFxvEgPCGXaTJJKgq8=,iv:SDqVxfVmLvSePKN/HemJWu02kCErOc1e7uHerfreqBw=,tag:+typys1s2IbaTSuTotIKuA==,type:str]
      TAG=ENC[AES256_GCM,data:1yDqstIj,iv:7Zs8sPIAVLtaoX/QcvxLHgkjp0Rrt4YiBkTdN6CsqCU=,tag:yoNXZQXIKq7ZDMVk/RZ8rQ==,type:str]
      sops_age__list_0__map_enc=-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBwSVc1VmhBOFBRam54ZXlU\nZENYSVgzOWNaODdKczUxc2RwenQrSkVJNVRJClBMbEVDdi9HTXdvb1k2ZytMaTVD\nTjlZR3J2amVoYmhJYjhESEd2aWwvamcKLS0tIGpaVUplWkVvL25PcEVCSTlJaWV3\nSXZ5TnBDY2hzRWZoZUxUSVJOUk9iZDQK+TjS5YqsEo8QC4IzV5XJGrNGEmfcC0cT\n0B+VnSAWl0AjBbSNbReOFH/nZSjk5GcY9NfB/zZB6O2vUvjw1KlQmg==\n-----END AGE ENCRYPTED FILE-----\n
      sops_age__list_0__map_recipient=age1cvw50xvf5tre77fqll86cjddwpeza32nr700ec0um8r24y7s8yjqmjxgz0
      sops_lastmodified=2026-12-26T15:55:38Z
      sops_mac=ENC[AES256_GCM,data:sZbyQ/6MSNHzSc2brK4Z8VyJLkavmqHzb5VR+7otktoxLQB4szLlP0qzmfq/cq24MRtbMZ479vjXzU5s3YkIrKU73N2fuCe6VBI401ZDRkfM/aVPOB6B51raX/Vt/Xz+kgDapNWhn1Gm1mjlPMXFRamkscOkV2QjHJfZJ1+gCWA=,iv:y7fyjMJc0f66xUWHUqXf4DFoVLarItE44TZ6BVRzIT0=,tag:U2haiZMAPaGhvs0ZkZJwBQ==,type:str]
      sops_unencrypted_suffix=_unencrypted
      sops_version=3.13.1
  - write: overlay/tls.key
    text: |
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
  # Only the Secret is decrypted.
  - write: custom/mixed.yaml
    text: |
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
  # This kind has no field sops, so nothing in the cluster decrypts it.
  - write: custom/gear.yaml
    text: |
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
  - write: tampered.yaml
    text: |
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
  - write: kinds.yaml
    text: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {word: {type: string}}}}}}}]}}
      - {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: sopssecrets.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: SopsSecret, plural: sopssecrets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
  - outside: [kubectl, apply, --server-side, -f, kinds.yaml]
  - write: pruning.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - preview: recorded
    environment: {SOPS_AGE_KEY: AGE-SECRET-KEY-1MRJRZJV9R5PHHCXN37YJXJ8EQAS4XNMPEN76D7UKL6AN3NVCY4QSCXYLWQ, TAG: '1234567'}
  - preview: recorded
    name: no-key
    stack: whole.yaml
    environment: {SOPS_AGE_KEY: '', HOME: /dev/null} # sops's error names the home directory
  # Another stack is rendered with its own key and settings before anything is pruned.
  - write: tampered.yaml
    text: "# Emptied, so it declares nothing.\n"
  - remove: custom/mixed.yaml
  - edit: pruning.yaml
    old: "}}\n"
    new: |
      }}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: moved-here}, stringData: {a: b}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: goes}, stringData: {a: b}}
  - deploy: arranged
    stack: pruning.yaml
  - write: pruning.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: stays}, data: {a: b}}
  - preview: recorded
    name: neighbours
    stack: pruning.yaml
    environment: {SOPS_AGE_KEY: AGE-SECRET-KEY-1MRJRZJV9R5PHHCXN37YJXJ8EQAS4XNMPEN76D7UKL6AN3NVCY4QSCXYLWQ, TAG: '1234567'}
  - preview: recorded
    name: neighbour-without-setting
    stack: pruning.yaml
    environment: {SOPS_AGE_KEY: AGE-SECRET-KEY-1MRJRZJV9R5PHHCXN37YJXJ8EQAS4XNMPEN76D7UKL6AN3NVCY4QSCXYLWQ}
