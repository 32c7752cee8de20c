"""A script that Terragrunt starts in place of the tool. It prints how it was started, as JSON.

Its arguments are the download directory, the prefix of the variables to print, and the tool's own
arguments. It runs without ``site-packages``.
"""

import json
import os
import sys

# ruff: noqa: PTH109, PTH123, PTH208 - importing pathlib would double the script's time

_NULL_INPUTS = ".terragrunt-null-vars.auto.tfvars.json"
_CODE_SUFFIXES = (".tf", ".tf.json", ".tofu", ".tofu.json")


def main(download_directory: str, prefix: str, *arguments: str) -> None:
    names = sorted(filter(os.path.isfile, os.listdir()))
    variables = sorted(name for name in os.environ if name.startswith(prefix))
    start = {
        "directory": os.path.relpath(os.getcwd(), download_directory),
        # Terragrunt passes the backend's settings in a random order.
        "backend": sorted(flag for flag in arguments if flag.startswith("-backend-config=")),
        "environment": {name: os.environ[name] for name in variables},
        # Terragrunt removes this file when the tool exits.
        "null_inputs": _read(_NULL_INPUTS) if _NULL_INPUTS in names else "",
        # A replay has no other way to get the code.
        "code": {name: _read(name) for name in names if name.endswith(_CODE_SUFFIXES)},
    }
    sys.stdout.write(json.dumps(start) + "\n")


def _read(name: str) -> str:
    with open(name, encoding="utf-8", errors="replace") as file:
        return file.read()


if __name__ == "__main__":
    main(*sys.argv[1:])
