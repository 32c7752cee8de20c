"""The recorder's command line: ``python -m recorder``, ``sluiceway-recorder``."""

import os
import sys


def main() -> None:
    if sys.argv[1:2] == ["mutate"] and "PYTHONHASHSEED" not in os.environ:
        # Whether a dropped sort is caught depends on the order of sets. Restart with a fixed order,
        # so that a seed always gives the same result.
        environment = {**os.environ, "PYTHONHASHSEED": "0"}
        os.execve(sys.executable, sys.orig_argv, environment)  # noqa: S606

    # These are imported late because typer is slow to load.
    from recorder.cli import app  # noqa: PLC0415
    from recorder.sigterm import exit_on_sigterm  # noqa: PLC0415

    exit_on_sigterm()
    app()


if __name__ == "__main__":
    main()
