apiVersion: ENC[AES256_GCM,data:95Y=,iv:RS/ozt7gFUaC1vv0Q32H9DGHjgBN1dZ4wq8FBHNSeSk=,tag:fa618F9CO7RNqgFCowrDgg==,type:str]
kind: ENC[AES256_GCM,data:QIVE6Pig,iv:UzTfb/+q0lufwD25nR0eaAGTWQk0onl78MYnZfNrpTg=,tag:Lzf3Uyar68abJMIsnQslvA==,type:str]
metadata:
    name: ENC[AES256_GCM,data:+ZQ=,iv:r9O7QcNx14Khi+6X6gSG2Ktx70TKlRHHeMsdFPifCHQ=,tag:CafeRS6Ct7qoDblJEv9OEg==,type:str]
stringData:
    password: ENC[AES256_GCM,data:AMaIum7SLHU=,iv:e+Qgh93dOovl7ABQhK0c5QgvMWXfa5VYwo7aL75RIIA=,tag:t+pu82d4/aOF0VHkjuE5bQ==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBLbWFETlVPdGVZOWVBTWZM
            dFMybk54NU5jTWJGSTFBejNkcXJTS2hHZXpJCnlwSTNjbEhoKy85dk1rZ0tDL1Bk
            VHByQVp6Q3crQ005U3ZodUFjWXpBc0kKLS0tIGNBaktNQ1ZvZk5ZMXQ2YkFCZGxq
            ZWZhNk81aEZFR0czaERIM3M5c1ZTQ0kK+X9biumQkPeTs1caoT73JfqQZ1oVzdvV
            cp94BQXdoaYtTPlYxNivLm7UrmkExaHqQxfUclbr9lGbg3rHxdegDQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1heuljr5yd9dytf6mlzdtfujpl7p0yhfuw5asd3t37qxj3x04xyhqk6nxhd
    lastmodified: "2026-12-26T08:19:34Z"
    mac: ENC[AES256_GCM,data:BYAExAT33/82rkbSRhVFBxONFCJF362KZzGqh3fi0q/tmYBwiu8v8P5nrqqSiZXQK57haYh+ne+4a6DMDvtj6n2T68pmFerF18zxN1Q02kss/Qt35Dn0xRORv37pXtjLYJ5KHOYC88IRNRZieWHVa6nzjeeM/+ni4mHkHM9Zs2A=,iv:i7LtCuh0Awg6wgtDq8fgNv5873oiXVJoCcGz+uZXvRk=,tag:yzxUhdrwyvtjLQBpQfx2+Q==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
