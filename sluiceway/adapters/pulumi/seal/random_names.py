"""The random part of the names that providers give new objects (``web-5f3a1c9``), which differs in each preview.

No approval could hold if it counted. The saved plan keeps the seeds, so a deploy uses the names of its own preview.
A word is left out of the seal only if it is shown to be random: a commit id in a name looks just the same.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.adapters.pulumi.output.events import Step, type_and_name

_NAMING = re.compile(r"(?:name|bucket|identifier|id|prefix)\Z", re.IGNORECASE)
_SUFFIX = re.compile(r"[0-9a-f]{7,8}(?=(?:\.fifo)?\Z)")
_WORD = re.compile(r"[^\W_]+")
_KUBERNETES_NAME = "metadata.name"


class RandomNames:
    """The random words in the names of new objects."""

    def __init__(
        self, new_objects: Iterable[Step], autonaming: str, again: Callable[[], Sequence[Step]]
    ) -> None:
        """Find the words. ``again`` previews once more, and is called only if a provider does not vouch for a name."""
        self._words: set[str] = set()
        doubtful: dict[tuple[str, str], set[str]] = {}
        for step in new_objects:
            for key, name in _names(step).items():
                words = set(_candidates(name, step, has_pattern="pattern" in autonaming))
                if words and not autonaming and _is_provider_default(step, key):
                    self._words |= words
                elif words:
                    doubtful[step.urn, key] = words
        second_names = {step.urn: _names(step) for step in again() if step.new} if doubtful else {}
        for (urn, key), words in doubtful.items():
            if second_name := second_names.get(urn, {}).get(key):
                self._words |= words.difference(_WORD.findall(second_name))

    def without(self, value: str) -> str:
        """Return a string without the random words. Other resources have the name within an address or a policy."""
        return (
            _WORD.sub(lambda word: "*" if word[0] in self._words else word[0], value)
            if self._words
            else value
        )

    def are_in(self, value: object) -> bool:
        """Tell whether a value is a string with such a word."""
        return isinstance(value, str) and self.without(value) != value


def _names(step: Step) -> dict[str, str]:
    """Return the inputs that may be the object's name."""
    inputs = as_mapping(step.new.get("inputs"))
    defaults = as_list(inputs.get("__defaults"))
    names = {
        key: as_string(value)
        for key, value in inputs.items()
        if key in defaults or _NAMING.search(key)
    }
    return names | {_KUBERNETES_NAME: as_string(get_child(inputs.get("metadata"), "name"))}


def _is_provider_default(step: Step, key: str) -> bool:
    return key in as_list(get_child(step.new.get("inputs"), "__defaults"))


def _candidates(name: str, step: Step, *, has_pattern: bool) -> Iterator[str]:
    """Yield the words of ``name`` that a provider may have added to the resource's name in the program."""
    own_words = _WORD.findall(type_and_name(step.urn)[1].lower())
    words = _WORD.findall(name.removesuffix(".fifo"))
    if has_pattern and own_words and "".join(own_words) in "".join(words).lower():
        yield from (word for word in words if word.lower() not in own_words)
    elif suffix := _SUFFIX.search(name):
        # A provider may shorten the name, and drop what its service does not allow.
        start = "".join(_WORD.findall(name[: suffix.start()].lower()))
        if start and "".join(own_words).startswith(start) and words[-1] not in own_words:
            yield words[-1]
