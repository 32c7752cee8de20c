"""The one port to GitHub.

:func:`connect` gives a :class:`GitHub`, each operation of which returns a value or a :class:`Problem`. The client
library (decision 0104) is loaded by ``connect`` alone.
"""

from sluiceway.dashboard.github.client import GitHub, connect
from sluiceway.dashboard.github.models import (
    GHOST,
    Actor,
    Comment,
    Comparison,
    Deployment,
    Edit,
    History,
    Issue,
    Job,
    Kind,
    Permission,
    Record,
    Repository,
    Role,
    Run,
    State,
    Status,
)
from sluiceway.dashboard.github.problems import Denied, Invalid, Missing, NotFound, Outdated, Problem, Unreachable

__all__ = [
    "GHOST",
    "Actor",
    "Comment",
    "Comparison",
    "Denied",
    "Deployment",
    "Edit",
    "GitHub",
    "History",
    "Invalid",
    "Issue",
    "Job",
    "Kind",
    "Missing",
    "NotFound",
    "Outdated",
    "Permission",
    "Problem",
    "Record",
    "Repository",
    "Role",
    "Run",
    "State",
    "Status",
    "Unreachable",
    "connect",
]
