"""Gives Pulumi a home with the recorder's plugins and a backend of files, so that it never asks a cloud."""

import shlex
from pathlib import Path

TOOL = "pulumi"
"""The tool that loads these plugins."""

SOURCE = Path(__file__).parent / "pulumi_source"

PASSPHRASE = "example"  # noqa: S105 - it opens the examples' marker values
"""What the secrets in the examples' stack files are encrypted with."""

_PLUGINS = {
    "resource-shelf-v1.0.0/pulumi-resource-shelf": [str(SOURCE / "provider.py")],
    "resource-pulumi-python-v1.0.0/pulumi-resource-pulumi-python": ["-m", "pulumi.dynamic"],
    "language-python-v1.0.0/pulumi-language-python": [str(SOURCE / "python_host.py")],
}
"""The arguments of Python for each plugin. The second is the SDK's host for dynamic providers."""


def set_up(directory: Path, python: Path) -> dict[str, str]:
    """Make the home and the backend in ``directory``; return the variables that name them, and the shelf beside them.

    ``python`` has the package ``pulumi``, and runs the plugins.
    """
    home, backend = directory / "pulumi-home", directory / "backend"
    backend.mkdir(exist_ok=True)
    for name, arguments in _PLUGINS.items():
        plugin = home / "plugins" / name
        if not plugin.exists():
            plugin.parent.mkdir(parents=True, exist_ok=True)
            command = shlex.join([str(python), "-I", "-u", "-W", "ignore", *arguments])
            plugin.write_text(f'#!/bin/sh\nexec {command} "$@"\n', "utf-8")
            plugin.chmod(0o755)
    return {
        # these runs are short and small, and a third of their time would go into collecting garbage
        "GOGC": "off",
        "PULUMI_BACKEND_URL": backend.as_uri(),
        "PULUMI_CONFIG_PASSPHRASE": PASSPHRASE,
        "PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION": "true",
        "PULUMI_HOME": str(home),
        "PULUMI_PYTHON_CMD": str(python),  # a release brings its own host, which comes before ours
        "PULUMI_SKIP_UPDATE_CHECK": "true",
        "SHELF_DIR": str(directory / "shelf"),
    }
