"""Copies a stack file to the private directory, with other values for some config keys.

A copy in YAML keeps every other scalar as it was written, so Pulumi reads it as in the original.
But Pulumi drops a string's leading line break from YAML, and fails on some other strings. If a new
value may be one of those, the copy is JSON.
"""

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.encrypted_files import display_path
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.private_files import create_plan_file
from sluiceway.adapters.pulumi.project.project_file import MAX_FILE_BYTES, InvalidFile, read_nodes
from sluiceway.model.reasons import Reason

_STRING_TAG = "tag:yaml.org,2002:str"
_MAP_TAG = "tag:yaml.org,2002:map"
_MERGE_TAG = "tag:yaml.org,2002:merge"
_NULL_TAG = "tag:yaml.org,2002:null"
_JSON_LITERAL = re.compile(r"true|false|-?(?:0|[1-9][0-9]{0,14})(?:\.[0-9]+)?")

_Entries = dict[str, yaml.Node]


def full_config_key(key: str, project_name: str) -> str:
    """Return ``namespace:name`` for any of the three spellings of a key."""
    return key.replace(":config:", ":", 1) if ":" in key else f"{project_name}:{key}"


def copy_with_config(
    workplace: Workplace, stack_file: Path, project_name: str, values: Mapping[str, Any]
) -> Path:
    """Return the copy. ``values`` has full keys, and None removes a key."""
    new_config = {key: value for key, value in values.items() if value is not None}
    needs_json = stack_file.suffix == ".json" or not _is_safe_in_yaml(new_config)
    try:
        sections = _read_entries(read_nodes(stack_file))
        kept_config = {
            key: node
            for key, node in _read_entries(sections.get("config")).items()
            if full_config_key(key, project_name) not in values
        }
        write = _write_json if needs_json else _write_yaml
        content = write(sections, kept_config, new_config)
    except InvalidFile as error:
        raise StepFailed(_invalid_file_reason(workplace, stack_file, error.problem)) from None
    except RecursionError:
        problem = "has aliases that are circular or nested too deeply: flatten it"
        raise StepFailed(_invalid_file_reason(workplace, stack_file, problem)) from None

    copy = create_plan_file(workplace.private, "stack.json" if needs_json else "stack.yaml")
    copy.write_text(content, "utf-8")
    return copy


def _is_safe_in_yaml(value: Any) -> bool:
    if isinstance(value, dict):
        return all(map(_is_safe_in_yaml, (*value, *value.values())))
    if isinstance(value, list):
        return all(map(_is_safe_in_yaml, value))
    return not isinstance(value, str) or (value.isprintable() and value != "<<")


def _read_entries(mapping: yaml.Node | None) -> _Entries:
    """Return the entries of a mapping, including those that ``<<`` merges into it."""
    entries: _Entries = {}
    visited: set[int] = set()
    pending = [] if mapping is None or mapping.tag == _NULL_TAG else [mapping]
    while pending:
        node = pending.pop()
        if id(node) in visited:
            continue
        visited.add(id(node))
        if not isinstance(node, yaml.MappingNode):
            raise InvalidFile("has something else where Pulumi expects a mapping: fix it")

        own_entries: _Entries = {}
        for key, value in node.value:
            if key.tag == _MERGE_TAG:
                pending += (
                    reversed(value.value) if isinstance(value, yaml.SequenceNode) else [value]
                )
            elif not isinstance(key, yaml.ScalarNode) or key.value in own_entries:
                raise InvalidFile("has a key that is repeated or is not a string: fix it")
            else:
                own_entries[key.value] = value
        for name, value in own_entries.items():
            entries.setdefault(name, value)
    return entries


def _write_yaml(sections: _Entries, kept_config: _Entries, new_config: Mapping[str, Any]) -> str:
    # JSON is YAML, and quotes each string, so that none is taken for a number.
    new_nodes = yaml.compose(json.dumps(new_config, ensure_ascii=False), yaml.CSafeLoader)
    config = _make_mapping(kept_config | _read_entries(new_nodes))
    return yaml.serialize(_make_mapping(sections | {"config": config}), Dumper=yaml.CSafeDumper)


def _make_mapping(entries: _Entries) -> yaml.MappingNode:
    pairs = [(yaml.ScalarNode(_STRING_TAG, key), value) for key, value in entries.items()]
    return yaml.MappingNode(_MAP_TAG, pairs)


def _write_json(sections: _Entries, kept_config: _Entries, new_config: Mapping[str, Any]) -> str:
    # Aliases can multiply a file's nodes without limit.
    node_budget = iter(range(MAX_FILE_BYTES))
    document = _to_data(
        _make_mapping(sections | {"config": _make_mapping(kept_config)}), node_budget
    )
    document["config"].update(new_config)
    return json.dumps(document, indent=2)


def _to_data(node: yaml.Node, node_budget: Iterator[int]) -> Any:
    if next(node_budget, None) is None:
        raise InvalidFile("is too large with its aliases expanded: use fewer")
    if isinstance(node, yaml.SequenceNode):
        return [_to_data(item, node_budget) for item in node.value]
    if not isinstance(node, yaml.ScalarNode):
        return {key: _to_data(value, node_budget) for key, value in _read_entries(node).items()}

    if node.tag == _NULL_TAG:
        return None
    literal = node.value.lower()
    is_literal = node.tag != _STRING_TAG and _JSON_LITERAL.fullmatch(literal)
    return json.loads(literal) if is_literal else node.value


def _invalid_file_reason(workplace: Workplace, stack_file: Path, problem: str) -> Reason:
    file = display_path(stack_file, workplace.root)
    what = f"The values of `set` can't be added to {file}"
    return Reason("preparation-failed", what, f"It {problem}.", names={"file": file})
