"""A stateful stand-in of GitHub on loopback, held to GitHub's published descriptions.

``GitHubServer`` is the server, its ``state`` what it holds, its ``faults`` what goes wrong, a ``Person`` someone who
edits on GitHub's pages; ``StandInTime`` lets a port wait by the stand-in's clock.
"""

from tests.dashboard.github.standin.faults import Fault, Faults
from tests.dashboard.github.standin.people import Person
from tests.dashboard.github.standin.server import TOKEN, GitHubServer
from tests.dashboard.github.standin.state import State
from tests.dashboard.github.standin.time import StandInTime

__all__ = ["TOKEN", "Fault", "Faults", "GitHubServer", "Person", "StandInTime", "State"]
