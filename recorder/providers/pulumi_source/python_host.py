"""A language host that runs a project's ``__main__.py``. Pulumi's own comes only with its releases.

It is the server that the SDK has for inline programs, started as a plugin. It runs in the Python of the tool
``pulumi-sdk``, and imports nothing of the recorder.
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


class Host(LanguageServer):
    """Runs the program in its directory."""

    def Run(self, request: Any, context: Any) -> Any:  # noqa: N802 - the protocol's name
        """Run it once. The SDK expects the engine's address in the request, and a plugin gets it as an argument."""
        os.chdir(request.info.program_directory)
        request.args[:] = sys.argv[-1:]
        return super().Run(request, context)


def program() -> None:
    """Run the program, which may import the modules beside it."""
    sys.path.insert(0, str(Path.cwd()))
    runpy.run_path("__main__.py", run_name="__main__")


if __name__ == "__main__":
    # The SDK tells of its own waiting, in as many lines as that takes: no two runs would print the same.
    pulumi.log.debug = lambda *_arguments, **_options: None
    server = grpc.server(ThreadPoolExecutor(4))
    add_LanguageRuntimeServicer_to_server(Host(program), server)
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    sys.stdout.write(f"{port}\n")
    with suppress(KeyboardInterrupt):  # the engine ends its plugins with SIGINT
        server.wait_for_termination()
