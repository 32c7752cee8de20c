"""What may be shown of a value: only what ``dashboard.showValues`` names, and only one-line scalars."""

import re
from collections.abc import Callable, Iterable
from typing import Any

from sluiceway.model.changes import ShownValue
from sluiceway.model.path_patterns import POD_LISTS, POD_SPECS, Item, Step, parse_pattern
from sluiceway.model.paths import write_path
from sluiceway.model.trees import MISSING, Float

MAX_VALUE_LENGTH = 40
"""Code points that are shown whole; past that the first 19, an ellipsis, the last 20."""

COMMON_PATHS = (
    "spec..containers[*].image",
    "spec..initContainers[*].image",
    "spec.replicas",
    "spec..resources.limits.*",
    "spec..resources.requests.*",
    'metadata.labels["helm.sh/chart"]',
    "rules[*].*[*]",
)
"""What everybody wants to see and nobody keeps secret: images, replicas, resources, chart versions, RBAC rules."""

POD_SPEC_PREFIX = rf"(?:{'|'.join(re.escape(write_path(path)) for path in POD_SPECS)})\.(?=(?:{'|'.join(POD_LISTS)})\b)"
"""The way to the containers and volumes of a workload, which a row leaves out."""

_BY_INDEX = re.compile(r"(\[\**[0-9][0-9*]*\])")
_IMAGE = re.compile(
    r"((?:[\w.-]+:[0-9]+/)?[\w./-]{1,255})(:[\w.-]{1,128})?(@sha[0-9]+:[0-9a-f]{1,128})?"
)


class ShowValues:
    """The globs of ``dashboard.showValues``: ``*`` stands for a run of characters inside one name.

    ``..`` stands for any depth. A glob may begin where the row does.
    """

    def __init__(self, globs: Iterable[str] = ()) -> None:
        self._patterns = tuple(re.compile(_expression(glob)) for glob in globs)

    def __call__(self, path: str) -> bool:
        """Tell whether the value at a written property path may be shown."""
        return any(pattern.fullmatch(path) for pattern in self._patterns)


def _expression(glob: str) -> str:
    """Return a regular expression over written paths. A glob that is no path is matched as text."""
    try:
        pattern = parse_pattern(glob)
    except ValueError:
        return _starred(glob)
    names_an_item = any(isinstance(step, Item) and step.is_name for step in pattern.steps)
    prefix = f"(?:{POD_SPEC_PREFIX})?" if pattern.starts_in_pod_spec or names_an_item else ""
    start, deep = (
        "".join(map(_as_written, steps)) for steps in (pattern.steps, pattern.deep_steps)
    )
    return (
        prefix
        + _starred(start.removeprefix("."))
        + (rf"(?:[.\[].*)?{_starred(deep)}" if deep else "")
    )


def _as_written(step: Step) -> str:
    """Write a step as a row would. A key with a wildcard keeps its quotes, so `*` matches no more than it names."""
    if isinstance(step, Item):
        return f"[{step.glob}]"
    is_plain = not write_path([step.glob.replace("*", "_")]).startswith("[")
    if is_plain and not (step.is_quoted and "*" in step.glob):
        return f".{step.glob}"
    return write_path([step.glob])


def _starred(glob: str) -> str:
    """Beside the digits of an index a star stands for digits: ``[1*]`` lets out no item by its name."""
    stars = (r"[^.\[\]]*", "[0-9]*")
    return "".join(
        stars[at % 2].join(map(re.escape, part.split("*")))
        for at, part in enumerate(_BY_INDEX.split(glob))
    )


class Shortened(str):
    """A value that is cut for display. A secret can only be found in the ``whole``, which no report prints."""

    __slots__ = ("whole",)
    whole: str


def mask_value(shown: str, mask_secrets: Callable[[str], str]) -> str:
    """Return a shown value without secrets, as a plain string. ``true`` and ``false`` give none away."""
    whole = shown.whole if isinstance(shown, Shortened) else shown
    clean = whole if whole in {"true", "false"} else mask_secrets(whole)
    return str(shown if clean == whole else shorten(clean))


def _cut(shown: str, whole: str) -> str:
    if shown == whole:
        return whole
    cut = Shortened(shown)
    cut.whole = whole
    return cut


def to_shown_value(path: str, before: Any, after: Any) -> ShownValue | None:
    """Return how the two sides of a changed path are shown, or None when one of them may not be."""
    old, new = format_scalar(before), format_scalar(after)
    hidden = (before is not MISSING and old is None) or (after is not MISSING and new is None)
    return None if hidden or (old is None and new is None) else ShownValue(path, old, new)


def to_readable_value(path: str, before: Any, after: Any) -> ShownValue | None:
    """Return :func:`to_shown_value`, but an image cut only where that hides neither its tag nor what changes."""
    shown = to_shown_value(path, before, after)
    old, new = (
        _IMAGE.fullmatch(side) if isinstance(side, str) else None for side in (before, after)
    )
    if shown is None or not path.endswith(".image"):
        return shown
    return ShownValue(
        path,
        _image(old, new or old) if old else shown.old,
        _image(new, old or new) if new else shown.new,
    )


def _image(image: re.Match[str], other: re.Match[str]) -> str:
    name, tag, digest = image.groups("")
    start = digest[: len("@sha256:") + 12]
    if start != digest and (digest == other[3] or not (other[3] or "").startswith(start)):
        digest = f"{start}…"
    return _cut(f"{shorten(name) if name == other[1] else name}{tag}{digest}", image[0])


def format_scalar(value: Any) -> str | None:
    """Return a one-line text, number or boolean as it is shown, else None: never a tree, null or several lines."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int | float | Float):
        return shorten(str(value))
    if isinstance(value, str) and value.isprintable():
        return shorten(value)
    return None


def shorten(text: str) -> str:
    """Cut a text that is longer than :data:`MAX_VALUE_LENGTH` code points in the middle."""
    return text if len(text) <= MAX_VALUE_LENGTH else _cut(f"{text[:19]}…{text[-20:]}", text)
