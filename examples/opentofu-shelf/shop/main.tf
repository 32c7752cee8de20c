terraform {
  required_providers {
    shelf = { source = "example.test/acme/shelf" }
  }
}

resource "shelf_item" "db" {
  name     = "db"
  zone     = "north" # can't be changed in place
  size     = 10
  password = "CANARY-credentials-password"
}

resource "shelf_item" "app" {
  name = "app"
  tags = { banner = "CANARY-app-banner", db = shelf_item.db.id }
}
