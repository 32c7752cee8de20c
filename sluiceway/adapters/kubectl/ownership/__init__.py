"""Field ownership, read from managed fields: takeovers, drift and conflicts."""
