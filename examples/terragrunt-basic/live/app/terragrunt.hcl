include "root" {
  path = find_in_parent_folders("root.hcl")
}

dependency "database" {
  config_path  = "../database"
  mock_outputs = { id = "mock-id" }
}

inputs = {
  name   = "app"
  parent = dependency.database.outputs.id
}
