"""The job log: a tool's output without secret values, terminal escapes or workflow commands."""
