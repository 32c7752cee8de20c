"""A stateful stand-in of GitHub, held to GitHub's published descriptions.

``GitHubServer`` answers requests, and inside ``with`` also listens on loopback. Its ``state`` is what it holds, its
``faults`` what goes wrong, a ``Person`` somebody who edits on GitHub's pages. ``InProcess`` and ``over_http`` give a
client on it.
"""

from tests.dashboard.github.standin.faults import Fault
from tests.dashboard.github.standin.people import Person
from tests.dashboard.github.standin.server import TOKEN, GitHubServer
from tests.dashboard.github.standin.transport import Died, InProcess, StandInClock, over_http

__all__ = ["TOKEN", "Died", "Fault", "GitHubServer", "InProcess", "Person", "StandInClock", "over_http"]
