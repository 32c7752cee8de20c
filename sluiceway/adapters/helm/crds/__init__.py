"""CustomResourceDefinitions: a chart's ``crds`` directory, and custom objects checked against their definitions."""
