"""Advice that adapters share. ``model/reasons.py`` describes the markup of messages."""

import shlex
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Phrase:
    """A piece of advice, in which ``{stack}`` is the id of a stack."""

    terminal: str

    def for_stack(self, stack_id: str) -> str:
        return self.terminal.format(stack=shlex.quote(stack_id))


DEPLOY_COMMAND = Phrase("`sluiceway deploy {stack}`")
DRIFT_OFFERS_REPAIR = Phrase("`sluiceway drift` offers a repair")
DEPLOY_REPAIR = Phrase("deploy the repair that `sluiceway drift {stack}` offers")
CHECK_DRIFT_AND_REPAIR = Phrase(
    "review and deploy the repair that `sluiceway drift {stack}` offers"
)
