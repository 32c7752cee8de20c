"""Shows in one comment what merging a pull request would deploy.

Two jobs share the work, so that the branch's code never runs next to a token that can write:

- ``preview`` has the tools. It checks out the default branch too (``base_checkout``), previews both
  sides, and separates the pull request's changes from those that wait anyway (``attribution``).
- ``comment`` has the token. It renders the result (``text``), and keeps one comment up to date.

``handover`` defines the file that the first job passes to the second.
"""
