"""Shows the progress of recording in between pytest's own output."""

import os
import shutil
import sys
from contextlib import AbstractContextManager, nullcontext

import pytest

# Makes room below the cursor, writes the line there, and restores the cursor's position.
_LINE_BELOW_CURSOR = "\x1bD\x1bM\x1b7\r\n\x1b[K{}\x1b8"


class Progress:
    """A status line that is updated in place on a terminal, and appended to in a log."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def set_status(self, line: str) -> None:
        """Replace the status line. An empty ``line`` removes it."""
        with self._capture_disabled():
            if sys.stdout.isatty() and os.environ.get("TERM") != "dumb":
                width = shutil.get_terminal_size().columns - 1
                sys.stdout.write(_LINE_BELOW_CURSOR.format(line[:width]))
                sys.stdout.flush()
                return
        if line:
            self.print(line)

    def print(self, text: str) -> None:
        """Write ``text`` permanently, on lines of its own."""
        if not self._config.pluginmanager.has_plugin("terminalreporter"):
            return
        writer = self._config.get_terminal_writer()
        with self._capture_disabled():
            writer.line(f"\n{text}" if writer.width_of_current_line else text)
            writer.flush()

    def _capture_disabled(self) -> AbstractContextManager[None]:
        capture = self._config.pluginmanager.get_plugin("capturemanager")
        return capture.global_and_fixture_disabled() if capture else nullcontext()
