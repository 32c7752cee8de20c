"""Loads ``yaml_cases.yaml``, with another reader than the one that the cases test."""

from pathlib import Path
from typing import Any

import yaml

from sluiceway.model.trees import Float


class _Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
    pass


_Loader.add_constructor("!float", lambda _loader, node: Float(node.value))

CASES: dict[str, Any] = yaml.load(Path(__file__).with_suffix(".yaml").read_bytes(), _Loader)  # noqa: S506 - a safe one
