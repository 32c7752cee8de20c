"""CustomResourceDefinitions (CRDs): a chart's ``crds`` directories, and objects of custom kinds."""
