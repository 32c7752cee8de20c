"""Imports Sluiceway once, and runs each command line that it is sent in a fork of itself.

A request and its answer are one line of JSON each, on stdin and stdout. This file is started by its path, with another
source tree on ``PYTHONPATH``, so it imports nothing of the oracle.
"""

import gc
import importlib
import json
import os
import pkgutil
import signal
import sys
import traceback
from typing import Any, NoReturn

import sluiceway
from sluiceway.__main__ import main

COMMAND_SECONDS = 600
EXIT_CRASHED = 70


def serve() -> None:
    for module in pkgutil.walk_packages(sluiceway.__path__, "sluiceway."):
        if not module.name.startswith("sluiceway.dashboard"):
            importlib.import_module(module.name)
    gc.freeze()
    print(json.dumps({"package": sluiceway.__path__[0]}), flush=True)

    for line in sys.stdin:
        child = os.fork()
        if not child:
            run_command(json.loads(line))
        _, status, usage = os.wait4(child, 0)
        answer = {"exit_code": os.waitstatus_to_exitcode(status), "cpu_seconds": usage.ru_utime + usage.ru_stime}
        print(json.dumps(answer), flush=True)


def run_command(request: dict[str, Any]) -> NoReturn:
    exit_code = EXIT_CRASHED
    try:
        signal.alarm(COMMAND_SECONDS)
        log = os.open(request["log"], os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(log, 1)
        os.dup2(log, 2)
        os.chdir(request["directory"])
        os.environ.clear()
        os.environ.update(request["environment"])
        sys.argv = ["sluiceway", *request["arguments"]]
        exit_code = main()
    except Exception:  # noqa: BLE001 - it belongs in the log, and the fork must not return to the loop
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(exit_code)


if __name__ == "__main__":
    serve()
