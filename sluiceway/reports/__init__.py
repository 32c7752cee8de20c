"""Renders rows as text, Markdown, JSON, JUnit XML and HTML.

``view`` and ``field_lines`` decide what a report contains and in which order. Each format only
decides how that looks. Nothing here reads a user's file, the clock or the network.
"""
