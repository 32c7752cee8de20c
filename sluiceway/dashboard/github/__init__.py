"""The client for GitHub's API. :func:`connect` returns it, and only then is PyGithub imported (decision 0104)."""

from sluiceway.dashboard.github.client import GitHub, connect
from sluiceway.dashboard.github.models import (
    Actor,
    Comment,
    Deployment,
    History,
    Issue,
    Kind,
    Revision,
    Role,
    State,
    Status,
)

__all__ = [
    "Actor",
    "Comment",
    "Deployment",
    "GitHub",
    "History",
    "Issue",
    "Kind",
    "Revision",
    "Role",
    "State",
    "Status",
    "connect",
]
