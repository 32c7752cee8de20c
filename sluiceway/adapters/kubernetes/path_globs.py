"""Property paths as a row prints them, with ``*`` for any index or for a run of characters inside one key."""

import re
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import lru_cache

from sluiceway.model.paths import Path, Segment

_STEP = re.compile(r'\.(?P<plain>[\w*-]+)|\[(?P<index>[0-9]{1,9}|\*)\]|\["(?P<quoted>(?:\\"|[^"])*+)"\]')


@dataclass(frozen=True, slots=True)
class PathGlob:
    """A path whose keys may hold ``*``; None stands for any index."""

    steps: tuple[Segment | None, ...]

    @staticmethod
    @lru_cache(maxsize=1024)
    def read(written: str) -> "PathGlob":
        """Read ``webhooks[*].clientConfig.caBundle``. All items of a list are the list. Raises ``ValueError``."""
        text = written if written.startswith('["') else f".{written}"
        steps: list[Segment | None] = []
        at = 0
        while found := _STEP.match(text, at):
            steps.append(_step(found))
            at = found.end()
        if at < len(text):
            raise ValueError(
                "expected a path as a row prints it, such as `spec.replicas`, `webhooks[*].clientConfig.caBundle` or "
                '`metadata.annotations["example.com/key"]`'
            )
        while steps[-1] is None:
            steps.pop()
        return PathGlob(tuple(steps))

    def covers(self, path: Path) -> bool:
        """Tell whether ``path`` matches, or lies below what does."""
        return len(path) >= len(self.steps) and self.touches(path)

    def touches(self, path: Path) -> bool:
        """Tell whether ``path`` matches as far as both go."""
        return all(map(_step_matches, self.steps, path))


def name_matches(glob: str, name: str) -> bool:
    """Tell whether ``glob``, in which only ``*`` is special, matches the whole of ``name``."""
    return fnmatchcase(name, glob.replace("[", "[[]").replace("?", "[?]"))


def _step(found: re.Match[str]) -> Segment | None:
    if found["index"]:
        return None if found["index"] == "*" else int(found["index"])
    return found["plain"] or found["quoted"].replace('\\"', '"')


def _step_matches(step: Segment | None, segment: Segment) -> bool:
    if isinstance(segment, int):
        return step in (None, "*", segment)
    return isinstance(step, str) and name_matches(step, segment)
