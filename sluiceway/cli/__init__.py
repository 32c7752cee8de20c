"""The command line, which parses arguments and calls one command.

``everyday_commands`` and ``github_commands`` declare the commands with their options and help,
using the decorator in ``declaration``. ``main`` runs them. The work itself is done in
``sluiceway.commands`` and ``sluiceway.dashboard``.
"""

from sluiceway.cli import everyday_commands, github_commands  # noqa: F401 - they register commands
from sluiceway.cli.declaration import app
from sluiceway.cli.main import run

__all__ = ["app", "run"]
