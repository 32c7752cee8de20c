"""Previews, drift checks and deploys. This code is the same for every tool."""
