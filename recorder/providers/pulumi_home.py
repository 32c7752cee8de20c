"""Sets Pulumi up with the recorder's plugins and a file backend, so that it needs no network."""

import shlex
from pathlib import Path

TOOL = "pulumi"

SOURCE = Path(__file__).parent / "pulumi_source"

PASSPHRASE = "example"  # noqa: S105 # It only protects marker values.
"""Encrypts the secrets in the examples' stack files."""

_PYTHON_ARGUMENTS_BY_PLUGIN = {
    "resource-shelf-v1.0.0/pulumi-resource-shelf": [str(SOURCE / "provider.py")],
    # This is the SDK's host for dynamic providers.
    "resource-pulumi-python-v1.0.0/pulumi-resource-pulumi-python": ["-m", "pulumi.dynamic"],
    "language-python-v1.0.0/pulumi-language-python": [str(SOURCE / "python_host.py")],
}


def set_up(directory: Path, python: Path) -> dict[str, str]:
    """Create Pulumi's home and backend in ``directory``, and return the variables for Pulumi.

    ``python`` is the interpreter that runs the plugins, and must have the package ``pulumi``.
    """
    backend = directory / "backend"
    backend.mkdir(exist_ok=True)

    home = directory / "pulumi-home"
    for plugin, arguments in _PYTHON_ARGUMENTS_BY_PLUGIN.items():
        launcher = home / "plugins" / plugin
        if not launcher.exists():
            _write_launcher(launcher, [str(python), "-I", "-u", "-W", "ignore", *arguments])

    return {
        # These runs are short and small. Go would spend a third of their time collecting garbage.
        "GOGC": "off",
        "PULUMI_BACKEND_URL": backend.as_uri(),
        "PULUMI_CONFIG_PASSPHRASE": PASSPHRASE,
        "PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION": "true",
        "PULUMI_HOME": str(home),
        # An official release includes its own Python host, which takes precedence over ours.
        "PULUMI_PYTHON_CMD": str(python),
        "PULUMI_SKIP_UPDATE_CHECK": "true",
        "SHELF_DIR": str(directory / "shelf"),
    }


def _write_launcher(path: Path, argv: list[str]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f'#!/bin/sh\nexec {shlex.join(argv)} "$@"\n', "utf-8")
    path.chmod(0o755)
