"""GitHub Actions as far as our workflows and our action use it, and the tests of the action."""
