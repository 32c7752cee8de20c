"""The live objects of a release, and what a deploy does to them (decision 0124)."""
