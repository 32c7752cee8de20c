description: >-
  Which providers are linked from the checkout or from an earlier stack, when init gets a plugin cache of its own, and how
  its edits of a lock file are undone. The stacks run in the order of their names. The providers are not programs, so
  each plan that needs one fails.
example: opentofu-basic
repository: octo-org/shop
showInternals: true
keep: ['<root>/*/.terraform.lock.hcl', '<data>/providers/*/*/*/*/*/']
stacks:
  - {path: a-in-checkout, name: first, tool: <tool>}
  - {path: a-in-checkout, name: second, tool: <tool>, options: {workspace: second}}
  - {path: b-no-checksums, name: first, tool: <tool>}
  - {path: b-no-checksums, name: second, tool: <tool>, options: {workspace: second}}
  - {path: c-other-version, tool: <tool>}
  - {path: d-other-provider, tool: <tool>}
  - {path: e-no-lock-file, tool: <tool>}
  - {path: f-partly-locked, tool: <tool>}
  - {path: g-after-killed-run, tool: <tool>}
  - {path: h-edited-since-killed-run, tool: <tool>}
steps:
  - remove: shop
  - {write: mirror/example.test/acme/box/1.0.0/linux_amd64/terraform-provider-box, text: first}
  - {write: mirror/example.test/acme/box/2.0.0/linux_amd64/terraform-provider-box, text: second}
  - {write: mirror/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate, text: crate}

  # Of the checkout's packages, only the locked version is linked.
  - write: a-in-checkout/main.tf
    text: &box |
      terraform {
        required_providers {
          box = { source = "example.test/acme/box" }
        }
      }
  - write: a-in-checkout/.terraform.lock.hcl
    text: |
      provider "example.test/acme/box" {
        version = "1.0.0"
        hashes = [
          "h1:VZysdgow/Dhi4FIwx6Vnjld2ssp9E/FEc2mFN84m1yE=",
          "zh:0000000000000000000000000000000000000000000000000000000000000000",
        ]
      }
  - {write: a-in-checkout/.terraform/providers/example.test/acme/box/1.0.0/linux_amd64/terraform-provider-box, text: first}
  - {write: a-in-checkout/.terraform/providers/example.test/acme/box/1.0.0/linux_amd64.lock, text: no package}
  - {write: a-in-checkout/.terraform/providers/example.test/acme/box/2.0.0/linux_amd64/terraform-provider-box, text: second}
  - {write: a-in-checkout/.terraform/providers/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate, text: crate}
  # Both workspaces share the fetched modules. The last two entries are not valid.
  - write: a-in-checkout/.terraform/modules/modules.json
    text: '{"Modules": [{"Key": "", "Source": "", "Dir": "."}, {"Key": 1, "Dir": "."}, {"Key": "a", "Dir": 1}]}'

  # The first init adds the checksum, which the second one gets again. Its copy is replaced by a link.
  - {write: b-no-checksums/main.tf, text: *box}
  - {write: b-no-checksums/.terraform.lock.hcl, text: 'provider "example.test/acme/box" { version = "1.0.0" }'}

  # The checksum of the first version does not make it fit.
  - {write: c-other-version/main.tf, text: *box}
  - write: c-other-version/.terraform.lock.hcl
    text: |
      provider "example.test/acme/box" {
        version = "2.0.0"
        hashes  = ["h1:VZysdgow/Dhi4FIwx6Vnjld2ssp9E/FEc2mFN84m1yE=", "h1:ZnHEZMNC0l3+k3OkdF7U936MGBn1OOnSbRjFumjXCUg="]
      }

  # Its code does not name the first provider, so init can't unpack that one again.
  - write: d-other-provider/main.tf
    text: &crate |
      terraform {
        required_providers {
          crate = { source = "example.test/acme/crate" }
        }
      }
  - write: d-other-provider/.terraform.lock.hcl
    text: &locked-crate |
      provider "example.test/acme/crate" {
        version = "1.0.0"
        hashes  = ["h1:h8LFLACbKtZIXP7VrlnbmJuAs/GRTjYNlpYPwSRb59s="]
      }
  - {write: d-other-provider/.terraform/providers/example.test/acme/crate/1.0.0/linux_amd64/terraform-provider-crate, text: crate}

  # A new lock file stays.
  - {write: e-no-lock-file/main.tf, text: *crate}

  # The lock file lacks the provider that the code names.
  - {write: f-partly-locked/main.tf, text: *box}
  - {write: f-partly-locked/.terraform.lock.hcl, text: *locked-crate}

  # A killed run has left its edit of a lock file that was a link. This init edits it further.
  - {write: g-after-killed-run/main.tf, text: *crate}
  - {write: g-after-killed-run/.terraform.lock.hcl, text: '# completed'}
  - {write: common.lock.hcl, text: '# original'}
  - write: g-after-killed-run/.terraform/sluiceway-lock-file.json
    text: '{"original": "# original", "link": "../common.lock.hcl", "completed": "# completed"}'

  - {write: h-edited-since-killed-run/main.tf, text: '# No provider.'}
  - {write: h-edited-since-killed-run/.terraform.lock.hcl, text: '# edited by the user'}
  - write: h-edited-since-killed-run/.terraform/sluiceway-lock-file.json
    text: '{"original": "# original", "link": "", "completed": "# completed"}'
  - {preview: recorded, environment: {TF_CLI_ARGS_init: -plugin-dir=../mirror}}
