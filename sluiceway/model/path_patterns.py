"""Parses the field paths that users write in ``showValues`` and ``ignoreDifferences``.

A pattern is a path as a row prints it, such as ``containers[web].image``, so users can paste one.
It may contain ``*`` as a wildcard within a step, and one ``..``, which skips any number of steps.
"""

import re
from dataclasses import dataclass
from functools import lru_cache

POD_SPECS = (("spec", "template", "spec"), ("spec", "jobTemplate", "spec", "template", "spec"))
"""The paths from a workload to its pod spec."""

POD_LISTS = ("containers", "initContainers", "volumes")
"""The lists in a pod spec. A row shows them without the path to the pod spec."""

_STEP = re.compile(
    r"""
      (?P<dots>\.|\.\.(?=[A-Za-z])) (?P<plain>[\w*-]++)         # .key or ..key
    | \["(?P<quoted>(?:\\"|[^"])*)"\] (?=[.\[]|\Z)              # ["example.com/key"]
    | \[(?!") (?P<item>(?>"(?>\\.|[^"\\])*+"|[^\[\]"?])*+) \]   # [0], [web] or [name="web"]
    """,
    re.VERBOSE,
)
_SYNTAX_ERROR = (
    "expected a path as a row prints it, such as `spec.replicas`, `containers[web].image`, "
    '`webhooks[*].clientConfig.caBundle` or `metadata.annotations["example.com/key"]`'
)


@dataclass(frozen=True, slots=True)
class Key:
    """A step to a key of a map."""

    glob: str
    is_quoted: bool = False


@dataclass(frozen=True, slots=True)
class Item:
    """A step to an item of a list, by index or by name."""

    glob: str

    @property
    def is_name(self) -> bool:
        """Whether the glob contains anything but digits and wildcards."""
        return bool(self.glob.strip("0123456789*"))


Step = Key | Item


@dataclass(frozen=True, slots=True)
class PathPattern:
    """A parsed pattern."""

    steps: tuple[Step, ...]
    """The steps from the top of the object."""
    deep_steps: tuple[Step, ...] = ()
    """The steps after ``..``, which match at any depth below ``steps``."""

    @property
    def starts_in_pod_spec(self) -> bool:
        """Whether the pattern may omit the path to a pod spec, as a row does."""
        first_step = self.steps[0]
        return isinstance(first_step, Key) and first_step.glob in POD_LISTS


@lru_cache(maxsize=1024)
def parse_pattern(pattern: str) -> PathPattern:
    """Parse a pattern, or raise ``ValueError`` with a message for the user."""
    text = pattern if pattern.startswith('["') else f".{pattern}"

    # Each `..` starts a new section.
    sections: list[list[Step]] = [[]]
    position = 0
    while match := _STEP.match(text, position):
        if match["dots"] == "..":
            sections.append([])
        sections[-1].append(_parse_step(match))
        position = match.end()

    steps, *deep_sections = sections
    if position < len(text) or not steps:
        raise ValueError(_SYNTAX_ERROR)
    if len(deep_sections) > 1:
        raise ValueError("has `..` twice: once is enough, since it matches any depth")
    deep_steps = deep_sections[0] if deep_sections else []
    return PathPattern(tuple(steps), tuple(deep_steps))


def _parse_step(match: re.Match[str]) -> Step:
    if match["plain"]:
        return Key(match["plain"])
    if match["quoted"] is not None:
        return Key(match["quoted"].replace('\\"', '"'), is_quoted=True)
    # Error messages print `[]` for an item that they must not name. It means `[*]`.
    return Item(match["item"] or "*")
