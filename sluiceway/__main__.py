"""The entry point of ``sluiceway`` and ``python -m sluiceway``."""

import atexit
import gc
import sys

# ruff: noqa: PLC0415 - `--version` imports nothing else, and Ctrl-C during an import is caught

_GC_THRESHOLD = 200_000
_EXIT_INTERRUPTED = 130


def main() -> int:
    arguments = sys.argv[1:]
    if arguments == ["--version"]:
        from sluiceway import __version__

        print(f"sluiceway {__version__}")  # noqa: T201 - this is the command's output
        return 0

    # Imports and parsed documents create many small objects without cycles, so frequent garbage
    # collection only wastes time. A small preview creates about 100,000, and never collects.
    gc.set_threshold(_GC_THRESHOLD)
    atexit.register(gc.freeze)
    try:
        from sluiceway.cli import run

        return run(arguments)
    except KeyboardInterrupt:
        return _EXIT_INTERRUPTED


if __name__ == "__main__":
    sys.exit(main())
