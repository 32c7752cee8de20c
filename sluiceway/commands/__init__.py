"""The everyday commands, one module each, and the parts that all commands share.

``sluiceway.cli`` parses the command line and calls a module's ``run``. The shared parts are:

- ``arguments``: the common options and the exit codes
- ``project``: the repo and its stacks
- ``selection``: the stacks that ``--target`` and ``--changed-since`` choose
- ``context``: what a command needs to run tools
- ``output``, ``reporting`` and ``progress``: what the user sees
- ``errors``: how an exception becomes a message and an exit code
- ``github_run``: the GitHub Actions run that a command is part of
"""
