"""What the hooks of a deploy do, and whose their objects are."""
