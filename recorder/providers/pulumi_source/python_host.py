"""A Pulumi language host that runs a project's ``__main__.py``.

Pulumi's own Python host ships only with official releases, not with a CLI that is built from
source. This host starts the SDK's server for inline programs as a plugin instead.

This file runs in the Python of the tool ``pulumi-sdk``, so it can't import the recorder.
"""

import os
import runpy
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

import grpc
import pulumi
from pulumi.automation._server import LanguageServer
from pulumi.runtime.proto.language_pb2_grpc import add_LanguageRuntimeServicer_to_server


def main() -> None:
    # The SDK logs a varying number of debug lines while it waits, which would make takes differ.
    pulumi.log.debug = lambda *_arguments, **_options: None

    server = grpc.server(ThreadPoolExecutor(4))
    add_LanguageRuntimeServicer_to_server(Host(run_program), server)
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()

    # The engine reads a plugin's port from its stdout, and stops the plugin with SIGINT.
    sys.stdout.write(f"{port}\n")
    with suppress(KeyboardInterrupt):
        server.wait_for_termination()


class Host(LanguageServer):
    """The SDK's server, adapted to run as a plugin."""

    def Run(self, request: Any, context: Any) -> Any:  # noqa: N802 # The protocol sets the name.
        os.chdir(request.info.program_directory)
        # The SDK expects the engine's address in the request, but a plugin gets it as an argument.
        engine_address = sys.argv[-1]
        request.args[:] = [engine_address]
        return super().Run(request, context)


def run_program() -> None:
    """Run ``__main__.py`` in the current directory, letting it import the modules beside it."""
    sys.path.insert(0, str(Path.cwd()))
    runpy.run_path("__main__.py", run_name="__main__")


if __name__ == "__main__":
    main()
