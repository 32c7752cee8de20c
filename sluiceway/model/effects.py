"""Effects: what a deploy does apart from the changes of its row.

An effect is shown in every format and is hashed, whether or not the stack has rules. So it holds
only what every job that may preview the stack finds alike: no value, and no result of a listing.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Literal

from sluiceway.model.old_values import OldValue
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import join_names

__all__ = ["UNLESS_PRESENT", "Effect", "EffectKind", "sort_effects"]

EffectKind = Literal[
    "overwrite",
    "recreate",
    "create-if-missing",
    "take-over",
    "run",
    "delete-claims",
    "delete-contents",
    "keep-on-destroy",
    "delete-on-destroy",
    "add-outputs",
    "account",
    "files",
]
"""
- ``overwrite``: changes by hand to ``paths`` of the object are undone.
- ``recreate``: an object that was deleted by hand is created again.
- ``create-if-missing``: the tool creates the object itself, unless it exists by then.
- ``take-over``: the stack starts to manage an object that needs no change.
- ``run``: code runs, such as a Job, hook, provisioner or action.
- ``delete-claims``: a StatefulSet loses the volume claims in ``objects``.
- ``delete-contents``: a Namespace or CRD is deleted with everything in it.
- ``keep-on-destroy``, ``delete-on-destroy``: ``lifecycle { destroy = false }`` is added or removed.
- ``add-outputs``: the stack gets the new outputs in ``objects``.
- ``account``: the deploy goes to the account ``name``.
- ``files``: the plan does not state all that the deploy does, because of ``name``. The approval
  covers the stack's ``tracked`` files, or without git its ``directory``, as ``type`` says.
"""

UNLESS_PRESENT = "unless it is still there"
"""The event of a Job with a time to live. Whether it has expired must not move the hash."""

_MAX_NAMES = 6


@dataclass(frozen=True, slots=True)
class Effect:
    """One thing that a deploy does. All fields are hashed, and ``old_values`` through the seal."""

    kind: EffectKind
    address: str = ""
    """The object that it concerns, if there is one. The seal covers that object's values."""
    type: str = ""
    """The object's type. For ``run``, the type of the code, which ``autoDeploy`` has to name."""
    name: str = ""
    """For ``run``, the name of the code, unless ``address`` says it. Never its words."""
    event: str = ""
    """For ``run``, when it runs, in the tool's word: ``pre-upgrade``, ``create``, ``apply``."""
    paths: tuple[str, ...] = ()
    objects: tuple[str, ...] = ()
    """The addresses of further objects that it concerns."""
    old_values: tuple[OldValue, ...] = field(default=(), repr=False, compare=False)
    """The values of ``paths`` before the deploy. Sluiceway drops them before it reports a row."""

    @property
    def is_work(self) -> bool:
        """Whether it makes a stack pending. Other effects only come along with a deploy."""
        return self.kind in ("keep-on-destroy", "delete-on-destroy")

    @property
    def is_destructive(self) -> bool:
        """Whether data is lost. Reports treat it like a delete."""
        return self.kind in ("delete-claims", "delete-contents")

    @property
    def replaces_change(self) -> bool:
        """Whether the hash has it instead of the change at its address, which comes and goes."""
        return self.event == UNLESS_PRESENT

    @property
    def identity(self) -> tuple[str | tuple[str, ...], ...]:
        """The hashed fields. Effects are shown and hashed in this order."""
        lists = (tuple(sorted_unique(self.paths)), tuple(sorted_unique(self.objects)))
        return (self.kind, self.address, self.type, self.name, self.event, *lists)

    def describe(self) -> str:
        """Return what every format says about the effect. It is text, and needs escaping."""
        if self.kind == "run":
            subject = " ".join(filter(None, (self.type, self.name)))
            if self.address.startswith((f"{subject}.", f"{subject}/")):
                subject = self.address
            elif self.name and f".{self.type}." in f".{self.address}":
                subject = f"{self.name} of {self.address}"
            elif self.address:
                subject += f" of {self.address}"
            return f"runs {subject}" + (f" ({self.event})" if self.event else "")
        if self.kind == "files":
            return f"{self.name}, so the approval covers {_FILE_SCOPES.get(self.type, self.type)}"

        paths = join_names(self.paths, _MAX_NAMES) if self.paths else ""
        objects = join_names(self.objects, _MAX_NAMES) if self.objects else ""
        details = f": {paths or objects}" if paths or objects else ""
        return _SENTENCES[self.kind].format(address=self.address, name=self.name) + details


_SENTENCES = {
    "overwrite": "undoes changes by hand to {address}",
    "recreate": "creates {address} again, which is missing",
    "create-if-missing": "creates {address} if it is missing",
    "take-over": "takes over {address}",
    "delete-claims": "deletes volume claims of {address}",
    "delete-contents": "deletes {address} with everything in it",
    "keep-on-destroy": "marks {address} to be kept when it is destroyed",
    "delete-on-destroy": "no longer keeps {address} when it is destroyed",
    "add-outputs": "adds outputs",
    "account": "deploys to the account {name}",
}
_FILE_SCOPES = {
    "tracked": "the tracked files of this stack and of no stack",
    "directory": "the stack's directory, as git lists no files here",
}


def sort_effects(effects: Iterable[Effect]) -> tuple[Effect, ...]:
    """Sort effects, and drop those that are listed twice."""
    return tuple(sorted(dict.fromkeys(effects), key=lambda effect: effect.identity))
