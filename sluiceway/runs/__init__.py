"""Previews, drift checks and deploys of stacks, the same for every tool."""
