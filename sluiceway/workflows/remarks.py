"""The result of a rule about workflows."""

from typing import Literal, NamedTuple

from sluiceway.model.paths import Path as KeyPath

Level = Literal["error", "warning"]


class Remark(NamedTuple):
    """A message about the key at ``path`` in a workflow.

    An error is only for what can't work on GitHub, so that an unusual but valid workflow never
    fails the check. Everything else is a warning.
    """

    level: Level
    path: KeyPath
    message: str
