"""Where the program starts."""

import atexit
import gc
import sys


def main() -> int:
    """Do what the command line says, and return the exit code."""
    arguments = sys.argv[1:]
    if arguments == ["--version"]:
        # The answer must not wait for anything to be imported: scripts ask for it.
        from sluiceway import __version__  # noqa: PLC0415

        print(f"sluiceway {__version__}")  # noqa: T201 - what was asked for
        return 0
    # Modules and trees are many small objects without cycles: looking through them again and again finds nothing.
    # A small preview makes some 100,000, and so never looks.
    gc.set_threshold(200_000)
    atexit.register(gc.freeze)
    try:
        from sluiceway.cli import run  # noqa: PLC0415 - see above

        return run(arguments)
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
