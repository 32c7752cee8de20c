"""A chart and its values as files: what they are, what they lack, and its private copy."""
