"""Finds the dashboard issue, reads its edit history, and writes its body and comments."""
