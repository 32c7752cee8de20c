"""Objects that were applied client-side before: what a server-side dry run hides or refuses of them."""
