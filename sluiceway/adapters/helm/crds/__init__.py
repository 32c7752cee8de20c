"""Custom kinds: a chart's ``crds``, and objects held against their definitions."""
