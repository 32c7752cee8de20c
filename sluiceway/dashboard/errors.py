"""The errors that stop a dashboard command. The job fails with their message, and never guesses."""


class DashboardError(Exception):
    """The command can't continue. The message is for the user, and never contains the token."""


class GitHubError(DashboardError):
    """A request to GitHub failed."""


class NotFound(GitHubError):
    """The object does not exist, or this token may not see it (404, 410)."""


class Denied(GitHubError):
    """The token is invalid, or lacks the permission (401, 403)."""


class NoHistory(Denied):
    """The token may not read an issue's edit history, which is the only record of who ticked."""


class Invalid(GitHubError):
    """GitHub rejects the request's content, and would reject it again (409, 422 and similar)."""


class Unreachable(GitHubError):
    """No try got a usable response. The message says if a write may have taken effect anyway."""


class Outdated(GitHubError):
    """Somebody edited the issue between two tries to write it. Their edit was not overwritten."""
