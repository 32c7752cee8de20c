format: 2
scenario: sops
description: Var files and a backend file that SOPS encrypted with a throwaway key. The tool gets private copies, their values are secret, and encrypting one anew keeps the hash.
repository: octo-org/shop
cluster: none
versions: {terraform: v1.15.5}
digest: sha256:0e7d533afd3124f80f62c832a9dabab7663ab86d10c8e26986eea6dbb3beaa77
scenario_digest: sha256:abfa35087beb9041bb6738475f3bbf37
steps:
- preview: preview
  files:
    app/a.auto.tfvars.json: |
      {"token": "ENC[AES256_GCM,data:qTyeE+Z5TbgubITllD2iqw+mZCoD3D4=,iv:iIxpHyRS6Mb+MTjL5MHxzQdDl5qfiurMjJi6EUQGgC0=,tag:UFLzuoKQ7aPFOgrs2u9mVg==,type:str]", "zone": "ENC[AES256_GCM,data:41f216Dme/zw+QcQVvCegK51iWbDZDMX,iv:MR8/5L1dWWTM2rbm9p0PNfrRv7en8OzXFpJnZu/FzV0=,tag:T/wx5W6tbTcm3DD6p+bqJQ==,type:str]", "size_unencrypted": 5, "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA0OGZUeUFxM0pxQStiaTF4\nZFJERUhoeXdrS1M0eU5SMFVIRk1FdkVKNVM0CkFwUHVpaVlOR0FkdnpoZnB6K2t3\nVDN1SjRmZXdhSG9oMjd3VEJHeFp5WGsKLS0tIGpTOGRVM3dJUHNTeXkxbFovK0dE\nSlU5Z1BmakxmQndLVm45dUwrK0dWVnMKJ4TcHTY5KfqdccjFfPkP1/afUCZkRQI3\nQV7/jxS6b70DWSVffGTZa6L89BGHmUaRPH/x/dNvxTjr5gN8jHEdRw==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:kon6HipXipd3hIRu2P834w7mSeaSLnefgdlnUiADIa2Hpcw9gznbyza7ixaPstltb3I1FtRaRT7EwU+fE8SNaPvo4iJqFRBvQ/KkEo8InEvK5/INFL6g7sBintORkqdFdB/VCil+L93yIerl/dzLrirme944XulULbRwftIQHT4=,iv:ucjFk97muG5uKNc9o4rZarSeWLu+uS0ok6EntPN3q9U=,tag:6PcOlqMvnYbdijxoaURt+w==,type:str]", "unencrypted_suffix": "_unencrypted", "version": "3.13.1"}}
    app/b.auto.tfvars: |-
      zone = "later-file-wins"
    app/main.tf: |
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
    app/secrets.tfvars: |
      {"data": "ENC[AES256_GCM,data:Y9eW/uzSe3/sqvA49kUQEkdnixlMw7DEWZ1b1pNIa4S5MFrtP7IELKdQFtbyu1AI9m2jkk5HY/+AFF/AATInNUTrNyvwtR5LwhyBakIk6CTdBy2cJ/yCx/P3VQWmKKGqdFRJBbVuUIMcPVttJg0tB6DKrXSoRZ4dcBneBbPJOiYzrds6EU100H4R7jjOJdH5wmFWsTDfeEV7AUZZikj2Hw7QitFrTA==,iv:Jv4pDc+u0nX/vRZ8oSFzPN/v3KQ8s0s3+S5/Ie0ToZ0=,tag:KeBWgZKgVv1QRzyt3vnErw==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBNVnhncEQ5dGZaV1Zlb2xF\ndnhEaFluQS9nY2hMSzlSd0N0MFZCZ0JZV2hjCjBvekY4QXVJN2M1czU0N0pJRCsr\nS1JSdlk1eEZsbU1FZEtTMEUvRUNBdGsKLS0tIG9uV0RmTzJlOEFpdkVLUGJZVDJT\ndzJabVJNeUlxQmxrWWdmTCtSNmN6SEkKNDFgXtosfRx0XfCjCdgV7a3FvBbZ5QKW\nvqwVjMzAGKxZAM3QTCPLnRF3udnMf89vXAn7vUmvCMQSfX1kjDLa5Q==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:01Z", "mac": "ENC[AES256_GCM,data:o/3JgkeZ9ccgHEM1V3rNNa+/WLr7Mb+F7dTOTzo/Z79bugsPu3mD0Dj5/TRJSzkBzj74D4impjAX2uVkECpA/UUHl70aDczuBseS9sgyHLMTw+LgpP1h9VN6u2r9dWcfHVuzM2zwnxkgdL5zB1A3cliYfY4bqxaj7Tewr6+weJw=,iv:B4fL+cQiXAllxmbqE2M6fyK8QSZ+2cpcZBimdSYUvIQ=,tag:CCiYHNgIbuFKXZ3CsIpOLA==,type:str]", "version": "3.13.1"}}
    app/state.tfbackend: |
      {"data": "ENC[AES256_GCM,data:taqDTNSX+zlG5cgvDWH08HN6S0gmphzC3cGUqlflAerlu2CiEA==,iv:pxac7WZOcC8Y0hqpiP6dAESSbMZv+jWMu1llS5d25gM=,tag:sObg8Z1WeSIZmgA/ecY+ZQ==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBBRWVUdzMvMjhpR0xocWFK\nbXU0cmV5UjJGbWd0cFRHZFNlZDRGaUs0OVVrCjRuYnBGYlNQa0lmc3BFcE5IUGts\nNDg2SmtEUzlCVGxMemkzOGY5M2xvT3MKLS0tIDIvNWk4MzAybk92SkRQOHB4VVlS\nYitrOFhPUVhaZmJ4Ukx1NXhCWXRNQm8KF0GOsqXHAYb1f1SF+ssVuc0O3AAHlWyM\nDdsq03G9PXdWtUA4h4iTXSLwJhjoM5DqSNSkzvglXcfHXDVMws9UgA==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:8e3hN9lkExqn0e0UdsfGWX6ZrbQdRauZI/C+6V/wG6XjfwGEwiwZQFwwGcLGYCu9QWaEHt0Ybgb5oW+sYSM13IlqVMHeSbTZhXF5xnPWzwXdFx1Q48VI+/6HhZypJyscpXBU4yaN3nB0botNq/jgX/evlK2GoWcYrfqcWbMLV1A=,iv:jRijU+Tmd5MiCRRebo7G31w0BADEjzcLWQhgK24m0go=,tag:xVO6vZ3gujmcEg2bi4KIVg==,type:str]", "version": "3.13.1"}}
    auto-loaded/main.tf: |-
      variable "pin" {}
    auto-loaded/terraform.tfvars: |
      {"data": "ENC[AES256_GCM,data:KhG8J8v8t/+dMCBiq4qGhQU2gHU6QjRZy55LOnwPzi2MlzM=,iv:pBjpzp7TtB81F8p88MO34OlH1sny7slnGU5gC1cNYmY=,tag:hRtLANUp41WpKyuOsWi+jw==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBtUUFMMjY2b1c3NXJ0b1Q4\nRVdQWjg5Sm1GT3ZQaklQVDc0K2dITE5zNDJVClJ5UExURkRXM1lBYkJiU3haK0Fn\nbUlRK1VlWS9vcXIyU2UyWFkyZjNJQWsKLS0tIGhadjVPM0x4Q0RQTmJXL0J1V0NQ\nSmRiNmFQdXA2ZVVFVTFRM2wxK0l4S1kK7JiyyE9ldzebUEE/Ti9BECW9Q7BTRhHB\n1z2LEu6HqU2TxrWeO+df4t1fFO1y5q4bEdU6XQyj6TpM9Tnkoz84KQ==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:bBdZKbbk2GSPbTzwKW26OHzztmsdL5C2VeuFjONEGrumckOL5Xd9LqDkHnWf1EPBu+5TnR+gXSx5SjwRC1cs1Uvg4ckCCIh7Ki7X8sS0b4l51PYSFrcc2REWJqCETC+x6jo16ZL1MVVwXq2kQcxCkPPFWrnpbOM0nOjbm6SS44w=,iv:aTOJFdfP3zQEXy3BjpNJh9Hb0wMu0i65KvtQJWnqcy4=,tag:GMhtuHXsByqB+2XOweFkIA==,type:str]", "version": "3.13.1"}}
    missing/main.tf: |-
      # empty
    shop/main.tf: |
      resource "terraform_data" "settings" {
        input = { greeting = "CANARY-settings-greeting", pages = 2 }
      }

      resource "terraform_data" "login" {
        input = sensitive("CANARY-credentials-token")
      }
    sluiceway.yaml: |
      stacks:
      - path: app
        tool: terraform
        options:
          varFiles:
          - secrets.tfvars
          backendConfigFiles:
          - state.tfbackend
      - path: wrong-type
        tool: terraform
        options:
          localState: true
          varFiles:
          - ../wrong.tfvars
      - path: auto-loaded
        tool: terraform
      - path: missing
        tool: terraform
        options:
          varFiles:
          - generated.tfvars
    wrong-type/main.tf: |-
      variable "pin" { type = number }
    wrong.tfvars: |
      {"data": "ENC[AES256_GCM,data:KhG8J8v8t/+dMCBiq4qGhQU2gHU6QjRZy55LOnwPzi2MlzM=,iv:pBjpzp7TtB81F8p88MO34OlH1sny7slnGU5gC1cNYmY=,tag:hRtLANUp41WpKyuOsWi+jw==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBtUUFMMjY2b1c3NXJ0b1Q4\nRVdQWjg5Sm1GT3ZQaklQVDc0K2dITE5zNDJVClJ5UExURkRXM1lBYkJiU3haK0Fn\nbUlRK1VlWS9vcXIyU2UyWFkyZjNJQWsKLS0tIGhadjVPM0x4Q0RQTmJXL0J1V0NQ\nSmRiNmFQdXA2ZVVFVTFRM2wxK0l4S1kK7JiyyE9ldzebUEE/Ti9BECW9Q7BTRhHB\n1z2LEu6HqU2TxrWeO+df4t1fFO1y5q4bEdU6XQyj6TpM9Tnkoz84KQ==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:02Z", "mac": "ENC[AES256_GCM,data:bBdZKbbk2GSPbTzwKW26OHzztmsdL5C2VeuFjONEGrumckOL5Xd9LqDkHnWf1EPBu+5TnR+gXSx5SjwRC1cs1Uvg4ckCCIh7Ki7X8sS0b4l51PYSFrcc2REWJqCETC+x6jo16ZL1MVVwXq2kQcxCkPPFWrnpbOM0nOjbm6SS44w=,iv:aTOJFdfP3zQEXy3BjpNJh9Hb0wMu0i65KvtQJWnqcy4=,tag:GMhtuHXsByqB+2XOweFkIA==,type:str]", "version": "3.13.1"}}
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: &version |
      {
        "terraform_version": "1.15.5",
        "platform": "linux_amd64",
        "provider_selections": {},
        "terraform_outdated": false
      }
  - run: sops decrypt --input-type=json --output-type=json ./app/a.auto.tfvars.json
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt |
      {
      	"token": "CANARY-secret-from-json",
      	"zone": "CANARY-secret-overridden",
      	"size_unencrypted": 5
      }
  - run: sops decrypt --input-type=binary --output-type=binary ./app/secrets.tfvars
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-2 |
      password = "CANARY-secret-from-hcl"
      pin      = 731
      labels   = { team = "CANARY-secret-in-map", "a:b" = 424242 }
      script   = <<-EOT
        run $${CANARY-secret-heredoc}
      EOT
  - run: sops decrypt --input-type=binary --output-type=binary ./app/state.tfbackend
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: &decrypt-3 |
      path = "CANARY-secret-place.tfstate"
  - run: terraform init -input=false -no-color -backend-config=state.tfbackend -var-file=a.auto.tfvars.json -var-file=secrets.tfvars
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &init |
      Initializing provider plugins found in the configuration...
      - terraform.io/builtin/terraform is built in to Terraform

      Initializing the backend...

      Successfully configured the backend "local"! Terraform will automatically
      use this backend unless the backend configuration changes.




      Warning: Value for undeclared variable

      The root module does not declare a variable named "sops" but a value was
      found in file "a.auto.tfvars.json". If you meant to use this value, add a
      "variable" block to the configuration.

      To silence these warnings, use TF_VAR_... environment variables to provide
      certain "global" settings to all configurations in your organization. To
      reduce the verbosity of these warnings, use the -compact-warnings option.
      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=a.auto.tfvars.json -var-file=secrets.tfvars
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &plan |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"Plan: 1 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"warn","@message":"Warning: Value for undeclared variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Value for undeclared variable","detail":"The root module does not declare a variable named \"sops\" but a value was found in file \"a.auto.tfvars.json\". If you meant to use this value, add a \"variable\" block to the configuration.\n\nTo silence these warnings, use TF_VAR_... environment variables to provide certain \"global\" settings to all configurations in your organization. To reduce the verbosity of these warnings, use the -compact-warnings option."},"type":"diagnostic"}
  - run: terraform plan -input=false -no-color -json -lock=false -out=<plan-refreshed> -var-file=a.auto.tfvars.json -var-file=secrets.tfvars
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json -var-file=a.auto.tfvars.json -var-file=secrets.tfvars <plan-refreshed>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: &show |
      {"format_version":"1.2","terraform_version":"1.15.5","variables":{"labels":{"value":{"a:b":424242,"team":"CANARY-secret-in-map"}},"password":{"value":"CANARY-secret-from-hcl"},"pin":{"value":731},"script":{"value":"run ${CANARY-secret-heredoc}\n"},"size_unencrypted":{"value":5},"token":{"value":"CANARY-secret-from-json"},"zone":{"value":"later-file-wins"}},"planned_values":{"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","schema_version":0,"values":{"input":{"a":"CANARY-secret-from-hcl","b":731,"c":{"a:b":424242,"team":"CANARY-secret-in-map"},"d":"run ${CANARY-secret-heredoc}\n","e":"use CANARY-secret-from-json","shown_size":5,"shown_zone":"later-file-wins"},"triggers_replace":null},"sensitive_values":{"input":{"c":{}},"output":{}}}]}},"resource_changes":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_name":"terraform.io/builtin/terraform","change":{"actions":["create"],"before":null,"after":{"input":{"a":"CANARY-secret-from-hcl","b":731,"c":{"a:b":424242,"team":"CANARY-secret-in-map"},"d":"run ${CANARY-secret-heredoc}\n","e":"use CANARY-secret-from-json","shown_size":5,"shown_zone":"later-file-wins"},"triggers_replace":null},"after_unknown":{"id":true,"input":{"c":{}},"output":true},"before_sensitive":false,"after_sensitive":{"input":{"c":{}},"output":{}}}}],"configuration":{"provider_config":{"terraform":{"name":"terraform","full_name":"terraform.io/builtin/terraform"}},"root_module":{"resources":[{"address":"terraform_data.db","mode":"managed","type":"terraform_data","name":"db","provider_config_key":"terraform","expressions":{"input":{"references":["var.password","var.pin","var.labels","var.script","var.token","var.zone","var.size_unencrypted"]}},"schema_version":0}],"variables":{"labels":{},"password":{},"pin":{},"script":{},"size_unencrypted":{},"token":{},"zone":{}}}},"timestamp":"<time>","applyable":true,"complete":true,"errored":false}
  - run: sops decrypt --input-type=binary --output-type=binary ./wrong.tfvars
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: |
      pin = ["CANARY-secret-wrong-type"]
  - run: terraform init -input=false -no-color -var-file=../wrong.tfvars
    in: <root>/wrong-type
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      Initializing provider plugins found in the configuration...

      Initializing the backend...



      Terraform has been successfully initialized!
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=../wrong.tfvars
    in: <root>/wrong-type
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    exit: 1
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"Plan: 0 to add, 0 to change, 0 to destroy.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":0,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"plan"},"type":"change_summary"}
      {"@level":"error","@message":"Error: Invalid value for input variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"error","summary":"Invalid value for input variable","detail":"The given value is not suitable for var.pin declared at main.tf:1,1-15: number required, but have tuple.","range":{"filename":"../wrong.tfvars","start":{"line":1,"column":7,"byte":6},"end":{"line":1,"column":35,"byte":34}},"snippet":{"context":null,"code":"pin = [\"CANARY-secret-wrong-type\"]","start_line":1,"highlight_start_offset":6,"highlight_end_offset":34,"values":[]}},"type":"diagnostic"}
  - run: terraform state pull
    in: <root>/wrong-type
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
- deploy: encrypted-anew
  files:
    app/secrets.tfvars: |
      {"data": "ENC[AES256_GCM,data:e7wHgZrFRXNqH4zcZYDLVuk77YIpkTKqysnnYX2aQFRbEhH7obAKYehXzV3IYWhd5faYv2lclZgpgXg1UEK+h3HCiTjdruT2ARbxbngsnZ7udrbHX8pWy4UrueM76UpMDIWmXM7XTpsHOVTvCWGNKdNaBgdirYIOnd7lSlLMYDRlch1J8lIFiKNuVBRcHrJd/a45IhdMYcps1P98C/FeqvOIn/EhqQ==,iv:Q3OGKW/ngTSVFanlhIj/E/ao/CKnI3IMHj8mtOX0J4o=,tag:LuDL3QpaV/i/0FJ47hyBcQ==,type:str]", "sops": {"age": [{"enc": "-----BEGIN AGE ENCRYPTED FILE-----\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBiSjMveUpVb3ZpUWEzbWMy\ndkpxS2hTQjJ4YUw3TGwxY2xlLzFWZThZd0ZVCnpwVXNLcHl1eTVYaUVRR1ZMMnIy\nSmRCdmNUb0lmdTVJc3JPdFBWM3Y1eUUKLS0tIEVUb3pMWUpJQy8rRVpGQ1Z0VjJJ\nYXJNd1ZITmhtWk4rSEtlZWphN2VnbXMKFKKLBdgcIBaUa0Np+fpt5qRKorRICgPx\ni3e034CMe2Doee6Olb+9csQ9xhowII7gnWNwbEqTVZqERu/hdgfesw==\n-----END AGE ENCRYPTED FILE-----\n", "recipient": "age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9"}], "lastmodified": "2026-12-26T15:53:01Z", "mac": "ENC[AES256_GCM,data:s1qFOfu/xHtF7cabWGbuld0PWPT0ATK5SRRK+xQEoCqrbL7plitsEu/dkwDHfmRVNGpfJXKjnSPSt75OUhWISGc5ar1J3ZMjlHD7d0bSQLQU/CTANZB3vDBRYO2QXSwOC1V1mz+VCgdNjCROMIrZpEnk3c0uKfpL7ohzXXwDNZk=,iv:5lK+eFUE2blhoZUJ1pm4DKrzNZqRDGGXvUrzcTUCxm4=,tag:oP3kvu48M2rZtATVWhFtxA==,type:str]", "version": "3.13.1"}}
  commands:
  - run: terraform version -json
    env: {CHECKPOINT_DISABLE: '1', TF_IN_AUTOMATION: '1'}
    stdout: *version
  - run: sops decrypt --input-type=json --output-type=json ./app/a.auto.tfvars.json
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: sops decrypt --input-type=binary --output-type=binary ./app/secrets.tfvars
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-2
  - run: sops decrypt --input-type=binary --output-type=binary ./app/state.tfbackend
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-3
  - run: terraform init -input=false -no-color -backend-config=state.tfbackend -var-file=a.auto.tfvars.json -var-file=secrets.tfvars
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *init
  - run: terraform plan -input=false -no-color -json -refresh=false -lock=false -out=<plan> -var-file=a.auto.tfvars.json -var-file=secrets.tfvars
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform plan -input=false -no-color -json -lock-timeout=60s -out=<plan-refreshed> -var-file=a.auto.tfvars.json -var-file=secrets.tfvars
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *plan
  - run: terraform show -json -var-file=a.auto.tfvars.json -var-file=secrets.tfvars <plan-refreshed>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: *show
  - run: sops decrypt --input-type=json --output-type=json ./app/a.auto.tfvars.json
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt
  - run: sops decrypt --input-type=binary --output-type=binary ./app/secrets.tfvars
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-2
  - run: sops decrypt --input-type=binary --output-type=binary ./app/state.tfbackend
    env: {SOPS_DISABLE_VERSION_CHECK: '1'}
    stdout: *decrypt-3
  - run: terraform apply -input=false -no-color -json -lock-timeout=5m -var-file=a.auto.tfvars.json -var-file=secrets.tfvars <plan-refreshed>
    in: <root>/app
    env: {CHECKPOINT_DISABLE: '1', TF_DATA_DIR: <data>, TF_IN_AUTOMATION: '1'}
    stdout: |
      {"@level":"info","@message":"Terraform 1.15.5","@module":"terraform.ui","@timestamp":"<time>","terraform":"1.15.5","type":"version","ui":"1.3"}
      {"@level":"info","@message":"terraform_data.db: Plan to create","@module":"terraform.ui","@timestamp":"<time>","change":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"planned_change"}
      {"@level":"info","@message":"terraform_data.db: Creating...","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create"},"type":"apply_start"}
      {"@level":"info","@message":"terraform_data.db: Creation complete after <took> [id=<id-1>]","@module":"terraform.ui","@timestamp":"<time>","hook":{"resource":{"addr":"terraform_data.db","module":"","resource":"terraform_data.db","implied_provider":"terraform","resource_type":"terraform_data","resource_name":"db","resource_key":null},"action":"create","id_key":"id","id_value":"<id-1>","elapsed_seconds":0},"type":"apply_complete"}
      {"@level":"warn","@message":"Warning: Value for undeclared variable","@module":"terraform.ui","@timestamp":"<time>","diagnostic":{"severity":"warning","summary":"Value for undeclared variable","detail":"The root module does not declare a variable named \"sops\" but a value was found in file \"a.auto.tfvars.json\". If you meant to use this value, add a \"variable\" block to the configuration.\n\nTo silence these warnings, use TF_VAR_... environment variables to provide certain \"global\" settings to all configurations in your organization. To reduce the verbosity of these warnings, use the -compact-warnings option."},"type":"diagnostic"}
      {"@level":"info","@message":"Apply complete! Resources: 1 added, 0 changed, 0 destroyed.","@module":"terraform.ui","@timestamp":"<time>","changes":{"add":1,"change":0,"import":0,"remove":0,"action_invocation":0,"operation":"apply"},"type":"change_summary"}
      {"@level":"info","@message":"Outputs: 0","@module":"terraform.ui","@timestamp":"<time>","outputs":{},"type":"outputs"}
