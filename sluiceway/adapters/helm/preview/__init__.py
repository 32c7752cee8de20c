"""The preview: what a deploy would change. Start reading at ``row.py``."""
