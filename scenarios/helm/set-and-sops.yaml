description: >-
  Values come from `set` and from files that SOPS encrypted, and a chart from a repository. Encrypting a file again moves
  no hash.
example: helm-cases
repository: octo-org/shop
showInputs: true
showInternals: true
services: [charts]
values: true
stacks:
  - path: app
    tool: helm
    options: {release: app, namespace: shop, chart: ./, valuesFiles: [plain.yaml, secrets.yaml, whole.enc], wait: false}
    set:
      image.tag: {env: TAG}
      'labels["example.com/team"]': shop
      my-chart.text: "\"quoted\" {{ .Release.Name }} ${HOME}\nsecond line \U0001F600"
      limit: 1234567
      small: 42
      ports: {value: [80, 443]}
      mail: {env: MAIL, secret: true}
  - path: random
    tool: helm
    options: {release: random, namespace: shop, chart: ./, valuesFiles: [secrets.yaml]}
    set: {tag: {env: TAG}}
  - {path: app, name: missing-file, tool: helm, options: {release: a, namespace: shop, chart: ./, valuesFiles: [generated.yaml]}}
  - {path: app, name: through-a-list, tool: helm, options: {release: f, namespace: shop, chart: ./, valuesFiles: [plain.yaml]}, set: {ports.http: 80}}
  - {path: app, name: no-mapping, tool: helm, options: {release: b, namespace: shop, chart: ./, valuesFiles: [text.enc]}}
  - {path: app, name: pulled, tool: helm, options: {release: c, namespace: shop, repository: "https://charts.test:8080", chart: published, version: 1.0.0}}
  - {path: app, name: pulled-too, tool: helm, options: {release: d, namespace: shop, repository: "https://charts.test:8080", chart: published, version: 1.0.0}}
  - {path: app, name: unpublished, tool: helm, options: {release: e, namespace: shop, repository: "https://charts.test:8080", chart: published, version: 2.0.0}}
steps:
  - {write: published/Chart.yaml, text: "{apiVersion: v2, name: published, version: 1.0.0}"}
  - write: published/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ .Release.Name }} }
  - {publish: published, to: charts}
  - {write: app/Chart.yaml, text: "{apiVersion: v2, name: app, version: 1.0.0}"}
  - {write: app/values.yaml, text: "adminPassword: CANARY-secret-default"}
  - write: app/plain.yaml
    text: |
      image: {name: web, tag: latest}
      ports: [1, 2, 3]
      apiToken: CANARY-secret-plain
  - write: app/templates/objects.yaml
    text: |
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
  - {write: random/Chart.yaml, text: "{apiVersion: v2, name: random, version: 1.0.0}"}
  - write: random/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: random}
      data: {uid: "{{ uuidv4 }}", file: "{{ .Files.Get "none" }}"}
  - write: app/secrets.yaml
    text: &first |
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
  - {write: random/secrets.yaml, text: *first}
  - write: app/whole.enc
    text: |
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
  - write: app/text.enc
    text: |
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
  - preview: recorded
    environment: &environment
      SOPS_AGE_KEY: AGE-SECRET-KEY-1WZA8M4P5TVF6YMTUHKMJP5D7RLQ2UKR8VGDJ5TR59X9PTRQJM9SQS25ESZ
      TAG: "1e10"
      MAIL: CANARY-secret-mail
  - {deploy: recorded, stack: app, environment: *environment}
  - write: random/secrets.yaml
    text: |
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
  - {preview: recorded, name: encrypted-again, stack: random, environment: *environment}
  - write: app/secrets.yaml
    text: |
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
  - preview: recorded
    name: changed
    stack: app
    environment:
      SOPS_AGE_KEY: AGE-SECRET-KEY-1WZA8M4P5TVF6YMTUHKMJP5D7RLQ2UKR8VGDJ5TR59X9PTRQJM9SQS25ESZ
      TAG: "1234567"
      MAIL: CANARY-secret-mail
