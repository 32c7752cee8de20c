"""The client for GitHub's REST and GraphQL APIs. ``connect`` returns it.

From top to bottom:

- ``client`` has the operations on a repository. It inherits those of ``issues``, ``pull_requests``
  and ``deployments``, which share ``base``, and return the objects of ``models``.
- ``api`` retries a request, waits for rate limits and follows pages.
- ``http`` defines requests and responses, and caches reads by their ETag.
- ``transport`` sends one request through PyGithub, which is only imported by ``connect``.
"""

from sluiceway.dashboard.github.client import GitHub, connect
from sluiceway.dashboard.github.models import (
    AccountKind,
    Actor,
    Comment,
    Deployment,
    History,
    Issue,
    Revision,
    Role,
    State,
    Status,
)

__all__ = [
    "AccountKind",
    "Actor",
    "Comment",
    "Deployment",
    "GitHub",
    "History",
    "Issue",
    "Revision",
    "Role",
    "State",
    "Status",
    "connect",
]
