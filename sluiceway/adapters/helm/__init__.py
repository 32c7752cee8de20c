"""The adapter for Helm. A stack is one release of one chart.

``adapter.py`` is the entry point. Its steps are ``preview/``, ``drift.py``, ``deploy/``,
``destroy/`` and ``tool_diff.py``. They run the commands of ``commands.py`` through ``client.py``.

A preview reads the chart's files (``chart/``), renders them (``render/``), and compares the result
(``comparison.py``) with what helm stored (``release.py``). It then predicts what helm will do in
the cluster (``live/``, ``hooks/``, ``crds/``). Only a drift check needs ``diff_plugin/``.
"""

from sluiceway.adapters.helm.adapter import HelmAdapter

adapter = HelmAdapter()
"""The object behind the entry point ``helm`` of the group ``sluiceway.adapters``."""
