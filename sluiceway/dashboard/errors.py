"""The errors that stop a dashboard command: the job ends red with one sentence, and nothing is done on a guess.

* DashboardError
    * GitHubError
        * NotFound
        * Denied
            * NoHistory
        * Invalid
        * Unreachable
        * Outdated
"""


class DashboardError(Exception):
    """The command can't go on. The text is a sentence for a person, and never holds the token."""


class GitHubError(DashboardError):
    """A request to GitHub failed."""


class NotFound(GitHubError):
    """GitHub has no such thing, or this token may not see it (404, 410)."""


class Denied(GitHubError):
    """The token is not valid, or may not do this (401, 403)."""


class NoHistory(Denied):
    """The token may not read an issue's edit history, the only place that tells who ticked."""


class Invalid(GitHubError):
    """GitHub refuses what the request holds (409, 422 and the like), and would refuse it again."""


class Unreachable(GitHubError):
    """No try brought a usable answer. Where a write may have been made all the same, the text says so."""


class Outdated(GitHubError):
    """Somebody edited the issue between two tries to write its body. Their edit was not overwritten."""
