variable "postgres" {
  description = "The major version of the database."
  type        = number
}

# These two stand in for a cloud's database and a random_password. They need no provider.
resource "terraform_data" "database" {
  input      = "pg${var.postgres}.${terraform.workspace}.internal"
  depends_on = [terraform_data.password]
}

resource "terraform_data" "password" {
  input = sensitive(uuid())

  lifecycle {
    ignore_changes = [input]
  }
}

output "db_host" {
  value = terraform_data.database.output
}

output "db_password" {
  value     = terraform_data.password.output
  sensitive = true
}
