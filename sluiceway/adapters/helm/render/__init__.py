"""Rendering a chart as a deploy will, and finding the values that it draws at random."""
