"""What an adapter reports so that ``protect`` and ``autoDeploy`` can be decided without it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.model.effects import Effect

__all__ = ["Collateral", "Facts"]


@dataclass(frozen=True, slots=True)
class Collateral:
    """An object that is deleted along with a change, such as a claim in a deleted namespace."""

    address: str
    type: str


@dataclass(frozen=True, slots=True)
class Facts:
    """What rules need beyond the row. None of it is hashed, so what a deploy does is an effect.

    The rules read ``code_types``, ``overwritten`` and ``taken_over`` from the row's effects too.
    """

    is_first_deploy: bool
    """True if the stack has never been deployed here, or if that is unknown."""
    code_types: tuple[str, ...] = ()
    """The types that run code during the deploy: provisioners, actions, Jobs and hooks."""
    overwritten: tuple[str, ...] = ()
    """The addresses at which the deploy undoes a change or a delete that was made by hand."""
    collateral: Mapping[str, tuple[Collateral, ...] | None] = field(default_factory=dict)
    """The objects that each change also deletes, by its address. None if they can't be read."""
    previous_types: Mapping[str, str] = field(default_factory=dict)
    """The former type of each object that a move gives another type, by its new address."""
    taken_over: tuple[str, ...] = ()
    """The addresses of the objects that the deploy takes over, although they have no change."""

    def with_effects(self, effects: Sequence[Effect]) -> "Facts":
        """Return a copy that also has what the effects say."""
        code_types = [effect.type for effect in effects if effect.kind == "run"]
        overwritten = [
            effect.address for effect in effects if effect.kind in ("overwrite", "recreate")
        ]
        taken_over = [effect.address for effect in effects if effect.kind == "take-over"]
        return replace(
            self,
            code_types=tuple(dict.fromkeys((*self.code_types, *code_types))),
            overwritten=tuple(dict.fromkeys((*self.overwritten, *overwritten))),
            taken_over=tuple(dict.fromkeys((*self.taken_over, *taken_over))),
        )
