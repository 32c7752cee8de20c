terraform {
  source = "${get_parent_terragrunt_dir()}/modules//part"
}

remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "${get_parent_terragrunt_dir()}/states/${basename(get_terragrunt_dir())}.tfstate" }
}

inputs = { team = "shop" }
