"""Parses property paths as rows print them, with wildcards, for ``showValues`` and ``ignoreDifferences``."""

import re
from dataclasses import dataclass
from functools import lru_cache

POD_SPECS = (("spec", "template", "spec"), ("spec", "jobTemplate", "spec", "template", "spec"))
POD_LISTS = ("containers", "initContainers", "volumes")
"""A row leaves out the path to a workload's pod spec before these."""

_STEP = re.compile(
    r"(?P<dots>\.|\.\.(?=[A-Za-z]))(?P<plain>[\w*-]++)"
    r'|\["(?P<quoted>(?:\\"|[^"])*)"\](?=[.\[]|\Z)'
    r'|\[(?!")(?P<item>(?:"(?:\\.|[^"\\])*+"|[^\[\]"?])*+)\]'
)
_EXPECTED = (
    "expected a path as a row prints it, such as `spec.replicas`, `containers[web].image`, "
    '`webhooks[*].clientConfig.caBundle` or `metadata.annotations["example.com/key"]`'
)


@dataclass(frozen=True, slots=True)
class Key:
    """A key of a map, in which ``*`` is a wildcard."""

    glob: str
    is_quoted: bool = False


@dataclass(frozen=True, slots=True)
class Item:
    """An item of a list by its index or its name, in which ``*`` is a wildcard."""

    glob: str

    @property
    def is_name(self) -> bool:
        """Whether it is more than digits and wildcards."""
        return bool(self.glob.strip("0123456789*"))


Step = Key | Item


@dataclass(frozen=True, slots=True)
class PathPattern:
    """The ``steps`` from the top of an object, and those that follow ``..``, which match at any depth below."""

    steps: tuple[Step, ...]
    deep_steps: tuple[Step, ...] = ()

    @property
    def starts_in_pod_spec(self) -> bool:
        """Whether it may start where a row does."""
        return isinstance(self.steps[0], Key) and self.steps[0].glob in POD_LISTS


@lru_cache(maxsize=1024)
def parse_pattern(written: str) -> PathPattern:
    """Parse a path. ``[]``, which errors print for an item that they don't name, is ``[*]``. Raises ``ValueError``."""
    text = written if written.startswith('["') else f".{written}"
    parts: list[list[Step]] = [[]]
    position = 0
    while step := _STEP.match(text, position):
        if step["dots"] == "..":
            parts.append([])
        parts[-1].append(_step(step))
        position = step.end()
    if position < len(text) or not parts[0]:
        raise ValueError(_EXPECTED)
    if parts[2:]:
        raise ValueError("has `..` twice: once is enough, since it matches any depth")
    return PathPattern(*map(tuple, parts))


def _step(step: re.Match[str]) -> Step:
    if step["plain"]:
        return Key(step["plain"])
    if step["quoted"] is not None:
        return Key(step["quoted"].replace('\\"', '"'), is_quoted=True)
    return Item(step["item"] or "*")
