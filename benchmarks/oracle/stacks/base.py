"""What a story needs of a stack, whatever its tool."""

import json
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any, ClassVar, NamedTuple

from benchmarks.oracle.stage import MARKER, Stage, write_files
from benchmarks.oracle.world import FieldPath, World

BYSTANDER = "other"
"""The stack that is in every repo and on no report."""
UNRELATED_DIRECTORY = "docs"

Code = Mapping[str, Any]
"""The settings that a stack's files are written from.

A string is a marker that occurs nowhere else, a boolean says whether an object is there, and ``policy`` is a tuple of
statements, each of an effect and its actions.
"""

_NO_CHANGE_KEYS = ("comment", "script", "word", "spare")
"""An edit of one of these may leave the stack in sync."""


class Place(NamedTuple):
    """The field that a key of the code is deployed to."""

    address: str
    path: FieldPath


class Stack(ABC):
    """A stack with random traits. ``is_new`` means that the approved deploy is its first."""

    checks_drift: ClassVar[bool] = True
    """Whether a story may approve the report of ``drift``."""
    data_keys: ClassVar[tuple[str, ...]] = ("banner", "motto")
    """The keys that are the content of a data file."""
    own_key: ClassVar[str] = "note"
    """A key that every stack has, in a file of its own."""

    overwrites_others = True
    """Whether a plain deploy overwrites changes by hand. If not, they are conflicts."""
    ignores_count = False
    """Whether the code leaves the count to an autoscaler."""

    def __init__(self, name: str, stage: Stage, *, is_new: bool) -> None:
        self.name, self.stage, self.is_new = name, stage, is_new
        self.path = self.id = f"stacks/{name}"
        self.inputs: list[str] = []
        self.traits = ["first deploy"] if is_new else []
        self.places: dict[str, Place] = {}
        """The fields that someone can change by hand, by key."""
        self.code: Code = {
            "comment": stage.marker(),
            "note": stage.marker(),
            "policy": (("Allow", stage.marker(), stage.marker()),),
            "spare": stage.happens(0.6),
        }
        """The code on the main branch."""
        self.deployed: Code = {}
        """The code that was deployed last."""
        self.base: Code = {}
        """The code that had been deployed last when the stack was approved."""
        self.approved: Code = {}

    @classmethod  # noqa: B027 - most tools need nothing
    def prepare(cls, stage: Stage) -> None:
        """Set up what all stacks of a story share."""

    def set_up(self) -> None:  # noqa: B027 - most tools need nothing
        """Create what must exist before the first deploy."""

    def has_trait(self, trait: str, probability: float) -> bool:
        """Draw whether the stack has a trait."""
        if not self.stage.happens(probability):
            return False
        self.traits.append(trait)
        return True

    def describe(self) -> str:
        changed_keys = f"changes {' '.join(self.changed_keys())}" if self.base else ""
        return ", ".join(filter(None, [*self.traits, changed_keys]))

    # The code.

    def entry(self) -> dict[str, Any]:
        """Return the stack's entry in sluiceway.yaml."""
        return {"path": self.path, "tool": self.stage.toolbox.tool} | ({"inputs": self.inputs} if self.inputs else {})

    @abstractmethod
    def files(self, code: Code) -> dict[str, str]:
        """Return the content of each file by its path in the repo."""

    def variables(self, _code: Code) -> dict[str, str]:
        """Return the part of the code that a job gives in its environment."""
        return {}

    def code_keys(self) -> list[str]:
        """Return the keys that an edit of the code may change."""
        fixed_keys = {"comment", "script", *(["count"] if self.ignores_count else [])}
        return [key for key in self.code if key not in fixed_keys]

    def changed_keys(self) -> list[str]:
        """Return the keys that the approved code changes."""
        return [key for key in self.base if self.base[key] != self.approved[key]]

    def edit(self, code: Code, keys: Iterable[str]) -> Code:
        return {**code, **{key: self._draw_other_value(key, code[key]) for key in keys}}

    def edit_for_review(self, code: Code) -> Code:
        """Return code with a few edits, of which at least one changes an object."""
        chance, keys = self.stage.chance, self.code_keys()
        edited_keys = [chance.choice([key for key in keys if key not in _NO_CHANGE_KEYS])]
        edited_keys += chance.sample(keys, chance.randrange(3))
        edited_keys += [key for key in ("migration", "source") if key in code and self.stage.happens(0.6)]
        return self.edit(code, dict.fromkeys(edited_keys))

    def _draw_other_value(self, key: str, value: Any) -> Any:
        stage = self.stage
        if key == "members":
            return stage.chance.choice([number for number in (1, 2, 3) if number != value])
        if key == "policy" and stage.happens(0.5):
            return (*value, ("Deny", stage.marker()))
        if key == "policy":
            return ((*value[0], stage.marker()), *value[1:])
        if isinstance(value, bool):
            return not value
        return stage.number() if isinstance(value, int) else stage.marker()

    # What an approval covers.

    def is_affected_by(self, path: str) -> bool:
        """Check whether an edit of this file since the approval may move the stack, by the rule for files."""
        if any(path.startswith(glob.removesuffix("**")) for glob in self.inputs):
            return True
        approved_files = self.files(self.approved)
        if path not in approved_files:
            belongs_elsewhere = path.startswith(("stacks/", "modules/", f"{UNRELATED_DIRECTORY}/"))
            return self.covers_all_files() and not belongs_elsewhere
        uncounted_keys = {key: self.approved[key] for key in ("comment", "script") if key in self.approved}
        return self.covers_all_files() or self.files({**self.code, **uncounted_keys})[path] != approved_files[path]

    def covers_all_files(self) -> bool:
        """Check whether the approved plan does not state all that the deploy does, or has no key."""
        return False

    def leaves_count_alone(self) -> bool:
        return self.ignores_count

    def overwrites_anyway(self, key: str) -> bool:
        """Check whether the approved row stays the same if someone writes an equal value to this key."""
        return self.overwrites_others and key in self.changed_keys()

    def resets_count(self, address: str, path: FieldPath) -> bool:
        """Check whether a field is the count, and the approved code does not change it. Its old number is uncovered."""
        is_count = self.places.get("count") == (address, path)
        return is_count and bool(self.base) and "count" not in self.changed_keys()

    def forgot_count(self, address: str, path: FieldPath, approved_old: Any) -> bool:  # noqa: ARG002
        """Check whether the tool can't tell a new count from a reset, which leaves its old number uncovered."""
        return False

    def is_approved_value(self, address: str, path: FieldPath, value: Any) -> bool:
        """Check whether the approved code can have written this value."""
        if isinstance(value, str):
            return set(MARKER.findall(value)) <= set(MARKER.findall(repr(self.approved)))
        keys = [key for key, place in self.number_places().items() if place == (address, path)]
        return all(value == self.approved[key] for key in keys)

    def number_places(self) -> dict[str, Place]:
        """Return the field of each number that the code sets."""
        return {key: self.places[key] for key in ("count", "members") if key in self.places}

    def is_surely_outdated(self) -> bool:
        """Check whether the code, or the last deploy, has a marker that the approval lacks. That needs no deploy."""
        keys = [key for key in self.code if key not in (*_NO_CHANGE_KEYS, "count", "members")]
        is_edited = any(self.code[key] != self.approved[key] for key in keys)
        return is_edited or (bool(self.base) and any(self.deployed[key] != self.base[key] for key in keys))

    # The world.

    def deploy_unasked(self, code: Code) -> None:
        """Deploy without an approval, as a colleague does from a checkout of their own."""
        checkout = self.stage.directory / f"colleague-{self.name}"
        write_files(checkout, self.files(code))
        self.apply(code, checkout)
        self.deployed = code

    @abstractmethod
    def apply(self, code: Code, checkout: Path) -> None: ...

    @abstractmethod
    def read(self) -> World: ...

    def read_value(self, key: str, world: World | None = None) -> Any:
        """Return the live value of a key, or None if there is none that someone could change."""
        if key not in self.places:
            return None
        address, path = self.places[key]
        live_object = (world or self.read()).objects.get(address)
        return live_object and live_object.fields.get(path)

    def hand_keys(self) -> list[str]:
        """Return the keys of the strings that someone can change by hand."""
        return [key for key in self.places if key not in ("count", "members")]

    @abstractmethod
    def change_by_hand(self, key: str, value: Any) -> None: ...

    @abstractmethod
    def deletable_addresses(self) -> list[str]: ...

    @abstractmethod
    def delete_by_hand(self, address: str) -> None: ...


def write_policy(code: Code) -> str:
    statements = [{"Action": actions, "Effect": effect} for effect, *actions in code["policy"]]
    return json.dumps({"Statement": statements}, separators=(",", ":"))
