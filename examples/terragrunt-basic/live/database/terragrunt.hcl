include "root" {
  path = find_in_parent_folders("root.hcl")
}

dependency "network" {
  config_path  = "../network"
  mock_outputs = { id = "mock-id" }
}

inputs = {
  name   = "database"
  parent = dependency.network.outputs.id
}
