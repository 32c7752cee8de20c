"""How helm applies a release: Helm 4 server-side, unless Helm 3 made it."""

import json
from dataclasses import dataclass

from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason, unreadable


@dataclass(slots=True)
class Method:
    """Whether that is server-side, or why it can't be told; None until it matters, since helm has to be asked."""

    answer: bool | Reason | None = None

    @classmethod
    def of(cls, *, helm_3: bool, upgrade: bool) -> "Method":
        """Return what is known without asking."""
        return cls(False if helm_3 else None if upgrade else True)

    def ask(self, session: Session) -> bool | Reason:
        """Return the answer; helm is asked once."""
        if self.answer is None:
            self.answer = _applies_server_side(session)
        return self.answer


def _applies_server_side(session: Session) -> bool | Reason:
    outcome = session.place.runner.run(session.commands.metadata())
    if not succeeded(outcome):
        return session.failed(outcome, "helm get metadata")
    try:
        metadata = json.loads(outcome.stdout)
    except (ValueError, RecursionError):
        metadata = None
    if not isinstance(metadata, dict) or metadata.get("name") != session.target.release:
        return unreadable("helm get metadata", "the metadata of the release")
    method = metadata.get("applyMethod", "csa")
    return method == "ssa" if method in ("csa", "ssa") else unreadable("helm get metadata", "applyMethod csa or ssa")
