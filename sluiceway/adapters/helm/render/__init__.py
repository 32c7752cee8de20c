"""The render of a chart as a deploy will make it, and what it draws."""
