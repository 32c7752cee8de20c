"""Decides which values a row may show, and formats them.

Any value can be a secret, so rows show none by default. Users list the field paths that are safe
in ``dashboard.showValues``. Even then, only scalars that fit on one line are shown.
"""

import re
from collections.abc import Callable, Iterable
from typing import Any

from sluiceway.model.changes import ShownValue
from sluiceway.model.differences import count_common_ends
from sluiceway.model.path_patterns import POD_LISTS, POD_SPECS, Item, Step, parse_pattern
from sluiceway.model.paths import write_path
from sluiceway.model.trees import MISSING, Float

MAX_VALUE_LENGTH = 40
"""In code points. A longer value is shortened in the middle."""
_CONTEXT_LENGTH = 14

COMMON_PATHS = (
    "spec..containers[*].image",
    "spec..initContainers[*].image",
    "spec.replicas",
    "spec..resources.limits.*",
    "spec..resources.requests.*",
    'metadata.labels["helm.sh/chart"]',
    "rules[*].*[*]",
)
"""Values that are useful and not secret: images, replicas, resources, chart versions and RBAC."""

_ANY_POD_SPEC = "|".join(re.escape(write_path(path)) for path in POD_SPECS)
_ANY_POD_LIST = "|".join(POD_LISTS)
POD_SPEC_PREFIX = rf"(?:{_ANY_POD_SPEC})\.(?=(?:{_ANY_POD_LIST})\b)"
"""A regular expression for the path before a workload's containers or volumes. Rows omit it."""

# A list index with optional wildcards, such as `[0]` or `[1*]`.
_INDEX_GLOB = re.compile(r"(\[\**[0-9][0-9*]*\])")

_IMAGE = re.compile(
    r"(?P<name>(?:[\w.-]+:[0-9]+/)?[\w./-]{1,255})"
    r"(?P<tag>:[\w.-]{1,128})?"
    r"(?P<digest>@sha[0-9]+:[0-9a-f]{1,128})?"
)
_SHORT_DIGEST_LENGTH = len("@sha256:") + 12


class ShowValues:
    """Matches field paths against the patterns of ``dashboard.showValues``."""

    def __init__(self, globs: Iterable[str] = ()) -> None:
        self._patterns = tuple(re.compile(_translate_pattern(glob)) for glob in globs)

    def __call__(self, path: str) -> bool:
        """Check whether the value at a written path may be shown."""
        return any(pattern.fullmatch(path) for pattern in self._patterns)


def _translate_pattern(glob: str) -> str:
    """Translate a pattern into a regular expression that matches written paths."""
    try:
        pattern = parse_pattern(glob)
    except ValueError:
        # It is not a valid path, so match it as plain text with wildcards.
        return _translate_wildcards(glob)

    start = "".join(map(_write_step, pattern.steps)).removeprefix(".")
    regex = _translate_wildcards(start)

    has_named_item = any(isinstance(step, Item) and step.is_name for step in pattern.steps)
    if pattern.starts_in_pod_spec or has_named_item:
        regex = f"(?:{POD_SPEC_PREFIX})?{regex}"

    if pattern.deep_steps:
        end = "".join(map(_write_step, pattern.deep_steps))
        regex += r"(?:[.\[].*)?" + _translate_wildcards(end)
    return regex


def _write_step(step: Step) -> str:
    """Write a step of a pattern as it would appear in a row."""
    if isinstance(step, Item):
        return f"[{step.glob}]"

    needs_quotes = write_path([step.glob.replace("*", "_")]).startswith("[")
    # `["*"]` keeps its quotes, so that it matches only quoted keys.
    keeps_quotes = step.is_quoted and "*" in step.glob
    if needs_quotes or keeps_quotes:
        return write_path([step.glob])
    return f".{step.glob}"


def _translate_wildcards(glob: str) -> str:
    """Escape ``glob``, and let each ``*`` match any characters within one step."""
    regex = ""
    for part in _INDEX_GLOB.split(glob):
        # Within an index, a star matches only digits: `[1*]` must not match an item's name.
        wildcard = "[0-9]*" if _INDEX_GLOB.fullmatch(part) else r"[^.\[\]]*"
        regex += wildcard.join(map(re.escape, part.split("*")))
    return regex


def to_shown_value(path: str, before: Any, after: Any) -> ShownValue | None:
    """Format both sides of a changed field. Return None if either side may not be shown."""
    old, new = format_scalar(before), format_scalar(after)
    if old is None and new is None:
        return None
    if (old is None and before is not MISSING) or (new is None and after is not MISSING):
        return None
    return ShownValue(path, old, new)


def to_readable_value(path: str, before: Any, after: Any) -> ShownValue | None:
    """Like :func:`to_shown_value`, but never cut an image's tag or the part that changes."""
    shown = to_shown_value(path, before, after)
    if shown is None or not path.endswith(".image"):
        return shown

    old_image, new_image = _parse_image(before), _parse_image(after)
    old = _shorten_image(old_image, new_image or old_image) if old_image else shown.old
    new = _shorten_image(new_image, old_image or new_image) if new_image else shown.new
    return ShownValue(path, old, new)


def format_scalar(value: Any) -> str | None:
    """Format a one-line string, a number or a boolean. Return None for any other value."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int | float | Float):
        return shorten(str(value))
    if isinstance(value, str) and value.isprintable():
        return shorten(value)
    return None


def shorten(text: str) -> str:
    """Cut out the middle of a string that is longer than :data:`MAX_VALUE_LENGTH`."""
    if len(text) <= MAX_VALUE_LENGTH:
        return text
    return _remember_original(f"{text[:19]}…{text[-20:]}", text)


def mask_pair(old: str, new: str, mask_secrets: Callable[[str], str]) -> tuple[str, str]:
    """Mask two shown values. If they then look the same, cut them around their difference."""
    shown = mask_value(old, mask_secrets), mask_value(new, mask_secrets)
    old, new = _get_original(old), _get_original(new)
    if shown[0] != shown[1] or old == new:
        return shown

    masked_old, masked_new = mask_secrets(old), mask_secrets(new)
    if masked_old == masked_new:
        return shown
    if (masked_old, masked_new) != (old, new):
        # The part that differs may be the secret that the new one replaces.
        return "***", shown[1]

    start = max(0, count_common_ends(old, new)[0] - _CONTEXT_LENGTH)
    return _excerpt(old, start), _excerpt(new, start)


def _excerpt(text: str, start: int) -> str:
    end = start + MAX_VALUE_LENGTH - len("……")
    return ("…" if start else "") + text[start:end] + ("…" if end < len(text) else "")


def _get_original(shown: str) -> str:
    return shown.original if isinstance(shown, _Shortened) else shown


def mask_value(shown: str, mask_secrets: Callable[[str], str]) -> str:
    """Mask the secrets in a shown value. The result is a plain string without the original."""
    original = _get_original(shown)
    # A boolean reveals nothing, even if some secret has the same text.
    masked = original if original in {"true", "false"} else mask_secrets(original)
    if masked == original:
        return str(shown)
    return str(shorten(masked))


class _Shortened(str):
    """A shortened value. Masking needs the original, because a cut secret is not recognisable."""

    __slots__ = ("original",)
    original: str


def _remember_original(shown: str, original: str) -> str:
    if shown == original:
        return original
    shortened = _Shortened(shown)
    shortened.original = original
    return shortened


def _parse_image(value: Any) -> re.Match[str] | None:
    return _IMAGE.fullmatch(value) if isinstance(value, str) else None


def _shorten_image(image: re.Match[str], other_image: re.Match[str]) -> str:
    """Shorten an image's name and digest, unless that would hide how the two images differ."""
    name, tag, digest = image.groups("")
    other_name, _, other_digest = other_image.groups("")

    if name == other_name:
        name = shorten(name)

    short_digest = digest[:_SHORT_DIGEST_LENGTH]
    would_hide_change = digest != other_digest and other_digest.startswith(short_digest)
    if short_digest != digest and not would_hide_change:
        digest = f"{short_digest}…"
    return _remember_original(f"{name}{tag}{digest}", image[0])
