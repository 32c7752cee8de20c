"""Finds the random part of the names that providers give new objects, as in ``web-5f3a1c9``.

That part differs in each preview, so no approval could hold if it were sealed. The saved plan keeps
the random seeds, so a deploy uses the names of its own preview. A word is left out of the seal only
if it is proven to be random, because a commit id in a name looks just the same.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence

from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.adapters.pulumi.output.events import Step, resource_name

_NAME_PROPERTY = re.compile(r"(?:name|bucket|identifier|id|prefix)\Z", re.IGNORECASE)
# AWS requires the names of some queues and topics to end in ".fifo".
_RANDOM_SUFFIX = re.compile(r"[0-9a-f]{7,8}(?=(?:\.fifo)?\Z)")
_WORD = re.compile(r"[^\W_]+")


class RandomNames:
    """The random words in the names of a preview's new objects."""

    def __init__(self, urns_by_word: Mapping[str, str] | None = None) -> None:
        self._urns_by_word = urns_by_word or {}

    def remove_from(self, value: str, mark: str = "") -> str:
        """Replace each random word with a mark, or else with the URN of the object that has it.

        Names also occur inside addresses and policies.
        """
        urns = self._urns_by_word
        if not urns:
            return value
        return _WORD.sub(
            lambda word: (mark or urns[word[0]]) if word[0] in urns else word[0], value
        )

    def occur_in(self, value: object) -> bool:
        return isinstance(value, str) and self.remove_from(value) != value


def find_random_names(
    new_objects: Iterable[Step], autonaming: str, preview_again: Callable[[], Sequence[Step]]
) -> RandomNames:
    """Find the random words. ``autonaming`` is the stack's ``pulumi:autonaming`` config.

    A word is random if the provider lists the name among its defaults. Otherwise ``preview_again``
    is called, and the word is random if the second preview has another one.
    """
    urns_by_word: dict[str, str] = {}
    doubtful_words: dict[tuple[str, str], set[str]] = {}
    for step in new_objects:
        for key, name in _read_names(step).items():
            words = _find_added_words(name, step, has_pattern="pattern" in autonaming)
            if not words:
                continue
            if not autonaming and key in _read_default_keys(step):
                urns_by_word |= dict.fromkeys(words, step.urn)
            else:
                doubtful_words[step.urn, key] = words

    if doubtful_words:
        second_names = {step.urn: _read_names(step) for step in preview_again() if step.new}
        for (urn, key), words in doubtful_words.items():
            if second_name := second_names.get(urn, {}).get(key):
                urns_by_word |= dict.fromkeys(words.difference(_WORD.findall(second_name)), urn)
    return RandomNames(urns_by_word)


def _read_names(step: Step) -> dict[str, str]:
    """Return the inputs that may be the object's name."""
    inputs = as_mapping(step.new.get("inputs"))
    default_keys = _read_default_keys(step)
    names = {
        key: as_string(value)
        for key, value in inputs.items()
        if key in default_keys or _NAME_PROPERTY.search(key)
    }
    # Kubernetes objects have their name one level down.
    names["metadata.name"] = as_string(get_child(inputs.get("metadata"), "name"))
    return names


def _read_default_keys(step: Step) -> list[object]:
    return as_list(get_child(step.new.get("inputs"), "__defaults"))


def _find_added_words(name: str, step: Step, *, has_pattern: bool) -> set[str]:
    """Return the words of ``name`` that a provider may have added to the resource's name."""
    resource_words = _WORD.findall(resource_name(step.urn).lower())
    resource_letters = "".join(resource_words)
    words = _WORD.findall(name.removesuffix(".fifo"))
    if has_pattern and resource_letters and resource_letters in "".join(words).lower():
        return {word for word in words if word.lower() not in resource_words}

    suffix = _RANDOM_SUFFIX.search(name)
    if suffix is None:
        return set()
    # A provider may shorten the name, and drop characters that its service doesn't allow.
    prefix_letters = "".join(_WORD.findall(name[: suffix.start()].lower()))
    starts_like_resource = prefix_letters and resource_letters.startswith(prefix_letters)
    return {words[-1]} if starts_like_resource and words[-1] not in resource_words else set()
