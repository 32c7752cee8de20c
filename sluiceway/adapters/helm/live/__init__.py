"""The objects in the cluster, and what a deploy does to them."""
