"""Reports as text, Markdown, JSON, JUnit XML and HTML.

``view`` decides what is said of a row and in which order; each format only decides how that looks. Nothing here reads
a file of the user's, a clock or the network.
"""
