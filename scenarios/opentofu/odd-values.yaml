description: >-
  Keys hold dots, blanks and quotes. Numbers differ beyond a float's reach, "1" becomes 1, and 1 becomes true. A null
  that appears is no change.
example: opentofu-shelf
repository: octo-org/shop
showInternals: true
values: true
stacks: [{path: shop, tool: <tool>, options: {localState: true}}]
steps:
  - write: shop/more.tf
    text: |
      resource "shelf_item" "odd" {
        name = "odd"
        tags = { "dot.key" = "1", "with space" = "1", "qu\"ote" = "1", same = "0" }
        any  = { big = 9007199254740993, fine = 0.1234567890123456789, text = "1", flag = 1, same = 1 }
      }
  - deploy: arranged
  - write: shop/more.tf
    text: |
      resource "shelf_item" "odd" {
        name = "odd"
        tags = { "dot.key" = "2", "with space" = "2", "qu\"ote" = "2", same = "0" }
        any  = { big = 9007199254740992, fine = 0.1234567890123456788, text = 1, flag = true, same = 1, unset = null }
      }
  - preview: recorded
