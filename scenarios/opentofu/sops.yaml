description: >-
  Var files and a backend file that SOPS encrypted with a throwaway key. The tool gets private copies, their values are
  secret, and encrypting one anew keeps the hash.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
values: true
showInputs: true
stacks:
  - {path: app, tool: <tool>, options: {varFiles: [secrets.tfvars], backendConfigFiles: [state.tfbackend]}}
  - {path: wrong-type, tool: <tool>, options: {localState: true, varFiles: [../wrong.tfvars]}}
  - {path: auto-loaded, tool: <tool>}
  - {path: missing, tool: <tool>, options: {varFiles: [generated.tfvars]}}
steps:
  - write: app/main.tf
    text: |
      terraform {
        backend "local" {}
      }
      variable "password" {}
      variable "pin" {}
      variable "labels" {}
      variable "script" {}
      variable "token" {}
      variable "zone" {}
      variable "size_unencrypted" {}
      resource "terraform_data" "db" {
        input = {
          a = var.password, b = var.pin, c = var.labels, d = var.script, e = "use ${var.token}"
          shown_zone = var.zone, shown_size = var.size_unencrypted
        }
      }
  - write: app/secrets.tfvars
    text: |
      {"data": "ENC[AES256_GCM,data:Y9eW/uzSe3/sqvA49kUQEkdnixlMw7DEWZ1b1pNIa4S5MFrtP7IELKdQFtbyu1AI9m2jkk5HY/+AFF/AATInNUTrNyvwtR5LwhyBakIk6CTdBy2cJ/yCx/P3VQWmKKGqdFRJBbVuUIMcPVttJg0tB6DKrXSoRZ4dcBneBbPJOiYzrds6EU100H4R7jjOJdH5wmFWsTDfeEV7AUZZikj2Hw7QitFrTA==,iv:Jv4pDc+u0nX/vRZ8oSFzPN/v3KQ8s0s3+S5/Ie0ToZ0=,tag:KeBWgZKgVv1QRzyt3vnErw==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBNVnhncEQ5dGZaV1Zlb2xF\ndnhEaFluQS9nY2hMSzlSd0N0MFZCZ0JZV2hjCjBvekY4QXVJN2M1czU0N0pJRCsr\nS1JSdlk1eEZsbU1FZEtTMEUvRUNBdGsKLS0tIG9uV0RmTzJlOEFpdkVLUGJZVDJT\ndzJabVJNeUlxQmxrWWdmTCtSNmN6SEkKNDFgXtosfRx0XfCjCdgV7a3FvBbZ5QKW\nvqwVjMzAGKxZAM3QTCPLnRF3udnMf89vXAn7vUmvCMQSfX1kjDLa5Q==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:01Z", "mac": "ENC[AES256_GCM,data:o/3JgkeZ9ccgHEM1V3rNNa+/WLr7Mb+F7dTOTzo/Z79bugsPu3mD0Dj5/TRJSzkBzj74D4impjAX2uVkECpA/UUHl70aDczuBseS9sgyHLMTw+LgpP1h9VN6u2r9dWcfHVuzM2zwnxkgdL5zB1A3cliYfY4bqxaj7Tewr6+weJw=,iv:B4fL+cQiXAllxmbqE2M6fyK8QSZ+2cpcZBimdSYUvIQ=,tag:CCiYHNgIbuFKXZ3CsIpOLA==,type:str]", "version": "3.13.1"}}
  - write: app/state.tfbackend
    text: |
      {"data": "ENC[AES256_GCM,data:taqDTNSX+zlG5cgvDWH08HN6S0gmphzC3cGUqlflAerlu2CiEA==,iv:pxac7WZOcC8Y0hqpiP6dAESSbMZv+jWMu1llS5d25gM=,tag:sObg8Z1WeSIZmgA/ecY+ZQ==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBBRWVUdzMvMjhpR0xocWFK\nbXU0cmV5UjJGbWd0cFRHZFNlZDRGaUs0OVVrCjRuYnBGYlNQa0lmc3BFcE5IUGts\nNDg2SmtEUzlCVGxMemkzOGY5M2xvT3MKLS0tIDIvNWk4MzAybk92SkRQOHB4VVlS\nYitrOFhPUVhaZmJ4Ukx1NXhCWXRNQm8KF0GOsqXHAYb1f1SF+ssVuc0O3AAHlWyM\nDdsq03G9PXdWtUA4h4iTXSLwJhjoM5DqSNSkzvglXcfHXDVMws9UgA==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:8e3hN9lkExqn0e0UdsfGWX6ZrbQdRauZI/C+6V/wG6XjfwGEwiwZQFwwGcLGYCu9QWaEHt0Ybgb5oW+sYSM13IlqVMHeSbTZhXF5xnPWzwXdFx1Q48VI+/6HhZypJyscpXBU4yaN3nB0botNq/jgX/evlK2GoWcYrfqcWbMLV1A=,iv:jRijU+Tmd5MiCRRebo7G31w0BADEjzcLWQhgK24m0go=,tag:xVO6vZ3gujmcEg2bi4KIVg==,type:str]", "version": "3.13.1"}}
  - write: app/a.auto.tfvars.json
    text: |
      {"token": "ENC[AES256_GCM,data:qTyeE+Z5TbgubITllD2iqw+mZCoD3D4=,iv:iIxpHyRS6Mb+MTjL5MHxzQdDl5qfiurMjJi6EUQGgC0=,tag:UFLzuoKQ7aPFOgrs2u9mVg==,type:str]", "zone": "ENC[AES256_GCM,data:41f216Dme/zw+QcQVvCegK51iWbDZDMX,iv:MR8/5L1dWWTM2rbm9p0PNfrRv7en8OzXFpJnZu/FzV0=,tag:T/wx5W6tbTcm3DD6p+bqJQ==,type:str]", "size_unencrypted": 5, "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA0OGZUeUFxM0pxQStiaTF4\nZFJERUhoeXdrS1M0eU5SMFVIRk1FdkVKNVM0CkFwUHVpaVlOR0FkdnpoZnB6K2t3\nVDN1SjRmZXdhSG9oMjd3VEJHeFp5WGsKLS0tIGpTOGRVM3dJUHNTeXkxbFovK0dE\nSlU5Z1BmakxmQndLVm45dUwrK0dWVnMKJ4TcHTY5KfqdccjFfPkP1/afUCZkRQI3\nQV7/jxS6b70DWSVffGTZa6L89BGHmUaRPH/x/dNvxTjr5gN8jHEdRw==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:kon6HipXipd3hIRu2P834w7mSeaSLnefgdlnUiADIa2Hpcw9gznbyza7ixaPstltb3I1FtRaRT7EwU+fE8SNaPvo4iJqFRBvQ/KkEo8InEvK5/INFL6g7sBintORkqdFdB/VCil+L93yIerl/dzLrirme944XulULbRwftIQHT4=,iv:ucjFk97muG5uKNc9o4rZarSeWLu+uS0ok6EntPN3q9U=,tag:6PcOlqMvnYbdijxoaURt+w==,type:str]", "unencrypted_suffix": "_unencrypted", "version": "3.13.1"}}
  - {write: app/b.auto.tfvars, text: 'zone = "later-file-wins"'}
  - {write: wrong-type/main.tf, text: 'variable "pin" { type = number }'}
  - write: wrong.tfvars
    text: &wrong |
      {"data": "ENC[AES256_GCM,data:KhG8J8v8t/+dMCBiq4qGhQU2gHU6QjRZy55LOnwPzi2MlzM=,iv:pBjpzp7TtB81F8p88MO34OlH1sny7slnGU5gC1cNYmY=,tag:hRtLANUp41WpKyuOsWi+jw==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBtUUFMMjY2b1c3NXJ0b1Q4\nRVdQWjg5Sm1GT3ZQaklQVDc0K2dITE5zNDJVClJ5UExURkRXM1lBYkJiU3haK0Fn\nbUlRK1VlWS9vcXIyU2UyWFkyZjNJQWsKLS0tIGhadjVPM0x4Q0RQTmJXL0J1V0NQ\nSmRiNmFQdXA2ZVVFVTFRM2wxK0l4S1kK7JiyyE9ldzebUEE/Ti9BECW9Q7BTRhHB\n1z2LEu6HqU2TxrWeO+df4t1fFO1y5q4bEdU6XQyj6TpM9Tnkoz84KQ==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:bBdZKbbk2GSPbTzwKW26OHzztmsdL5C2VeuFjONEGrumckOL5Xd9LqDkHnWf1EPBu+5TnR+gXSx5SjwRC1cs1Uvg4ckCCIh7Ki7X8sS0b4l51PYSFrcc2REWJqCETC+x6jo16ZL1MVVwXq2kQcxCkPPFWrnpbOM0nOjbm6SS44w=,iv:aTOJFdfP3zQEXy3BjpNJh9Hb0wMu0i65KvtQJWnqcy4=,tag:GMhtuHXsByqB+2XOweFkIA==,type:str]", "version": "3.13.1"}}
  - {write: auto-loaded/main.tf, text: 'variable "pin" {}'}
  - {write: auto-loaded/terraform.tfvars, text: *wrong}
  - {write: missing/main.tf, text: '# empty'}
  - preview: recorded
    environment: &keys
      SOPS_AGE_KEY: AGE-SECRET-KEY-1UW5RU2E3ADM9JAMULZ52UN80MH8TAZ9NLHLKUFHAJZ5HPGZQD93SYZ3EEH
      SLUICEWAY_SEAL_KEY: one-key-for-the-take-and-its-replay
  - write: app/secrets.tfvars
    text: |
      {"data": "ENC[AES256_GCM,data:e7wHgZrFRXNqH4zcZYDLVuk77YIpkTKqysnnYX2aQFRbEhH7obAKYehXzV3IYWhd5faYv2lclZgpgXg1UEK+h3HCiTjdruT2ARbxbngsnZ7udrbHX8pWy4UrueM76UpMDIWmXM7XTpsHOVTvCWGNKdNaBgdirYIOnd7lSlLMYDRlch1J8lIFiKNuVBRcHrJd/a45IhdMYcps1P98C/FeqvOIn/EhqQ==,iv:Q3OGKW/ngTSVFanlhIj/E/ao/CKnI3IMHj8mtOX0J4o=,tag:LuDL3QpaV/i/0FJ47hyBcQ==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBiSjMveUpVb3ZpUWEzbWMy\ndkpxS2hTQjJ4YUw3TGwxY2xlLzFWZThZd0ZVCnpwVXNLcHl1eTVYaUVRR1ZMMnIy\nSmRCdmNUb0lmdTVJc3JPdFBWM3Y1eUUKLS0tIEVUb3pMWUpJQy8rRVpGQ1Z0VjJJ\nYXJNd1ZITmhtWk4rSEtlZWphN2VnbXMKFKKLBdgcIBaUa0Np+fpt5qRKorRICgPx\ni3e034CMe2Doee6Olb+9csQ9xhowII7gnWNwbEqTVZqERu/hdgfesw==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:01Z", "mac": "ENC[AES256_GCM,data:s1qFOfu/xHtF7cabWGbuld0PWPT0ATK5SRRK+xQEoCqrbL7plitsEu/dkwDHfmRVNGpfJXKjnSPSt75OUhWISGc5ar1J3ZMjlHD7d0bSQLQU/CTANZB3vDBRYO2QXSwOC1V1mz+VCgdNjCROMIrZpEnk3c0uKfpL7ohzXXwDNZk=,iv:5lK+eFUE2blhoZUJ1pm4DKrzNZqRDGGXvUrzcTUCxm4=,tag:oP3kvu48M2rZtATVWhFtxA==,type:str]", "version": "3.13.1"}}
  - {deploy: recorded, name: encrypted-anew, stack: app, environment: *keys}
