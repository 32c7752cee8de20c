"""The catalog of all messages."""
