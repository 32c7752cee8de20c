"""The recorder's command line: ``python -m recorder``, ``sluiceway-recorder``."""

import os
import sys


def main() -> None:
    """Run the command line. The application is loaded here so that importing this module costs nothing."""
    if sys.argv[1:2] == ["mutate"] and "PYTHONHASHSEED" not in os.environ:
        # Whether a forgotten sort shows depends on the order of sets, and a seed must give the same result each time.
        os.execve(sys.executable, sys.orig_argv, {**os.environ, "PYTHONHASHSEED": "0"})  # noqa: S606 - ourselves again
    from recorder.cli import app  # noqa: PLC0415  # typer is heavy
    from recorder.sigterm import exit_on_sigterm  # noqa: PLC0415  # as above

    exit_on_sigterm()
    app()


if __name__ == "__main__":
    main()
