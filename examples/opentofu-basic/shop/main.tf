resource "terraform_data" "settings" {
  input = { greeting = "CANARY-settings-greeting", pages = 2 }
}

resource "terraform_data" "login" {
  input = sensitive("CANARY-credentials-token")
}
