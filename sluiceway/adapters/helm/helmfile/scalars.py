"""Loads YAML as helmfile 1 does. Unlike in helm's values files, ``yes`` and ``n`` are strings."""

import re
from typing import Any, ClassVar

import yaml

_RESOLVERS = {
    "null": r"~|null|Null|NULL|",
    "bool": r"true|True|TRUE|false|False|FALSE",
    "int": r"[-+]?(?:0[0-7]{0,20}|[1-9][0-9]{0,18}|0x[0-9a-fA-F]{1,16})",
    "float": r"[-+]?(?:\.[0-9]+|[0-9]{1,20}\.[0-9]*)(?:[eE][-+]?[0-9]{1,2})?",
    "merge": r"<<",
}
_TEXT_KEYS = ("version", "name", "namespace", "kubeContext", "set", "setString")
"""helmfile reads these keys of a release as they are spelled, even if they look like numbers."""


class _Loader(yaml.CSafeLoader):
    yaml_implicit_resolvers: ClassVar[dict[Any, Any]] = {}  # type: ignore[misc]


for _name, _pattern in _RESOLVERS.items():
    _Loader.add_implicit_resolver(
        f"tag:yaml.org,2002:{_name}", re.compile(f"(?:{_pattern})$"), None
    )


def load_document(text: str) -> dict[str, Any]:
    """Load a mapping whose size and depth the caller has checked. Raise ``yaml.YAMLError``."""
    document = yaml.load(text, _Loader) or {}  # noqa: S506 - a safe loader
    spelled = yaml.load(text, _SpellingLoader) or {}  # noqa: S506
    if isinstance(document.get("releases"), list):
        document["releases"] = list(map(_keep_spelling, document["releases"], spelled["releases"]))
    return document


class _SpellingLoader(yaml.CSafeLoader):
    """Reads every scalar as a string."""

    yaml_implicit_resolvers: ClassVar[dict[Any, Any]] = {  # type: ignore[misc]
        "<": [("tag:yaml.org,2002:merge", re.compile("<<$"))]
    }


def _keep_spelling(release: Any, spelled: Any) -> Any:
    if not isinstance(release, dict):
        return release
    keys = [key for key in _TEXT_KEYS if release.get(key) is not None]
    return release | {key: _respell(release[key], spelled[key]) for key in keys}


def _respell(node: Any, spelled: Any) -> Any:
    """Return ``node`` with each scalar as it is written. A null stays one."""
    if isinstance(node, list):
        return list(map(_respell, node, spelled))
    if isinstance(node, dict):
        return {key: _respell(value, spelled.get(key)) for key, value in node.items()}
    return None if node is None else spelled
