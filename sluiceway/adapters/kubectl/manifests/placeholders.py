"""Replaces ``${NAME}`` in a stack's sources with the values of its ``set``.

In YAML, only the scalars that contain a listed name are rewritten, as JSON. So a value can't change
the structure of a document, and all other text reaches kubectl or kustomize as it was written.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import yaml

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.manifests.documents import BYTE_ORDER_MARK, split_chunks
from sluiceway.adapters.kubectl.manifests.manifest import MAX_SET_BYTES, Manifest
from sluiceway.adapters.kubernetes import ciphertext, gojson
from sluiceway.adapters.kubernetes.objects import LiveObject, walk_nodes
from sluiceway.model.reasons import Reason
from sluiceway.model.settings import SettingValue
from sluiceway.model.text import join_names

_PLACEHOLDER = re.compile(r"\$\{([A-Za-z_][A-Za-z0-9_]*)\}")
_JSON_STRING = re.compile(r'(?P<string>"(?>[^"\\]|\\.)*+")(?P<colon>\s*+:)?')
_YAML_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)

_INLINE_YAML_KEYS = frozenset(
    {"patch", "patches", "patchesstrategicmerge", "jsonop", "generators", "transformers"}
)
"""In kustomize's configuration, a string under one of these keys can be a YAML document."""


def is_valid_name(name: str) -> bool:
    return _PLACEHOLDER.fullmatch(format_placeholder(name)) is not None


def format_placeholder(name: str) -> str:
    return f"${{{name}}}"


def placeholders_to_globs(path: str) -> str:
    return _PLACEHOLDER.sub("*", path)


class Placeholders:
    """Fills in the settings of one stack, and remembers which of them were used."""

    def __init__(self, settings: Mapping[str, SettingValue]) -> None:
        self._settings = settings
        self._used_names: set[str] = set()

    def __bool__(self) -> bool:
        return bool(self._settings)

    def appear_in(self, text: str) -> bool:
        return bool(self._settings) and any(self._find_names(text))

    def fill_text(self, text: str) -> str:
        """Replace each listed name, in one pass, so that a value is never searched itself."""
        return _PLACEHOLDER.sub(self._replace_match, text)

    def fill_yaml(self, text: str, *, is_kustomize_config: bool = False) -> str:
        """Fill the strings of a YAML or JSON text. One that can't be parsed stays as it is."""
        if not self.appear_in(text):
            return text
        chunks = split_chunks(text.removeprefix(BYTE_ORDER_MARK).replace("\r\n", "\n"))
        filled = "".join(self._fill_document(chunk, is_kustomize_config) for chunk in chunks)
        # split_chunks has added a line break, which would be part of a final block scalar.
        return filled if text.endswith("\n") else filled.removesuffix("\n")

    def check_result(self, manifests: Iterable[Manifest], stack_path: str) -> None:
        """Raise if a listed placeholder is left in the rendered set, or a name was not used."""
        if not self._settings:
            return
        inserted = [text for text in self._list_inserted_strings() if self.appear_in(text)]
        for manifest in manifests:
            for text in _list_strings(manifest):
                if name := self._find_unfilled_name(text, inserted):
                    raise StepFailed(_left_over_reason(name, manifest))

        if unused := [name for name in self._settings if name not in self._used_names]:
            placeholders = join_names([format_placeholder(name) for name in unused])
            reason = Reason(
                "preparation-failed",
                f"set lists {join_names(unused)}, but no manifest of {stack_path} uses "
                f"{placeholders}",
                "Use the placeholder in a string of a manifest, or remove the name from set.",
                names={"setting": ", ".join(unused), "path": stack_path},
            )
            raise StepFailed(reason)

    def _find_names(self, text: str) -> Iterator[str]:
        return (match[1] for match in _PLACEHOLDER.finditer(text) if match[1] in self._settings)

    def _find_unfilled_name(self, text: str, inserted: Iterable[str]) -> str | None:
        """Return a listed name in ``text`` that is not just a part of an ``inserted`` value."""
        for value in sorted(inserted, key=len, reverse=True):
            text = text.replace(value, " ")
        return next(self._find_names(text), None)

    def _list_inserted_strings(self) -> Iterator[str]:
        for setting in self._settings.values():
            yield _to_string(setting.value)
            yield from _walk_strings(setting.value)

    def _replace_match(self, match: re.Match[str]) -> str:
        name = match[1]
        if name not in self._settings:
            return match[0]
        self._used_names.add(name)
        return _to_string(self._settings[name].value)

    def _fill_document(self, text: str, is_kustomize_config: bool) -> str:
        if not self.appear_in(text):
            return text
        try:
            scalars = [scalar for scalar in _parse_scalars(text) if self.appear_in(scalar.value)]
        except yaml.YAMLError:
            # Several JSON values in a row are not YAML. Other text is refused when it is parsed.
            is_json = text.removeprefix("---").lstrip().startswith("{")
            return _JSON_STRING.sub(self._replace_json_string, text) if is_json else text

        pieces = []
        position = 0
        for scalar in scalars:
            value = self._fill_scalar(scalar, is_kustomize_config)
            pieces += [text[position : scalar.start], scalar.properties, _to_json(value)]
            # A block scalar includes its line breaks. Keeping them keeps the line numbers too.
            if scalar.is_block:
                pieces.append("\n" * text.count("\n", scalar.start, scalar.end))
            position = scalar.end
        return "".join(pieces) + text[position:]

    def _replace_json_string(self, match: re.Match[str]) -> str:
        if not self.appear_in(match["string"]):
            return match[0]
        try:
            text = json.loads(match["string"])
        except ValueError:
            return match[0]
        value = self.fill_text(text) if match["colon"] else self._fill_value(text)
        return _to_json(value) + (match["colon"] or "")

    def _fill_scalar(self, scalar: "_Scalar", is_kustomize_config: bool) -> Any:
        text = scalar.value
        if scalar.parent_key is None:
            return self.fill_text(text)
        if is_kustomize_config and scalar.parent_key == "literals":
            key, equals, value = text.partition("=")
            if equals:
                return format_literal(self.fill_text(key), self.fill_text(_unquote_literal(value)))
        if is_kustomize_config and scalar.parent_key in _INLINE_YAML_KEYS and ":" in text:
            # An inline plugin has literals and patches of its own, but a patch is plain YAML.
            is_plugin = scalar.parent_key in ("generators", "transformers")
            return self.fill_yaml(text, is_kustomize_config=is_plugin)
        return self._fill_value(text)

    def _fill_value(self, text: str) -> Any:
        """Fill a string. One that is just the placeholder of a literal takes its type."""
        filled = self.fill_text(text)
        match = _PLACEHOLDER.fullmatch(text)
        setting = self._settings.get(match[1]) if match else None
        return setting.value if setting and setting.is_literal else filled


def format_literal(key: str, value: str) -> str:
    """Return a literal for a generator. kustomize removes one pair of quotes from its value."""
    return f'{key}="{value}"'


def unlisted_placeholder_notes(
    manifests: Iterable[Manifest], listed: Mapping[str, SettingValue]
) -> Iterator[str]:
    """Warn of a placeholder in an image. Elsewhere one may be meant, for example in a script."""
    for manifest in manifests:
        if "${" not in manifest.text or manifest.is_secret:
            continue
        names = _PLACEHOLDER.findall(" ".join(_find_images(manifest.tree)))
        if unlisted := [name for name in dict.fromkeys(names) if name not in listed]:
            placeholders = join_names([format_placeholder(name) for name in unlisted])
            yield (
                f"{manifest.location}: an image of {manifest.kind} {manifest.name} contains "
                f"{placeholders}, which is deployed as it is written. To fill it in, list "
                f"{join_names(unlisted)} under set"
            )


# Finding the scalars of a document


@dataclass(frozen=True, slots=True)
class _Scalar:
    """A scalar, and its position in the text."""

    value: str
    start: int
    end: int
    properties: str
    """The anchor and the tag, which are part of the text between ``start`` and ``end``."""
    is_block: bool
    parent_key: str | None
    """The nearest key above the scalar in lower case, or None if the scalar is a key itself."""


@dataclass(slots=True)
class _OpenCollection:
    is_map: bool
    key: str
    """The key of the map's current entry, or the key under which the list is."""
    child_count: int = 0


def _parse_scalars(text: str) -> Iterator[_Scalar]:
    collections = [_OpenCollection(is_map=False, key="")]
    for event in yaml.parse(text, Loader=_YAML_LOADER):
        if isinstance(event, yaml.CollectionEndEvent):
            collections.pop()
        if not isinstance(event, yaml.NodeEvent):
            continue

        parent = collections[-1]
        is_key = parent.is_map and parent.child_count % 2 == 0
        parent.child_count += 1
        if isinstance(event, yaml.CollectionStartEvent):
            is_map = isinstance(event, yaml.MappingStartEvent)
            collections.append(_OpenCollection(is_map, parent.key))
        elif isinstance(event, yaml.ScalarEvent) and event.start_mark and event.end_mark:
            if is_key:
                parent.key = event.value.casefold()
            anchor = f"&{event.anchor} " if event.anchor else ""
            tag = f"!<{event.tag}> " if event.tag else ""
            yield _Scalar(
                event.value,
                start=event.start_mark.index,
                end=event.end_mark.index,
                properties=anchor + tag,
                is_block=event.style in ("|", ">"),
                parent_key=None if is_key else parent.key,
            )


# Values


def _to_string(value: Any) -> str:
    return str(value) if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _to_json(value: Any) -> str:
    try:
        return gojson.dump(value, MAX_SET_BYTES).removesuffix("\n")
    except (OverflowError, RecursionError):
        what = "A value of set is too large, or nested too deep, for a manifest"
        raise StepFailed(Reason("preparation-failed", what, "Make it smaller.")) from None


def _unquote_literal(value: str) -> str:
    is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
    return value[1:-1] if is_quoted else value


def _list_strings(manifest: Manifest) -> Iterator[str]:
    yield from _walk_strings(manifest.tree)
    for data in ciphertext.decode_base64_fields(LiveObject(manifest.tree)):
        yield data.decode("utf-8", "replace")


def _walk_strings(tree: Any) -> Iterator[str]:
    """Yield all keys and strings."""
    for node in walk_nodes(tree):
        if isinstance(node, str):
            yield node
        elif isinstance(node, dict):
            yield from node


def _find_images(tree: Any) -> Iterator[str]:
    for node in walk_nodes(tree):
        if isinstance(node, dict) and isinstance(node.get("image"), str):
            yield node["image"]


def _left_over_reason(name: str, manifest: Manifest) -> Reason:
    return Reason(
        "preparation-failed",
        f"{manifest.location}: {manifest.kind} {manifest.name} still contains "
        f"{format_placeholder(name)} after set was applied",
        "A placeholder is not filled in inside base64 or in a remote base. Move it to a plain "
        "string in this repo, for example to stringData or to a patch.",
        names={"setting": name, "kind": manifest.kind, "object": manifest.name},
    )
