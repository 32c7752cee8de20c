"""The job log, which shows tools' output without secrets, terminal escapes or workflow commands."""
