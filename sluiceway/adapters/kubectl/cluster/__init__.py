"""Running kubectl for one stack, and reading what it prints."""
