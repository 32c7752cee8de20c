description: A value that is known only after the deploy stands in a list, a map, a set and two kinds of block.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "report" {
        name   = "report"
        any    = ["first", shelf_item.db.revision, "last"]
        tags   = { fixed = "1", revision = shelf_item.db.revision }
        labels = ["fixed", "r${shelf_item.db.revision}"]
        rule { note = "r${shelf_item.db.revision}" }
        step { port = 7 }
        step { note = "r${shelf_item.db.revision}" }
      }
  - deploy: arranged
  - {edit: shop/main.tf, old: = 10, new: = 20}
  - preview: recorded
