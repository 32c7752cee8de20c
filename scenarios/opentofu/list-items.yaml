description: >-
  Items of sets and lists are paired by likeness. Each object is a case, and its name says which. A line shows no value
  that the changed keys don't show.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
showValues: ['input[*].port', 'step[*].*', 'labels[*]', 'any.*[*]']
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/main.tf
    text: |
      terraform {
        required_providers {
          shelf = { source = "example.test/acme/shelf" }
        }
      }
      variable "next" { default = 0 }
      locals {
        rules = {
          set-gains-one  = [{ 443 = "web", 80 = "web", 8080 = "web" }, { 22 = "web", 443 = "web", 80 = "web", 8080 = "web" }]
          set-loses-one  = [{ 443 = "a", 80 = "b" }, { 80 = "b" }]
          set-item-moves = [{ 1 = "a", 2 = "b", 3 = "c" }, { 1 = "z", 2 = "b", 3 = "c" }]
        }
        steps = { list-reordered = [[1, 2, 3], [3, 1, 2]], list-gains-one = [[2, 1], [3, 2, 1]] }
      }
      resource "terraform_data" "rules" {
        for_each = local.rules
        input    = toset([for port, note in each.value[var.next] : { note = note, port = tonumber(port), open = true }])
      }
      resource "shelf_item" "steps" {
        for_each = local.steps
        name     = each.key
        dynamic "step" {
          for_each = each.value[var.next]
          content { port = step.value }
        }
      }
      resource "shelf_item" "scalars" {
        name   = "scalars"
        labels = [["a", "m"], ["m", "z"]][var.next]
        any = {
          in_place = [["b", "a", "b"], ["a", "a", "a"]][var.next]
          args     = [["--x", "--y=1"], ["--w", "--x", "--y=2"]][var.next]
          marked   = [["CANARY-secret-plain", "x"], [sensitive("CANARY-secret-marked"), "w", "x"]][var.next]
          env      = { name = "DB_PASSWORD", value = "CANARY-secret-${var.next}" }
        }
      }
      variable "unset" { default = null }
      resource "shelf_item" "created" {
        count     = var.next
        name      = "created"
        zone      = var.unset
        size      = shelf_item.scalars.revision
        secret_wo = "CANARY-secret-write-only"
        step {
          port = shelf_item.scalars.revision
          key  = "CANARY-secret-key"
        }
      }
      resource "shelf_item" "deferred" {
        name = "deferred"
        size = shelf_item.scalars.revision
        dynamic "step" {
          for_each = [1]
          content { port = shelf_item.scalars.revision }
        }
      }
  - deploy: arranged
  - {write: shop/next.auto.tfvars, text: next = 1}
  - preview: recorded
