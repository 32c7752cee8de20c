"""Who may deploy: a person with write access, asked live, whom the stack's ``tickers`` let."""

from dataclasses import dataclass, field

from sluiceway.config.model import Tickers
from sluiceway.dashboard.body import Edit
from sluiceway.dashboard.errors import sure
from sluiceway.dashboard.github import Kind, NotFound, Permission, Role
from sluiceway.dashboard.step import Desk
from sluiceway.model.stacks import Stack

_ROLES = {"write": Role.WRITE, "maintain": Role.MAINTAIN, "admin": Role.ADMIN}


@dataclass
class Doorkeeper:
    """Asks GitHub about each person once a run."""

    desk: Desk
    _asked: dict[str, Permission | None] = field(default_factory=dict)

    def refusal(self, by: Edit, stack: Stack) -> str | None:
        """Return why the editor of ``by`` may not deploy ``stack``, or None. Raises ``Halt`` without an answer."""
        if by.editor is None:
            return "The account that ticked this is deleted."
        if by.bot:
            return "A bot ticked this; only a person can approve."
        return self.refusal_of(by.editor, stack)

    def refusal_of(self, login: str, stack: Stack) -> str | None:
        """Return why the account ``login`` may not deploy ``stack`` now. Raises ``Halt`` without an answer."""
        permission = self._permission(login)
        if permission is None:
            return f"There is no account {login} any more."
        if permission.user.kind is not Kind.PERSON:
            return f"{login} is no person; only a person can approve."
        if permission.role < Role.WRITE:
            return f"{login} has no write access to this repository."
        return _rule(login, permission.role, self._tickers(stack))

    def _tickers(self, stack: Stack) -> Tickers:
        entry = self.desk.config.entry(stack.id)
        return entry.tickers if entry else self.desk.config.tickers

    def _permission(self, login: str) -> Permission | None:
        if login not in self._asked:
            answer = self.desk.github.permission(login)
            self._asked[login] = None if isinstance(answer, NotFound) else sure(answer)
        return self._asked[login]


def _rule(login: str, role: Role, tickers: Tickers) -> str | None:
    if isinstance(tickers, str):
        return None if role >= _ROLES[tickers] else f"{login} lacks the right `{tickers}`, which `tickers` asks for."
    listed = login.lower() in {name.lower() for name in tickers}
    return None if listed else f"{login} is not among those whom `tickers` lets deploy this stack."
