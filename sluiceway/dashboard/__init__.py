"""The commands that work on the dashboard, a GitHub issue with one row for each stack.

``scan`` previews the stacks and draws their rows. A user approves a row by ticking its box.
``resolve`` opens a deployment record for that tick, ``apply`` deploys the record, and ``settle``
cleans up after runs that died. ``auto`` does all four in one job. ``pull_requests`` comments on
what a merge would deploy, and ``check_github`` tests our assumptions about GitHub.

Every command starts in ``entry``. They share these packages:

- ``workflow``: the workflow step that a command runs in, with its event, result and time limit.
- ``issue``: finding, reading and writing the issue.
- ``deployments``: the deployment records, and the rules for who may deploy.
- ``commits``: which stacks a range of commits touches.
- ``body``: the issue's Markdown, without any I/O.
- ``github``: the API client.

Every workflow of the repo acts as the same bot as we do, so nothing that the bot wrote is trusted
for a deploy. ``docs/threat-model.md`` says what is trusted instead.
"""
