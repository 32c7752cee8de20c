apiVersion: isindir.example/v1
kind: SopsSecret
metadata:
    name: s
spec:
    secretTemplates:
        - name: ENC[AES256_GCM,data:HA==,iv:+jQcz2m5WVEseHMZ3GaRtFXm7tajwu96nHY3rUA0R0Y=,tag:0Yfjo/G1zDjR3I3cen3OZg==,type:str]
          stringData:
            p: ENC[AES256_GCM,data:IR/qbvSawO0=,iv:teZLfyBGE3HGRxivhJpkyo6a8JyaXqwMWhe316Nw9rA=,tag:COziW0YhDjDRi8G5tFQbsg==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBpc0Jtc2dhRFdWNGUzSThL
            eTU2SkkvcnhJUlRMZEdESWU0cEtRZUJ3QkdFCkc3L0xiZFp1SU51QW1uMTMxTWlv
            SitUQmVDMUlrODc4Y0tUSGEvcHBjYTQKLS0tIG13MXA3aXhEOGFCQmpUZjUySVNs
            NlpNeUNFaHZ6VkhqNkZKcGE5WXdBM28K4KBNSSTWaWnHn/19FZONNffrGZzsUS/Q
            brZ0pk87gSG8OTHpbdzSf+c2FdUlX8ZMFlR7Z1qTFeldbvS389pSLQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1heuljr5yd9dytf6mlzdtfujpl7p0yhfuw5asd3t37qxj3x04xyhqk6nxhd
    encrypted_suffix: Templates
    lastmodified: "2026-12-26T08:26:40Z"
    mac: ENC[AES256_GCM,data:G/2oVQv5VAU8R158KOrelhvkD+E3Jdi9XhaGXbiqEvLvKhWC15GUyFMVTVMwpCsqPsmwEIOKFWn2KJt20FajXk+zX1khv949l+R6wpBhLtyUpnBju5VfLA0+65MYycEWIVBq+BHAL+TWfaNPl636iKszC0XyN4QbOtanKzSLpdw=,iv:/aie1DnYZT9d1/Fqw1OkAA2uyifK1S11U2E3edZx0gs=,tag:pLH6I+vH0HcANPCQ4eJFGQ==,type:str]
    version: 3.13.1
