"""Reading what helm's diff plugin prints."""
