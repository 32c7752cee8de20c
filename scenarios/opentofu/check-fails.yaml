description: A check with a data source fails. The stack is in sync, with a note that does not quote the check.
example: opentofu-basic
repository: octo-org/shop
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      check "network" {
        data "terraform_remote_state" "network" {
          backend  = "local"
          config   = { path = "network.json" }
          defaults = { ready = false }
        }
        assert {
          condition     = data.terraform_remote_state.network.outputs.ready
          error_message = "CANARY-check-message"
        }
      }
  - write: shop/network.json
    text: |
      {"version": 4, "serial": 1, "lineage": "network", "outputs": {}, "resources": []}
  - deploy: arranged
  - preview: recorded
