"""The conventions that reasons and notes follow.

Code decides by ``Reason.id``, ``kind``, ``detail`` and ``names``, and by the id of a note, so a
message can be reworded freely. Only these parts of a message affect how it is displayed:

- Backticks mark what the user copies. It becomes a code span in Markdown (``text.py``), and a
  kubectl or helm command in backticks gets the stack's context (``advice.py``).
- Square brackets mark a list item in a field path. Its name is masked if it is a secret.
- The phrases below are fixed terms. The dashboard has no terminal, so it translates them. They
  are found in the text because adapters of other packages write them as plain strings. Spell
  the short ones exactly as here, and build messages from the constants of the long ones.
"""

import shlex
from dataclasses import dataclass

JOB_LOG = "job log"
"""Where a tool's own output goes. Outside of GitHub, a hint explains that this is stderr."""


@dataclass(frozen=True, slots=True)
class Phrase:
    """A piece of advice as it reads in a terminal, and its translation for the dashboard.

    ``{stack}`` is the id of a stack. ``{again}`` is how a user of the dashboard tries again.
    """

    terminal: str
    dashboard: str

    def for_stack(self, stack_id: str) -> str:
        return self.terminal.format(stack=shlex.quote(stack_id))


RUN_AGAIN = Phrase("run it again", "{again}")
PREVIEW_AGAIN = Phrase("preview again", "scan again")
DEPLOY_COMMAND = Phrase("`sluiceway deploy {stack}`", "a tick")
DRIFT_COMMAND = Phrase("`sluiceway drift`", "a scan with `drift.enabled`")
DRIFT_OFFERS_REPAIR = Phrase(
    "`sluiceway drift` gives the hash of a deploy with --repair-drift",
    "with `drift.enabled` the row has a box",
)
DEPLOY_REPAIR = Phrase(
    "deploy the hash of `sluiceway drift {stack}` with --repair-drift",
    "scan again and tick the row",
)
CHECK_DRIFT_AND_REPAIR = Phrase(
    "check `sluiceway drift {stack}` and deploy its hash with --repair-drift",
    "turn on `drift.enabled`, scan again and tick the row",
)

PHRASES = (
    RUN_AGAIN,
    PREVIEW_AGAIN,
    DEPLOY_COMMAND,
    DRIFT_OFFERS_REPAIR,
    DEPLOY_REPAIR,
    CHECK_DRIFT_AND_REPAIR,
    DRIFT_COMMAND,
)
"""In the order in which they are translated: a phrase comes before those that it contains."""
