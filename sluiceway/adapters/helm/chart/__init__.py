"""A chart and its values as files in the checkout: reading, checking and building them. Nothing here asks a cluster."""
