"""The pytest plugin: each scenario file is collected, one test a version.

``--record-mode`` is pytest-recording's own option and means for recordings of commands what it means for cassettes.
Loaded by a ``conftest.py`` (``pytest_plugins = ["recorder.plugin"]``) or by ``-p recorder``; not by an entry point,
because it would then load in every pytest of whoever installed Sluiceway.
"""

import pytest

CLUSTERS = ("kind", "local", "none")


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the one option that pytest-recording has no word for."""
    parser.getgroup("recording").addoption(
        "--cluster",
        choices=CLUSTERS,
        default=None,
        help="Where --record-mode records: kind makes clusters on Docker, local runs a control plane as plain "
        "processes, none reaches no cluster. Default: as the recording at hand was made; a new one with kind.",
    )


def pytest_configure(config: pytest.Config) -> None:
    """Refuse to run without the plugins that this one builds on; with them, load the hooks that need them."""
    for option, package in (("record_mode", "pytest-recording"), ("update_snapshots", "syrupy")):
        if not hasattr(config.option, option):
            raise pytest.UsageError(
                f"the plugin recorder needs {package}: pip install 'sluiceway[recorder]'"
            )
    config.pluginmanager.import_plugin("recorder.collection")
