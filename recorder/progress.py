"""Shows how recording goes while a test runs, past pytest's capturing."""

import os
import shutil
import sys
from contextlib import AbstractContextManager, nullcontext

import pytest

# Makes room below the cursor, writes there, and puts the cursor back where pytest left it.
_BELOW = "\x1bD\x1bM\x1b7\r\n\x1b[K{}\x1b8"


class Progress:
    """One line that changes below pytest's own on a terminal; a line for each change in a log."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def show(self, line: str) -> None:
        """Show ``line`` in place of the last one. An empty line takes it away."""
        with self._uncaptured():
            if sys.stdout.isatty() and os.environ.get("TERM") != "dumb":
                sys.stdout.write(_BELOW.format(line[: shutil.get_terminal_size().columns - 1]))
                sys.stdout.flush()
                return
        if line:
            self.tell(line)

    def tell(self, text: str) -> None:
        """Write ``text`` on lines of its own, to stay."""
        if self._config.pluginmanager.has_plugin("terminalreporter"):
            writer = self._config.get_terminal_writer()
            with self._uncaptured():
                writer.line(f"\n{text}" if writer.width_of_current_line else text)
                writer.flush()

    def _uncaptured(self) -> AbstractContextManager[None]:
        capture = self._config.pluginmanager.get_plugin("capturemanager")
        return capture.global_and_fixture_disabled() if capture else nullcontext()
