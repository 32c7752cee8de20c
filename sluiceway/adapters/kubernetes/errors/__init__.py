"""Why kubectl or helm failed, read from its stderr without letting a value out."""
