variable "team" { type = string }
variable "name" { type = string }
variable "parent" { default = "none" }

resource "terraform_data" "part" {
  input = "${var.team}: ${var.name} in ${var.parent}"
}

output "id" { value = "${var.name}-1" }
