"""Scenarios: YAML files that list steps to play against a real tool, or against its recording.

- ``model``: a scenario file and its settings.
- ``steps``: the kinds of step, and how each is parsed.
- ``check``: finds a scenario's mistakes without running a tool.
- ``workdir``: copies the example, and applies the steps that change its files.
- ``player``: runs the steps that are Sluiceway's own actions.
"""
