#ENC[AES256_GCM,data:VBykf+M=,iv:sM93E4QLT7DHrRDt+rcqk7OpYpApryUwII85bPmuUyc=,tag:Bt3/364z2e/SZF4tHLeE1w==,type:comment]
password: ENC[AES256_GCM,data:7K7S3ja96Xc=,iv:KjZ4I8RFgyrk/b+EqL8GwZ4bp1iM0XZoZZjrsIN23oc=,tag:+x7mQGBHBKoi8vsQXxFfuw==,type:str]
empty: ""
port: ENC[AES256_GCM,data:mGh2XQ==,iv:ZO/U3NVXCS6+G55oCRdbH6tLevtnesUZhlSamSLJz8c=,tag:6sVUQOfDgY0QPD2A1AQ6IA==,type:int]
list:
    - ENC[AES256_GCM,data:Ug==,iv:kiHrZmyVI7jVdq/okBk1v5OREvFxTRu1jymA3hnHTYM=,tag:0+xR52r0Pt8SV/6AnVcMDA==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBmZ3d5Y0VYdllZWjJ4cWJO
            VndkdlZvOU8vZjd6bHN6MXFyYnpReVBaV1c4CmZ5ZFIrWEJaYWxlU0h1R3lrbUto
            eDJkRXRGRXQ5UUtBV0xnSlVoSExwaG8KLS0tIEJJanVEOVFVZzlVNzBCUEltbjlv
            MGo0cDVpZzFjS1Z0S0VTNGxtY2NSNTAKb8ez9ry40erS2OeQ3mb5EM1NLv+hlxgF
            IUSfwUlB51kBYAH7C6M5s3kRBlJ0AtFOpjUNo5zQVIPMvdGzQXfWTw==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1heuljr5yd9dytf6mlzdtfujpl7p0yhfuw5asd3t37qxj3x04xyhqk6nxhd
    lastmodified: "2026-12-26T08:19:34Z"
    mac: ENC[AES256_GCM,data:c/xEhxJetQWLEX2/MJUyGq12oVfNYOBJ+vwBzdo+zibY6rc4AIQ3humZLm3r8izSy+dUU85qpaapOu7KnFNlyfyIkTaq2D9Gp9LkuJtm8RrUbEkLAvgtY4BGv0ugNNmiFa46QRZqokHAKXxThZtju0QEn0TxT1i33cRL3jywWIs=,iv:xeEnJlbp4JldQr1tGLLd+WeYZjr/X/qxITTksF/HEdo=,tag:9dtett00QvXiMAAmflxYZw==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
