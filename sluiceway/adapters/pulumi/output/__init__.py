"""Parses what Pulumi prints: events, the state, the config and the saved plan."""
