apiVersion: v1
kind: Secret
metadata:
    name: db
stringData:
    password: ENC[AES256_GCM,data:2FsQ2yUBn7w=,iv:jSwJcpo32675EAIzJH5gZGWRlkFDA7FXB3ZiejYT36o=,tag:NDeSYE1unzHeoOZ23rdMXA==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBqdmZOOTh1NVRJOXNpUWo0
            b05ZL3V6K2MyemF1aXA0ZEZ5RktnZmw2OFRBCnNGdllKeDZiWkF0R2Jpa000Q0Ey
            SnRzZk5WYUEyanBDTDdpY1JkaDJCZkEKLS0tIFlJbXYwR0pTeFJGYlpJNkpMREQ5
            MjluM0lSVkY4Wnc5UWVkdzZZeVgvbDAKf9gZXqyy/D2ekXgwNgXMuFtTJaQuUpjy
            ktVTPBkCjzlMudYbRJWTYQMk+FEUiNQQ50OMpQp6lLIL5rRufnYryQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1heuljr5yd9dytf6mlzdtfujpl7p0yhfuw5asd3t37qxj3x04xyhqk6nxhd
    encrypted_regex: ^(data|stringData)$
    lastmodified: "2026-12-26T08:19:34Z"
    mac: ENC[AES256_GCM,data:tzn2BKDxkvokNLEsxqAjS6kifq5LmHbSnS82OFUrqhORTYeMBdjEPOx7sRa07AlheZDjtQ73zp3BCc5VOZpj70dxCCf099weW0wIf/pAZFDV4nnbhUZc2y8mHmECK/+kY4Gg7bjSbZi0MB0ZEkkVQGHsiDDVrg+b0GeF+9o2w7E=,iv:QfAIT5Jbg6zuecvsvj6wQRjcrzGXeiEVaPxKrhJHuyo=,tag:BJLFGSEpbY0gdiNunnkGFg==,type:str]
    version: 3.13.1
