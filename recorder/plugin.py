"""The pytest plugin, which turns each scenario file into one test per tool version.

``--record-mode`` belongs to pytest-recording. It means the same for our recordings as it does for
that plugin's HTTP cassettes.

Load the plugin with ``pytest_plugins = ["recorder.plugin"]`` in a ``conftest.py``, or with
``-p recorder``. It has no entry point, because pytest would then load it in every project of anyone
who has installed Sluiceway.
"""

import pytest

CLUSTERS = ("kind", "local", "none")

# Each plugin that this one builds on, with an option that shows that it is loaded.
_REQUIRED_PLUGINS = {"pytest-recording": "record_mode", "syrupy": "update_snapshots"}


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("recording").addoption(
        "--cluster",
        choices=CLUSTERS,
        default=None,
        help="The cluster that --record-mode uses: kind creates clusters on Docker, local runs a "
        "control plane as plain processes, and none uses no cluster. Default: the cluster of the "
        "existing recording, or kind for a new one.",
    )


def pytest_configure(config: pytest.Config) -> None:
    """Check that the required plugins are loaded, and then load the hooks that use them."""
    for package, option in _REQUIRED_PLUGINS.items():
        if not hasattr(config.option, option):
            raise pytest.UsageError(
                f"the recorder plugin needs {package}: pip install 'sluiceway[recorder]'"
            )
    config.pluginmanager.import_plugin("recorder.collection")
