"""What the kubectl and Helm adapters share: Kubernetes objects, their YAML, their comparison and their errors."""
