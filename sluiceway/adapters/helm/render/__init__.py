"""Renders a chart as a deploy will (``template.py``), and finds what differs between renders."""
