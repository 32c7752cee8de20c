"""Cases that are data: a file for each test module, and in it a list for each test."""

from pathlib import Path

import yaml


def load_cases(name):
    """Return the lists of a file. A case that is a map gives the test's arguments, in its order."""
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    lists = yaml.load((Path(__file__).parent / f"{name}.yaml").read_bytes(), loader)  # noqa: S506 - a safe one
    return {key: [tuple(it.values()) if isinstance(it, dict) else it for it in cases] for key, cases in lists.items()}
