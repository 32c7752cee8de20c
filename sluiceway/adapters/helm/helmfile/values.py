"""Converts a release's ``values``, ``secrets`` and ``set`` to ``valuesFiles`` and ``set``.

helmfile passes ``values`` in order, then ``secrets``, then ``set``. Sluiceway's ``set`` always
comes last, so an inline value that a later file overrides is dropped.
"""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.helm.chart.private_values import SMALLEST_WITH_EXPONENT
from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile, parse_mapping, read_text
from sluiceway.adapters.helm.helmfile.files import Helmfile, NotTaken
from sluiceway.adapters.json_trees import as_list, as_mapping

_PLAIN_KEY = re.compile(r"[A-Za-z_][A-Za-z0-9_-]*")
_UNESCAPED_DOT = re.compile(r"(?<!\\)\.")
_INTEGER = re.compile(r"0|-?[1-9][0-9]{0,17}")
_KEYWORDS = {"true": True, "false": False, "null": None}
_VALS_REFERENCE = re.compile(r"ref\+[a-z0-9]+://")


@dataclass
class Values:
    """All values of a release."""

    files: list[str] = field(default_factory=list)
    """Relative to the helmfile."""
    inline: dict[str, Any] = field(default_factory=dict)
    doubts: list[str] = field(default_factory=list)

    @property
    def settings(self) -> dict[str, Any]:
        """The inline values in the form of ``set``."""
        return dict(_flatten("", self.inline))


def read_values(helmfile: Helmfile, release: Mapping[str, Any]) -> Values:
    """Return all values of a release. Raise ``NotTaken`` if one can't be taken over."""
    handler = release.get("missingFileHandler", helmfile.content.get("missingFileHandler", "Error"))
    values = Values()
    for item in [*as_list(release.get("values")), *as_list(release.get("secrets"))]:
        if isinstance(item, dict):
            values.inline = merge(values.inline, _to_json_data(item))
            continue

        files = helmfile.match_files(str(item))
        if not files and (handler == "Error" or "://" in str(item)):
            raise NotTaken("has a values file that is not in the repo")
        for file in files:
            values.inline = _drop_overridden(values.inline, read_values_file(helmfile, file))
            values.files.append(file)

    for key in ("set", "setString"):
        for item in map(as_mapping, as_list(release.get(key))):
            tree = _read_set_item(item, values.doubts, is_typed=key == "set")
            values.inline = merge(values.inline, tree)

    if _VALS_REFERENCE.search(repr(values.inline)):
        raise NotTaken("has `ref+` references in its values")
    return values


def read_values_file(helmfile: Helmfile, name: str) -> dict[str, Any]:
    path = helmfile.resolve(name)
    if name.endswith(".gotmpl"):
        raise NotTaken(f"has values in the template {path}")

    text = read_text(helmfile.root / path, helmfile.root)
    if isinstance(text, str) and _VALS_REFERENCE.search(text):
        raise NotTaken(f"has `ref+` references in {path}")
    content = parse_mapping(text) if isinstance(text, str) else text
    if isinstance(content, UnreadableFile):
        raise NotTaken(f"has values that can't be read ({path}: {content.problem})")
    return content


def merge(base: Mapping[str, Any], override: Mapping[str, Any]) -> dict[str, Any]:
    """Merge as helm does: mappings key by key, and anything else as a whole."""
    merged = dict(base)
    for key, value in override.items():
        are_mappings = isinstance(value, dict) and isinstance(base.get(key), dict)
        merged[key] = merge(base[key], value) if are_mappings else value
    return merged


def _to_json_data(tree: dict[Any, Any]) -> dict[str, Any]:
    """Turn keys into strings, as helm does."""
    try:
        data: dict[str, Any] = json.loads(json.dumps(tree))
    except (TypeError, ValueError, RecursionError):
        raise NotTaken("has inline values that are not plain data") from None
    return data


def _drop_overridden(inline: Mapping[str, Any], later: Mapping[str, Any]) -> dict[str, Any]:
    remaining = {}
    for key, value in inline.items():
        if key not in later:
            remaining[key] = value
        elif isinstance(value, dict) and isinstance(later[key], dict):
            remainder = _drop_overridden(value, later[key])
            remaining.update({key: remainder} if remainder else {})
    return remaining


def _read_set_item(item: Mapping[str, Any], doubts: list[str], *, is_typed: bool) -> dict[str, Any]:
    name = str(item.get("name", ""))
    if not name or "file" in item or re.search(r"[\[\],=]", name):
        raise NotTaken(f"sets `{name}` from a file or inside a list")

    def convert(text: Any) -> Any:
        if not isinstance(text, str):
            raise NotTaken(f"sets `{name}` to a list or a mapping")
        if not is_typed or not _INTEGER.fullmatch(text):
            return _KEYWORDS.get(text.lower(), text) if is_typed else text
        if abs(int(text)) < SMALLEST_WITH_EXPONENT:
            return int(text)
        # From `--set` helm keeps such a number as it is, but not from a values file.
        doubts.append(f"`{name}` is now a string, because helm would write it with an exponent")
        return text

    if item.get("value"):
        value = convert(item["value"])
    elif item.get("values"):
        value = [convert(element) for element in as_list(item["values"])]
    else:
        # helmfile passes no flag for an empty value.
        return {}

    *parents, last = (key.replace("\\.", ".") for key in _UNESCAPED_DOT.split(name))
    tree = {last: value}
    for parent in reversed(parents):
        tree = {parent: tree}
    return tree


def _flatten(prefix: str, tree: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    for key, value in tree.items():
        if _PLAIN_KEY.fullmatch(str(key)):
            path = f"{prefix}.{key}" if prefix else str(key)
        else:
            path = prefix + '["' + str(key).replace('"', '\\"') + '"]'

        if isinstance(value, dict) and value:
            yield from _flatten(path, value)
        else:
            yield path, {"value": value} if isinstance(value, (dict, list)) else value
