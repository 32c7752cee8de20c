"""The preview: what a deploy would change."""
