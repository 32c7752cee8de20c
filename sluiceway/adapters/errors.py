"""Output that an adapter can make no sense of. These exceptions never leave it, and hold no value."""

import re

from sluiceway.model.reasons import Reason, unreadable


class Unreadable(Exception):
    """A tool's output does not have at ``place`` what is ``expected`` there."""

    def __init__(self, place: str, expected: str) -> None:
        super().__init__(f"{place}: expected {expected}")
        self.place, self.expected = place, expected

    @property
    def reason(self) -> Reason:
        """What the row says."""
        return unreadable(self.place, self.expected)


class UnknownStep(Unreadable):
    """The plan does something to the object at ``place`` that we have no word for."""

    def __init__(self, address: str, steps: tuple[str, ...]) -> None:
        super().__init__(address, "a known step")
        self.step = ",".join(
            step if re.fullmatch("[a-z-]{1,30}", step) else "?" for step in steps[:5]
        )

    @property
    def reason(self) -> Reason:
        """What the row says."""
        return Reason(
            "unknown-step",
            f"The plan has a step for {self.place} that Sluiceway does not know: {self.step or 'none at all'}",
            "Nothing was concluded from it. Update Sluiceway, or report it with the tool's version.",
            names={"object": self.place, "step": self.step},
        )
