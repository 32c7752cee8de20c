"""Reads the files of a Pulumi project. No module here needs a backend, except ``stack_file``."""
